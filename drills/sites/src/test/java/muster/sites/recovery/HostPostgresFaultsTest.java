package muster.sites.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.drill.Action;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.fault.ProcessKill;
import muster.engine.member.Member;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.HostPostgresSite;
import muster.kubernetes.site.PostgresHost;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.SiteServer;
import muster.postgres.connection.PostgresAccess;
import muster.sites.hosts.HostServerScript;
import muster.sites.hosts.PostgresFaultHosts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults in real servers on separate hosts, without systemd. */
@Tag("servers")
final class HostPostgresFaultsTest {

    private static final PostgresAccess ACCESS = new PostgresAccess(TestHost.SUPERUSER, TestHost.PASSWORD, "disable");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private final List<TestHost> hosts = new ArrayList<>();

    @AfterEach
    void end() {
        hosts.forEach(TestHost::close);
    }

    private static Drill failover() {
        Step.Perform promote = new Step.Perform(new Action.Promote(), new Target.Follower(), LIMIT);
        return Observation.PRACTICE.drill(
                "A failover",
                List.of(new Step.Inject(new ProcessKill(), new Target.Leader(), LIMIT, List.of(promote))),
                "postgres");
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return hosts.stream()
                .filter(host -> host.name().equals(member.node()))
                .findFirst()
                .orElseThrow()
                .run(command, LIMIT);
    }

    private String done(Member member, ShellCommand command) throws InterruptedException {
        Shell.Result result = run(member, command);
        assertThat(result.ok()).as(result.toString()).isTrue();
        return result.describe();
    }

    private HostPostgresSite site(boolean faults) {
        List<PostgresHost> servers = hosts.stream()
                .map(host -> new PostgresHost(
                        new SiteServer(host.name(), host.place().address(), host.client(), ""),
                        URI.create("postgresql://%s@127.0.0.1:1/shop".formatted(TestHost.SUPERUSER))))
                .toList();
        ServerSite.Identity identity = new ServerSite.Identity(
                "prod", "cluster", hosts.stream().map(TestHost::name).toList());
        ShellOnlyAccess access = node -> (command, deadline) -> run(new Member(node, node, URI.create("x:/")), command);
        PostgresFaultHosts preparation = new PostgresFaultHosts(
                failover(),
                "prod",
                servers.stream()
                        .map(host -> new Member(
                                host.server().node(),
                                host.server().node(),
                                host.server().client()))
                        .toList(),
                hosts.stream().map(TestHost::place).toList(),
                ACCESS);
        return new HostPostgresSite(
                identity,
                servers,
                access,
                faults
                        ? new HostPostgresSite.DrillSettings(FaultPolicy.inspecting(), preparation, Duration.ZERO)
                        : HostPostgresSite.DrillSettings.NONE);
    }

    private static final class Silent implements Procedure.ProgressListener {
        @Override
        public void begins(String word, String text) {}

        @Override
        public void done(String text) {}
    }

    private String promote(HostPostgresSite site, Member standby) throws InterruptedException {
        return site.procedure(new ResolvedAction.Promote(standby))
                .orElseThrow()
                .perform((node, command, limit) -> site.shell(node).run(command, limit), new Silent());
    }

    @Test
    void killedPrimary_returnsAsPrimary_andAsStandbyOnceAnotherWasPromoted() throws Exception {
        TestHost.replicate(2, folder, "", hosts);
        HostPostgresSite site = site(true);
        Member primary = site.members().getFirst();
        Member standby = site.members().getLast();
        assertThatThrownBy(() -> new PostgresFaultHosts(
                                failover(),
                                "prod",
                                List.of(primary),
                                List.of(hosts.getFirst().place()),
                                ACCESS)
                        .require(site))
                .as("no systemd runs here")
                .isInstanceOf(UserException.class)
                .hasMessageContaining("PostgreSQL was started by hand");
        for (TestHost host : hosts) {
            site.prepare(host.name());
            host.script("echo postgresql@15-main.service >/var/lib/muster/postgres/service");
        }
        FaultScripts kill = site.scripts(new ResolvedFault.Kill(primary));
        assertThatThrownBy(() -> promote(site, standby))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("a promotion would create a second primary");

        done(primary, kill.inject());
        assertThat(done(primary, kill.verifyInjected())).contains("refuses connections");
        assertThat(run(primary, kill.verifyRecovered()).ok()).isFalse();
        done(primary, kill.recover());
        assertThat(done(primary, kill.verifyRecovered())).contains("runs as a primary");

        done(primary, kill.inject());
        assertThat(promote(site, standby)).isEqualTo("db2: promoted");
        hosts.getLast().sql("INSERT INTO t VALUES (2001)");
        hosts.getLast().script("owner \"$bin/pg_ctl\" stop -s -w -m fast -D \"$data\"");
        assertThat(run(primary, kill.recover()).err())
                .contains("it runs read-only, because db2 does not answer and may be the primary now");
        hosts.getLast().start();
        done(primary, kill.recover());

        assertThat(done(primary, kill.verifyRecovered())).contains("runs as a standby");
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(hosts.getFirst().sql("SELECT count(*) FROM t WHERE id > 2000"))
                        .isEqualTo("1"));
        RetainedData remains = site.retainedData(primary).orElseThrow();
        String kept = done(primary, remains.kept().apply("20000101T000000Z"));
        done(primary, remains.serve().apply(kept));
        assertThat(hosts.getFirst()
                        .script("\"$bin/psql\" -XAtc 'SELECT count(*) FROM t' -h /run/muster-remains -p 1 -U %s shop"
                                .formatted(TestHost.SUPERUSER)))
                .isEqualTo("1000");
        done(primary, remains.end());
        site.close();
        assertThat(hosts.getFirst().script("ls /var/lib/muster /etc/systemd/system /run"))
                .doesNotContain("postgres", "remains");

        HostPostgresSite reconciled = site(false);
        new HostServerScript(reconciled, ShellCommand.of("muster", "reconcile"))
                .done(primary, "check", String.valueOf(hosts.getFirst().place().port()), "0");
        reconciled.prepare(primary.node());
        reconciled.close();
        assertThat(hosts.getFirst().script("ls /var/lib/muster"))
                .as("an interrupted reconciliation can continue")
                .contains("postgres");
    }
}
