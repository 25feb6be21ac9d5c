package muster.pages.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.engine.report.JudgedRun;
import muster.pages.decision.AdrCheck.Problem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdrCheckTest {

    @TempDir
    private Path state;

    private AdrFolder folder;
    private JudgedRun stock;
    private JudgedRun slow;
    private Path file;

    @BeforeEach
    void writeAcceptedRecord() throws IOException {
        folder = new AdrFolder(state.resolve("adr"), state.resolve("runs"));
        stock = TimerRuns.on("2026-12-01");
        slow = TimerRuns.slow("2026-12-02");
        file = folder.write(TimerRuns.basis(stock, slow), TimerRuns.FIRST, null);
        replace("status: proposed", "status: accepted");
    }

    private void replace(String text, String other) throws IOException {
        assertThat(file).content().contains(text);
        Files.writeString(file, Files.readString(file).replace(text, other));
    }

    private List<Problem> check(JudgedRun... runs) throws IOException {
        return new AdrCheck(folder, List.of(runs), TimerRuns::deciding, Map.of()).run();
    }

    @Test
    void unchangedRecord_isGood() throws IOException {
        replace("## Why we decide so\n", "## Why we decide so\n\nOur own 9.99 s.\n");
        assertThat(check(slow, stock, TimerRuns.on("2026-12-03"))).isEmpty();
        assertThat(file).content().contains("status: accepted");
    }

    @Test
    void editedFigure_isNamedWithItsLine() throws IOException {
        replace("[0]", "[7]");
        replace("[1.24 s ± 0.064 s]", "[0.24 s ± 0.064 s]");
        List<String> lines = Files.readAllLines(file);

        assertThat(check(slow, stock)).isNotEmpty().allSatisfy(problem -> {
            assertThat(problem.kind()).isEqualTo("edited");
            assertThat(problem.text()).containsPattern("says (7|0\\.24 s .*), but the run measured (0|1\\.24 s .*)");
            assertThat(lines.get(problem.line() - 1)).containsAnyOf("[7]", "[0.24 s");
            assertThat(problem.next())
                    .isEqualTo("muster adr %s %s --use 'a timeout of 1 s'".formatted(stock.run(), slow.run()));
        });

        folder.write(TimerRuns.basis(stock, slow), TimerRuns.FIRST, null);
        assertThat(check(slow, stock)).isEmpty();
        assertThat(file).content().contains("status: accepted");
    }

    @Test
    void editedLimit_isFound() throws IOException {
        replace("write outage at most 4.10 s", "write outage at most 9.10 s");
        assertThat(check(slow, stock)).extracting(Problem::kind).containsExactly("edited");
    }

    @Test
    void missingMarkerAndUnknownStatus_areFound() throws IOException {
        replace("status: accepted", "status: acepted");
        assertThat(check(slow, stock)).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo("broken");
            assertThat(problem.line()).isEqualTo(2);
            assertThat(problem.text()).contains("acepted");
        });
        replace("status: acepted", "status: accepted");
        replace("<!-- muster: end -->", "");
        assertThat(check(slow, stock)).extracting(Problem::kind).containsExactly("broken");
    }

    @Test
    void acceptedRecordWithoutAChoice_isFound() throws IOException {
        Files.delete(file);
        file = folder.write(TimerRuns.basis(stock, slow), DecisionTerms.NONE, null);
        assertThat(check(slow, stock)).isEmpty();

        replace("status: proposed", "status: accepted");

        assertThat(check(slow, stock))
                .singleElement()
                .satisfies(problem -> assertThat(problem.next()).endsWith("--use OPTION"));
    }

    @Test
    void recordOfAnEarlierVersion_isCheckedAndKeepsItsChoice() throws IOException {
        String earlier = Files.readString(TimerRuns.RECORDED.resolve("earlier-record.md"))
                .replace("an election timeout", "a timeout")
                .replace("2026-12-20T05", "2026-12-01T05")
                .replace("2026-12-20T15", "2026-12-02T15")
                .replace("status: proposed", "status: accepted");
        Files.writeString(file, earlier);
        assertThat(check(slow, stock)).isEmpty();

        replace("| [67 ms]", "| [17 ms]");
        replace("at most 4.10 s", "at most 9.10 s");
        assertThat(check(slow, stock)).extracting(Problem::kind).containsExactly("edited", "edited");

        Files.writeString(file, earlier);
        assertThat(check(TimerRuns.longOutage("2026-12-05"), slow, stock))
                .extracting(Problem::kind)
                .containsExactly("challenged");

        folder.write(TimerRuns.basis(stock, slow), DecisionTerms.NONE, null);
        assertThat(file).content().contains("Chosen option: **a timeout of 1 s**", "**Drawback:**");
    }

    @Test
    void missingRun_isNamed() throws IOException {
        assertThat(check(stock)).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo("missing-run");
            assertThat(problem.text()).contains(slow.run());
        });
    }

    @Test
    void laterRunOutsideTheLimits_challengesAnAcceptedRecord() throws IOException {
        replace("## Why we decide so\n", "## Why we decide so\n\nWe can wait.\n");
        JudgedRun later = TimerRuns.longOutage("2026-12-05");

        assertThat(check(later, slow, stock)).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo("challenged");
            assertThat(problem.text())
                    .isEqualTo("write outage 5.30 s ± 0.010 s in %s, decided on at most 4.10 s".formatted(later.run()));
            assertThat(problem.next()).endsWith("%s --supersedes 1".formatted(later.run()));
        });
        assertThat(file).content().contains("status: challenged", "We can wait.");
        assertThat(state.resolve("adr/README.md")).content().contains("| challenged |");
    }

    @Test
    void earlierRunAndOtherOption_challengeNothing() throws IOException {
        assertThat(check(slow, stock, TimerRuns.slow("2026-12-05"))).isEmpty();
        replace("status: accepted", "status: proposed");
        assertThat(check(slow, stock, TimerRuns.on("2026-12-05", "\"lost\" : 0", "\"lost\" : 9")))
                .isEmpty();
    }
}
