package muster.sites.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.checker.verdict.VerdictKind;
import muster.engine.error.UserException;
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
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.sites.hosts.HostServerScript;
import muster.sites.registry.PlainHosts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers on separate hosts, configured as an operator does it: db1 is the old primary, db2 was promoted, db3 still follows db1. */
@Tag("servers")
final class HostReconciliationTest {

    private static final PostgresAccess ACCESS = new PostgresAccess(TestHost.SUPERUSER, TestHost.PASSWORD, "disable");

    /** Holds the data, a kept copy and a copy for the trial. */
    private static final String DISK = "400m";

    /** Enough for one WAL segment: a server that needs a new one while its disk is full crashes, and does not start again by itself. */
    private static final int SEGMENT = 20;

    @TempDir
    private Path folder;

    private final List<TestHost> hosts = new ArrayList<>();

    /** Starts db1 with its standbys, promotes db2, and writes to both. */
    private void splitBrain(int servers) throws IOException, InterruptedException {
        splitBrain(servers, "");
    }

    /** @param disk the size of each host's own file system; empty for none */
    private void splitBrain(int servers, String disk) throws IOException, InterruptedException {
        TestHost.replicate(servers, folder, disk, hosts);
        hosts.get(1).sql("SELECT pg_promote()", "INSERT INTO t VALUES (2001), (2002)", "CHECKPOINT");
        hosts.getFirst().sql("INSERT INTO t VALUES (3001), (3002), (3003)");
    }

    @AfterEach
    void end() {
        hosts.forEach(TestHost::close);
    }

