package muster.sites.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import muster.engine.command.ShellCommand;
import muster.engine.error.CodedException;
import muster.engine.error.FakeError;
import muster.engine.error.UserException;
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
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrain;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers with the scripts of the pods: pg-0 is the old primary, and pg-1 was promoted. */
@Tag("servers")
final class PodReconciliationTest {

    private static final PostgresAccess ACCESS = new PostgresAccess("muster", TestPod.PASSWORD, "disable");
    private static final Duration AMPLE = Duration.ofMinutes(2);

    /** Holds the data, a kept copy and a copy for the trial. */
    private static final String DISK = "600m";

    @TempDir
    private Path folder;

    private final List<TestPod> pods = new ArrayList<>();

    private TestPod start(String name, String address) throws IOException {
        TestPod pod = new TestPod(name, address, folder, DISK);
        pods.add(pod);
        Awaitility.await()
                .atMost(AMPLE)
                .until(() -> pod.run(TestPod.command("is-healthy", name), AMPLE).ok());
        return pod;
    }

    @AfterEach
    void end() {
        pods.forEach(TestPod::close);
    }

    /** @param before receives each command before it runs */
    private ReconciledServers servers(Consumer<String> before) {
        HostPostgresSite site = new HostPostgresSite(
                new ServerSite.Identity(
                        "prod", "cluster", pods.stream().map(TestPod::name).toList()),
                pods.stream()
                        .map(pod -> new PostgresHost(new SiteServer(pod.name(), pod.address(), pod.client(), ""), null))
                        .toList(),
                (ShellOnlyAccess) node -> (command, deadline) -> {
                    before.accept(command.text());
                    return pods.stream()
                            .filter(pod -> pod.name().equals(node))
                            .findFirst()
                            .orElseThrow()
                            .run(command, deadline);
                },
                HostPostgresSite.DrillSettings.NONE);
        return new ReconciledServers(
                site,
                ACCESS,
                (verb, member, words) -> TestPod.command(verb, member.name(), words),
                (member, terminal, verb, words) -> List.of(),
                ReconciledServers.command("prod"),
                Map.of());
    }

    private void splitBrain() throws IOException, InterruptedException {
        TestPod loser = start("pg-0", "127.0.4.1");
        TestPod winner = start("pg-1", "127.0.4.2");
        loser.sql("CREATE TABLE t (id int PRIMARY KEY)", "INSERT INTO t SELECT generate_series(1, 1000)");
        Awaitility.await()
                .atMost(AMPLE)
                .until(() -> winner.sql("SELECT count(*) FROM pg_class WHERE relname = 't'")
                        .equals("1"));
        winner.server("promote");
        // The rewind needs space, too.
        winner.sql(
                "INSERT INTO t VALUES (2001), (2002)",
                "CREATE TABLE large AS SELECT repeat(md5(i::text), 50) FROM generate_series(1, 20000) i");
        loser.sql("INSERT INTO t VALUES (3001), (3002), (3003)");
    }

    private void assertNothingLost(StepJournal journal) throws InterruptedException {
        TestPod loser = pods.getFirst();
        assertThat(journal.salvage().orElseThrow().rows()).isEqualTo(3);
        assertThat(loser.sql("SELECT sum(id) FROM t WHERE id > 2000")).isEqualTo("4003");
        String kept = "kept-" + journal.begun().name();
        assertThat(loser.run(ShellCommand.script("""
                                        setsid --fork sh /muster/server.sh open pg-0 "$1" -c 'SELECT pg_sleep(600)' >/dev/null 2>&1
                                        until [ -e "/run/muster/open-${1#kept-}.log" ]; do sleep 0.1; done
                                        """).with(kept), AMPLE).ok())
                .as("the connection to this psql breaks")
                .isTrue();
        assertThat(loser.server(
                        "open",
                        kept,
                        "-XAtqc",
                        "SELECT sum(id), current_setting('transaction_read_only') FROM t WHERE id > 3000"))
                .as("the copy has the rows that were replaced")
                .isEqualTo("9006|on");
    }

