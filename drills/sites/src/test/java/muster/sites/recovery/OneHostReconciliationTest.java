package muster.sites.recovery;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.engine.member.Member;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.site.HostPostgresSite;
import muster.kubernetes.site.PostgresHost;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.SiteServer;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.ReconcileListener;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.sites.error.SiteError;
import muster.sites.hosts.HostServerScript;
import muster.sites.registry.PlainHosts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real servers on one machine: db1 is the old primary, db2 was promoted, db3 still follows db1. */
@Tag("servers")
final class OneHostReconciliationTest {

    private static final PostgresAccess ACCESS = new PostgresAccess(TestHost.SUPERUSER, TestHost.PASSWORD, "disable");

    private static final ReconcileListener SILENT = new ReconcileListener() {
        @Override
        public void begins(ReconcileStep step) {}

        @Override
        public void done(ReconcileStep step, String text) {}
    };

    @TempDir
    private Path folder;

    private final List<TestHost> hosts = new ArrayList<>();
    private final Map<Member, PlainHosts.Server> places = new LinkedHashMap<>();

    @AfterEach
    void end() {
        hosts.forEach(TestHost::close);
    }

    private void add(String name, int port) {
        URI address = URI.create("postgresql://127.0.3.1:%d/postgres".formatted(port));
        places.put(
                new Member(name, name, address),
                new PlainHosts.Server(name, address.toString(), "127.0.3.1", null, null));
    }

    /** Starts a standby of db1, and returns the command that runs SQL on it. */
    private String standby(String name) throws Exception {
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        add(name, port);
        hosts.getFirst().script("""
                own=${data%%/*}/%s/data
                mkdir "${own%%/*}"
                PGPASSWORD='for a standby' owner "$bin/pg_basebackup" -D "$own" -R -c fast -h 127.0.3.1 -p %d -U repl
                echo 'port = %d' >>"$own/postgresql.conf"
                owner "$bin/pg_ctl" start -s -w -D "$own" -l "$own.log"
                """.formatted(name, hosts.getFirst().client().getPort(), port));
        return "owner \"$bin/psql\" -XAtqw -h \"$data/../..\" -U ann -d shop -p %d -c ".formatted(port);
    }

    private ReconciledServers servers() {
        HostPostgresSite site = new HostPostgresSite(
                new ServerSite.Identity(
                        "prod",
                        "cluster",
                        places.keySet().stream().map(Member::name).toList()),
                places.keySet().stream()
                        .map(server ->
                                new PostgresHost(new SiteServer(server.name(), "127.0.3.1", server.client(), ""), null))
                        .toList(),
                (ShellOnlyAccess) _ -> hosts.getFirst()::run,
                HostPostgresSite.DrillSettings.NONE);
        return new ReconciledServers(
                site,
                ACCESS,
                HostServerScript::command,
                (_, _, _, _) -> List.of(),
                ReconciledServers.command("prod"),
                places);
    }

    @Test
    void serversOfOneMachine_areReconciledOnceNothingManagesThem() throws Exception {
        TestHost.replicate(1, folder, "", hosts);
        TestHost host = hosts.getFirst();
        add("db1", host.client().getPort());
        String winner = standby("db2");
        String third = standby("db3");
        host.script(winner + "'SELECT pg_promote()' -c 'INSERT INTO t VALUES (2001)' -c CHECKPOINT");
        host.script("""
                owner "$bin/pg_ctl" stop -s -w -D "$data"
                cp /bin/sh /run/watchdog
                owner /run/watchdog -c '"$1" -D "$2"; :' - "$bin/postgres" "$data" >/dev/null 2>&1 &
                until "$bin/pg_isready" -q -h 127.0.3.1 -p %d; do sleep 0.2; done
                """.formatted(host.client().getPort()));
        host.sql("INSERT INTO t VALUES (3001)");
        Path state = Files.createDirectory(folder.resolve("state"));

        try (ReconciledServers servers = servers()) {
            SplitBrain splitBrain = new SplitBrain(servers.site().members(), ACCESS);
            SplitBrainReport findings = splitBrain.inspect(_ -> {}).orElseThrow();
            assertThatThrownBy(() -> servers.requireUnmanaged(findings, true))
                    .satisfies(error(SiteError.RECONCILED_SERVER_MANAGED).with("operator", "watchdog"));
            host.script("owner \"$bin/pg_ctl\" stop -s -w -D \"$data\"");
            host.start();
            servers.requireUnmanaged(findings, true);

            try (RecoveryLock _ = new RecoveryLock(servers.site(), new StateFolder(state), "muster reconcile");
                    StepJournal journal = Reconciliation.begin(splitBrain, state, "cluster", findings)) {
                Reconciliation reconciliation = new Reconciliation(
                        splitBrain,
                        servers::node,
                        AcknowledgementLookup.NOBODY,
                        lost -> assertThat(lost).isEmpty(),
                        SILENT);
                assertThat(reconciliation.run(journal).holds()).isTrue();
            }
            assertThat(servers.serverName("db1:" + host.client().getPort())).isEqualTo("db1");
        }

        assertThat(host.sql("SELECT max(id) FROM t")).isEqualTo("2001");
        assertThat(host.script(third + "'SELECT max(id) FROM t'")).isEqualTo("2001");
        assertThat(host.script("ls /var/lib/muster")).doesNotContain("postgres");
    }
}
