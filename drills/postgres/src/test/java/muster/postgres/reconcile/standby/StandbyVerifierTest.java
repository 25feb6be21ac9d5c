package muster.postgres.reconcile.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import muster.checker.verdict.VerdictKind;
import muster.postgres.reconcile.TestPair;
import muster.postgres.reconcile.standby.StandbyVerification.Proof;
import muster.postgres.reconcile.survey.SplitBrain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("servers")
class StandbyVerifierTest {

    private static final Duration PATIENT = Duration.ofSeconds(10);

    private static void fill(TestPair pair, int rows) {
        pair.first()
                .sql(
                        "CREATE TABLE t AS SELECT i AS id, 'intact' AS words FROM generate_series(1, %d) i"
                                .formatted(rows),
                        "CHECKPOINT");
        pair.awaitStream();
    }

    private static Proof rows(TestPair pair, Duration replayLimit) throws InterruptedException {
        SplitBrain servers = pair.splitBrain();
        return new StandbyVerifier(
                        servers.connectedServer(pair.second().member()),
                        servers.connectedServer(pair.first().member()),
                        replayLimit)
                .verify()
                .proofs()
                .getLast();
    }

    @Test
    void damagedRowOnTheStandby_isBroken() throws Exception {
        try (TestPair pair = TestPair.start("ignore_checksum_failure = on")) {
            fill(pair, 1);
            // A later change of a hint bit would send the whole page again.
            pair.first().sql("VACUUM FREEZE t", "CHECKPOINT");
            pair.awaitStream();
            Path file = pair.second()
                    .data()
                    .resolve(pair.second()
                            .ask("SELECT pg_relation_filepath('t')")
                            .getFirst());
            pair.second().stop("fast");
            String page = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.writeString(file, page.replace("intact", "rotten"), StandardCharsets.ISO_8859_1);
            pair.second().start();

            assertThat(rows(pair, PATIENT))
                    .isEqualTo(new Proof("rows", VerdictKind.BROKEN, "public.t is not equal on both servers"));
        }
    }

    @Test
    void laggingStandby_isUndecidedUntilItCatchesUp() throws Exception {
        try (TestPair pair = TestPair.start()) {
            fill(pair, 1);
            pair.second().sql("SELECT pg_wal_replay_pause()");
            pair.first().sql("INSERT INTO t VALUES (2, 'late')", "INSERT INTO t VALUES (3, 'later')");

            assertThat(rows(pair, Duration.ofMillis(50)))
                    .isEqualTo(
                            new Proof("rows", VerdictKind.UNDECIDED, "p2 was too far behind p1 to compare public.t"));
            pair.second().sql("SELECT pg_wal_replay_resume()");
            assertThat(rows(pair, PATIENT).finding()).startsWith("3 rows in 1 table, equal");
        }
    }

    @Test
    void tableThatIsWrittenToDuringEachScan_holds() throws Exception {
        try (TestPair pair = TestPair.start("default_transaction_isolation = 'repeatable read'")) {
            fill(pair, 1_000_000);
            CountDownLatch verified = new CountDownLatch(1);
            FutureTask<Integer> writer = new FutureTask<>(() -> {
                int writes = 0;
                while (!verified.await(100, TimeUnit.MILLISECONDS)) {
                    pair.first().sql("INSERT INTO t VALUES (0, 'new')");
                    writes++;
                }
                return writes;
            });
            Thread.ofVirtual().start(writer);
            try {
                Proof proof = rows(pair, PATIENT);
                assertThat(proof.result()).as(proof.finding()).isEqualTo(VerdictKind.HOLDS);
            } finally {
                verified.countDown();
            }
            assertThat(writer.get()).isPositive();
        }
    }
}