    @Test
    void fullVolumes_stopEachStepWithoutLoss() throws Exception {
        splitBrain();
        ReconciledServers servers = servers(command -> {});
        SplitBrain splitBrain = new SplitBrain(servers.site().members(), ACCESS);
        try (StepJournal journal = Reconciliation.begin(
                splitBrain,
                folder.resolve("state"),
                "cluster",
                splitBrain.inspect(_ -> {}).orElseThrow())) {
            List<FullDisks.Refusal> refusals = new FullDisks(
                            Map.of("pg-0", disk(pods.getFirst()), "pg-1", disk(pods.getLast())))
                    .reconcile(servers, splitBrain, journal);

            FullDisks.assertEachStepRefused(refusals, "pg-0");
            FullDisks.assertEachStepRefused(refusals, "pg-1");
            assertNothingLost(journal);
        }
    }

    /** The volume becomes full after a step has begun, just before one of its commands runs for the first time. */
    @Test
    void volumeThatFillsUp_losesNoRow() throws Exception {
        splitBrain();
        TestPod loser = pods.getFirst();
        Set<String> tried = new HashSet<>();
        ReconciledServers servers = servers(command -> {
            if (!command.contains(" space ") && tried.add(command)) {
                resize(loser, "full");
            }
        });
        SplitBrain splitBrain = new SplitBrain(servers.site().members(), ACCESS);
        List<String> refusals = new ArrayList<>();
        try (StepJournal journal = Reconciliation.begin(
                splitBrain,
                folder.resolve("state"),
                "cluster",
                splitBrain.inspect(_ -> {}).orElseThrow())) {
            Reconciliation reconciliation = new Reconciliation(
                    splitBrain,
                    servers::node,
                    AcknowledgementLookup.NOBODY,
                    lost -> {
                        throw new UserException(
                                FakeError.FAILED.with("pg-0: an operator refuses %s".formatted(lost)), "make room");
                    },
                    new ReconcileListener() {
                        @Override
                        public void begins(ReconcileStep step) {
                            resize(loser, DISK);
                        }

                        @Override
                        public void done(ReconcileStep step, String text) {}
                    });
            Optional<StandbyVerification> verification = Optional.empty();
            while (verification.isEmpty()) {
                try {
                    verification = Optional.of(reconciliation.run(journal));
                } catch (CodedException e) {
                    refusals.add(String.valueOf(e.getMessage()));
                    assertThat(refusals).hasSizeLessThan(20);
                }
            }

            assertThat(verification.get().holds()).isTrue();
            assertThat(refusals)
                    .allMatch(text -> text.startsWith("pg-0: ") && !text.contains("\n"))
                    .anyMatch(text -> text.contains("a copy of /data/pgdata takes"))
                    .anyMatch(text -> text.contains("No space left on device"));
            assertNothingLost(journal);
        }
    }

    private static FullDisks.Disk disk(TestPod pod) {
        return full -> pod.resizeDisk(full ? "full" : DISK);
    }

    private static void resize(TestPod pod, String size) {
        try {
            pod.resizeDisk(size);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Test
    void formerPrimary_waitsForTheDnsAndThenFollowsTheNewOne() throws Exception {
        splitBrain();
        TestPod former = pods.getFirst();
        Path hosts = folder.resolve("hosts");
        String names = Files.readString(hosts);
        Files.writeString(hosts, "");
        try (ExecutorService executor = Executors.newSingleThreadExecutor()) {
            Future<String> rejoined = executor.submit(() -> former.server("rejoin"));
            Thread.sleep(Duration.ofSeconds(3));
            Files.writeString(hosts, names);
            assertThat(rejoined.get()).isNotBlank();
        }

        assertThat(former.sql("SELECT pg_is_in_recovery()")).isEqualTo("t");
    }
}
