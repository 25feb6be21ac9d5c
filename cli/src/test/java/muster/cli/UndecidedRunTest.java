package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import muster.cli.screen.TourLesson;
import muster.engine.error.Exit;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.report.Findings;
import muster.pages.ReportFile;
import muster.study.comparison.StoreComparison;
import muster.study.exam.EssayFile;
import muster.study.exam.Essays;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes a recorded run through every page that quotes a figure. Muster itself was suspended for 4.2 s while etcd elected a leader, so the
 * outage is only known to lie between 408 ms and 4.85 s.
 */
class UndecidedRunTest {

    private static final String RUN = "etcd-leader-kill/2026-12-26T08-30-16Z";
    private static final String BOUND = "at most 4.85 s";
    private static final String REASON = "may or may not exceed the limit";

    /** The middle of the interval without its uncertainty, or half of the bound. */
    private static final String INVENTED = "2\\.63 s|2\\.4[23] s";

    @TempDir
    private static Path recorded;

    @TempDir
    private Path state;

    @BeforeAll
    static void writeReport() throws Exception {
        Path folder = Files.createDirectories(recorded.resolve("runs").resolve(RUN));
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/muster/cli/undecided-run"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        assertThat(Typed.muster(recorded, Map.of(), "report", RUN).exit()).isEqualTo(Exit.UNDECIDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"runbook.md", "adr.md", "report.md"})
    void pageOfTheRun_hasTheBound(String page) throws IOException {
        assertBound(Files.readString(recorded.resolve("runs").resolve(RUN).resolve(page)));
    }

    @Test
    void sharedPage_hasTheBound() throws Exception {
        Path page = state.resolve("shared.html");
        assertThat(Typed.muster(recorded, Map.of(), "share", RUN, "--out", page.toString())
                        .exit())
                .isZero();
        assertBound(Files.readString(page));
    }

    @Test
    void tour_teachesNothing() {
        assertBound(findings().summary());
        assertThat(TourLesson.LEADER.learnedFrom(findings())).startsWith("Nothing certain");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void comparisonAndEssay_haveTheBound(boolean earlierVersion) throws Exception {
        store(earlierVersion);
        Typed compared = muster("compare", "postgres", "etcd");

        assertThat(compared.exit()).isEqualTo(Exit.UNDECIDED);
        assertBound(compared.out());
        assertThat(unwrapped(compared.out())).contains("one automatic election (undecided here)");
        Path folder = new StateFolder(state).comparisons().resolve("postgres-etcd");
        assertBound(Files.readString(folder.resolve("comparison.html")));
        assertThat(folder.resolve("comparison.md"))
                .content()
                .contains("`muster run etcd-leader-kill`")
                .doesNotContain("had two leaders");
        assertThat(folder.resolve("comparison.svg")).content().contains(BOUND + " (undecided)");

        StoreComparison comparison = StoreComparison.of("postgres", "etcd", ReportFile.all(new StateFolder(state)));
        assertThat(comparison.rounds().getFirst().right().gap()).isNull();
        EssayFile.create(state.resolve("essay.md"), Essays.EXACTLY_ONCE, ReportFile.all(new StateFolder(state)));
        assertBound(Files.readString(state.resolve("essay.md")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void historyAndLog_haveTheBound(boolean earlierVersion) throws Exception {
        store(earlierVersion);

        assertBound(muster("history").out());
        String page = Files.readString(state.resolve("history.html"));
        assertBound(page);
        assertBound(page.substring(page.lastIndexOf("<table")));
        assertThat(muster("history", "-o", "json").out()).contains("\"undecided\" : \"it lasted between");
        muster("log", "--week", "2026-W52", "--out", state.toString());
        String log = Files.readString(state.resolve("2026-W52.md"));
        assertBound(log);
        assertThat(log).contains("availability undecided").doesNotContain("Nothing that a client noticed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void decisionRecord_hasTheBoundAndSetsNoLimitByIt(boolean earlierVersion) throws Exception {
        store(earlierVersion);
        Path other = Files.createDirectories(state.resolve("runs/etcd-leader-kill/2026-12-20T15-21-23Z"));
        Files.copy(
                Path.of("../drills/pages/src/test/resources/muster/pages/decision/timers-k3s.json"),
                other.resolve("report.json"));
        Files.createFile(other.resolve("journal.jsonl"));

        Typed written = muster("adr", RUN, other.toString(), "--use", "an election timeout of 1 s");

        String record = Files.readString(Path.of(written.out().strip()));
        assertBound(record);
        assertThat(record)
                .contains("with no decided run", "missing writes at most 0")
                .doesNotContain("; write outage at most");
    }

    @Test
    void history_countsDiscardedWritesAsMissing() throws Exception {
        store(false);
        Path report = state.resolve("runs").resolve(RUN).resolve("report.json");
        Files.writeString(report, Files.readString(report).replace("\"diverged\" : 0", "\"diverged\" : 955"));

        List<String> lines = muster("history").out().lines().toList();

        assertThat(lines).anyMatch(line -> line.matches(" +etcd-leader-kill +1 +undecided +<4.85 s +955 .*"));
        assertThat(lines).anyMatch(line -> line.matches(" +discarded .* 955 acknowledged writes.*"));
    }

    /** @param earlierVersion true to store the headline that earlier versions wrote */
    private void store(boolean earlierVersion) throws IOException {
        Path folder = Files.createDirectories(state.resolve("runs").resolve(RUN));
        String report = Files.readString(recorded.resolve("runs").resolve(RUN).resolve("report.json"));
        Files.writeString(
                folder.resolve("report.json"),
                earlierVersion
                        ? report.replace(findings().sentence(), "Writes continued (longest pause 4.85 s).")
                                .replaceAll(",\\s*\"unsteady\" : \\w+", "")
                        : report);
        Files.createFile(folder.resolve("journal.jsonl"));
    }

    private static Findings findings() {
        return ReportFile.read(new RunFolder(recorded.resolve("runs").resolve(RUN)));
    }

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }

    private static void assertBound(String page) {
        assertThat(unwrapped(page))
                .contains(BOUND, "undecided", REASON)
                .doesNotContain("Writes continued")
                .doesNotContainPattern(INVENTED);
    }

    private static String unwrapped(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