    private TestHost host(String name) {
        return hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private ReconciledServers servers() {
        HostPostgresSite site = new HostPostgresSite(
                new ServerSite.Identity(
                        "prod", "cluster", hosts.stream().map(TestHost::name).toList()),
                hosts.stream()
                        .map(host -> new PostgresHost(
                                new SiteServer(host.name(), host.place().address(), host.client(), ""), null))
                        .toList(),
                (ShellOnlyAccess) node -> (command, deadline) -> host(node).run(command, deadline),
                HostPostgresSite.DrillSettings.NONE);
        Map<Member, PlainHosts.Server> places = new LinkedHashMap<>();
        site.members().forEach(member -> places.put(member, host(member.name()).place()));
        return new ReconciledServers(
                site,
                ACCESS,
                HostServerScript::command,
                (member, terminal, verb, words) -> List.of(),
                ReconciledServers.command("prod"),
                places);
    }

    private Reconciliation reconciliation(ReconcileListener progress) {
        ReconciledServers servers = servers();
        return new Reconciliation(
                new SplitBrain(servers.site().members(), ACCESS),
                servers::node,
                AcknowledgementLookup.NOBODY,
                lost -> assertThat(lost).isEmpty(),
                progress);
    }

    /** Starts a reconciliation that keeps the data of db2. */
    private StepJournal begin(Path state) throws InterruptedException {
        SplitBrain splitBrain = new SplitBrain(servers().site().members(), ACCESS);
        return Reconciliation.begin(
                splitBrain, state, "cluster", splitBrain.inspect(_ -> {}).orElseThrow());
    }

    /** Records the text of each complete step. */
    private static class Steps implements ReconcileListener {

        final Map<ReconcileStep, String> done = new LinkedHashMap<>();

        @Override
        public void begins(ReconcileStep step) {}

        @Override
        public void done(ReconcileStep step, String text) {
            done.put(step, text);
        }
    }

    /** The operator corrects one thing after the other. Until then, nothing may change. */
    @Test
    void losingPrimary_becomesStandbyOnceAllRequirementsAreMet() throws Exception {
        splitBrain(3);
        TestHost loser = hosts.getFirst();
        TestHost winner = hosts.get(1);
        loser.script("echo 1024 >\"$data/../free\"");
        assertRefused("1 MB free, and a copy of the data needs .* MB are missing", "correct that on db1");
        loser.script("rm \"$data/../free\"");
        access(winner, List.of(TestHost.ALL));
        assertRefused(
                "db2 rejects the login of db1 as repl for replication",
                "host replication repl 127\\.0\\.0\\.1/32 scram-sha-256");
        winner.sql("ALTER ROLE repl NOREPLICATION");
        assertRefused("role repl of db2 may not replicate", "ALTER ROLE \"?repl\"? REPLICATION");
        winner.sql("ALTER ROLE repl REPLICATION");
        access(winner, List.of(TestHost.ALL, TestHost.REPLICATION));
        assertThat(loser.sql("SELECT pg_is_in_recovery()")).isEqualTo("f");
        assertThat(loser.data().resolve("standby.signal")).doesNotExist();
        Steps steps = new Steps();
        Map<ReconcileStep, String> done = steps.done;

        StandbyVerification verification;
        try (StepJournal journal = begin(folder.resolve("state"))) {
            verification = reconciliation(steps).run(journal);
        }

        assertThat(verification.proofs()).allMatch(proof -> proof.result() == VerdictKind.HOLDS);
        assertThat(done.get(ReconcileStep.RETURN)).startsWith("pg_rewind: ");
        assertThat(done.get(ReconcileStep.TRY)).startsWith("applied to a copy of the winner's data");
        assertThat(loser.sql("SELECT count(*) FROM t WHERE id > 3000")).isEqualTo("0");
        assertThat(loser.sql("SELECT status FROM pg_stat_wal_receiver")).isEqualTo("streaming");
        assertThat(hosts.getLast().sql("SELECT sum(id) FROM t WHERE id > 2000")).isEqualTo("4003");
        assertOwnConfiguration(loser);
        assertThat(Path.of(done.get(ReconcileStep.KEEP)).resolve("PG_VERSION")).exists();
        assertThat(String.join("", done.values())).doesNotContain(TestHost.PASSWORD, "for a standby");
        assertThat(loser.script("ls -A /var/lib/muster")).isEmpty();
        String kept = Path.of(done.get(ReconcileStep.KEEP)).getFileName().toString();
        Member member = servers().site().members().getFirst();
        assertThat(loser.run(
                                HostServerScript.command(
                                        "open",
                                        member,
                                        TestHost.SUPERUSER,
                                        kept,
                                        "-d",
                                        "shop",
                                        "-XAtqc",
                                        "SELECT sum(id), current_setting('transaction_read_only') FROM t WHERE id > 3000"),
                                Duration.ofMinutes(1))
                        .out())
                .as("the copy has the rows that were replaced")
                .isEqualTo("9006|on\n");
        assertThat(loser.script("ls \"$data/..\" /run")).doesNotContain("open-");
    }

    @Test
    void interruptedRewind_isReplacedByCopy() throws Exception {
        splitBrain(2);
        LosingNode node = servers().node("db1", "db2");
        node.reach();
        node.stop();
        String kept = node.keep("kept-1");
        hosts.get(1).sql("ALTER ROLE ann PASSWORD 'changed'");

        assertThat(node.rewind(false).done()).isFalse();

        assertThat(hosts.getFirst().data()).doesNotExist();
        hosts.get(1).sql("ALTER ROLE ann PASSWORD '%s'".formatted(TestHost.PASSWORD.replace("'", "''")));
        LosingNode next = servers().node("db1", "db2");
        assertThat(next.rewind(false).done()).as("the data is incomplete").isFalse();
        next.reseed();
        next.follow();
        assertThat(hosts.getFirst().sql("SELECT sum(id) FROM t WHERE id > 2000"))
                .isEqualTo("4003");
        assertOwnConfiguration(hosts.getFirst());
        assertThat(Path.of(kept).resolve("PG_VERSION")).exists();
    }

    @Test
    void fullDisks_stopEachStepWithoutLoss() throws Exception {
        splitBrain(2, DISK);
        TestHost loser = hosts.getFirst();
        try (TestHost own = new TestHost("muster", "127.0.3.9", 1, folder, DISK);
                StepJournal journal = begin(own.disk().resolve("state"))) {
            ReconciledServers servers = servers();
            List<FullDisks.Refusal> refusals = new FullDisks(Map.of(
                            "db1",
                            disk(loser, SEGMENT),
                            "db2",
                            disk(hosts.getLast(), SEGMENT),
                            "muster host/disk/state",
                            disk(own, 0)))
                    .reconcile(servers, new SplitBrain(servers.site().members(), ACCESS), journal);

            FullDisks.assertEachStepRefused(refusals, "db1");
            FullDisks.assertEachStepRefused(refusals, "db2");
            assertThat(refusals)
                    .filteredOn(refusal -> refusal.message().endsWith(": No space left on device"))
                    .extracting(FullDisks.Refusal::step)
                    .contains(ReconcileStep.SALVAGE, ReconcileStep.TRY);
            assertThat(journal.salvage().orElseThrow().rows()).isEqualTo(3);
        }
        assertThat(loser.sql("SELECT sum(id) FROM t WHERE id > 2000")).isEqualTo("4003");
        assertThat(loser.script("cat \"$data\"/../kept-*/PG_VERSION")).isNotEmpty();
    }

    /** @param free the MiB that remain free on the full disk */
    private static FullDisks.Disk disk(TestHost host, int free) {
        return full -> {
            if (full) {
                host.fillDisk(free);
            } else {
                host.resizeDisk(DISK);
            }
        };
    }

    private static void assertOwnConfiguration(TestHost host) throws IOException {
        assertThat(Files.readString(host.data().resolve("postgresql.conf")))
                .startsWith("# the configuration of " + host.name());
    }

    private static void access(TestHost host, List<String> lines) throws InterruptedException {
        host.configure(lines);
        host.sql("SELECT pg_reload_conf()");
    }

    private void assertRefused(String message, String remedy) {
        assertThatThrownBy(() -> servers().node("db1", "db2").reach())
                .isInstanceOfSatisfying(UserException.class, refused -> {
                    assertThat(refused.getMessage()).containsPattern(message);
                    assertThat(refused.remedy()).containsPattern(remedy);
                });
    }
}
