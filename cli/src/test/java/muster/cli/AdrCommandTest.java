package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import muster.engine.error.Exit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decision records and the study plan, from recorded runs. */
class AdrCommandTest {

    private static final Path RECORDED =
            Path.of("..", "drills", "pages", "src", "test", "resources", "muster", "pages", "decision");

    private static final String STOCK = "etcd-leader-kill/2026-12-20T05-09-36Z";

    private static final String SLOW = "etcd-leader-kill/2026-12-20T15-21-23Z";

    @TempDir
    private Path state;

    @BeforeEach
    void recordRuns() throws Exception {
        RecordedState.copyTo(state);
        put(STOCK, "timers-stock.json");
        put(SLOW, "timers-k3s.json");
    }

    private void put(String run, String report) throws IOException {
        Path folder = Files.createDirectories(state.resolve("runs").resolve(run));
        Files.copy(RECORDED.resolve(report), folder.resolve("report.json"));
        Files.createFile(folder.resolve("journal.jsonl"));
    }

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }

    @Test
    void runsOfOneDecision_giveARecordThatCheckAccepts() throws Exception {
        Typed written = muster("adr", STOCK, SLOW);
        assertThat(written.exit()).isZero();
        Path record = Path.of(written.out().strip());
        assertThat(record).content().contains("Which election timeout for lab?", "../runs/" + SLOW);
        assertThat(written.err()).contains("Not decided", "trade-off", "--use 'an election timeout of 5 s'");
        assertThat(muster("adr", "check").out()).contains("1 record checked");

        Files.writeString(record, Files.readString(record).replace("1.24 s", "0.24 s"));
        Typed checked = muster("adr", "check");
        assertThat(checked.exit()).isEqualTo(1);
        assertThat(checked.out()).contains("but the run measured 1.24 s", "next: muster adr " + STOCK);
    }

    @Test
    void unsuitableRuns_areRefusedInOneLine() throws Exception {
        for (String[] arguments : new String[][] {
            {"adr", STOCK},
            {"adr", STOCK, RecordedState.POSTGRES_RUN},
            {"adr", "nothing"},
            {"adr"},
            {"adr", "--decision", "postgres"},
            {"adr", "postgres-durability", "--repeat", "0"},
            {"adr", "--decision", "postgres-replication", "--run", "--use", "x"},
            {"adr", STOCK, SLOW, "--use", "x"}
        }) {
            Typed refused = muster(arguments);
            assertThat(refused.exit()).isEqualTo(Exit.USAGE);
            assertThat(refused.out()).isEmpty();
        }
        assertThat(muster("adr", STOCK).err()).contains("next: muster adr ", STOCK, SLOW);
        assertThat(state.resolve("adr")).doesNotExist();
    }

    @Test
    void progress_countsRunsAndTicks() throws Exception {
        assertThat(muster("progress").out())
                .contains("0 of 17 items are complete", "etcd-leader-kill, 2026-12-20")
                .contains("muster run postgres-failover");
        assertThat(muster("progress").err()).contains("muster progress --notes DIR");
        assertThat(muster("progress", "--notes", state.toString()).err()).isEmpty();
        assertThat(muster("progress", "--tick", "lose-quorum").out()).contains("0 of 17", "by hand: lose-quorum");
        assertThat(muster("progress", "--tick", "ddia").out()).contains("1 of 17", "by hand: ddia");
        assertThat(muster("progress", "--tick", "sleep").exit()).isEqualTo(Exit.USAGE);
        assertThat(muster("progress", "--notes", "no-such-folder").exit()).isEqualTo(Exit.USAGE);
        assertThat(muster("progress", "-o", "json").out()).contains("\"schema\" : \"muster.progress/1\"");
    }
}
