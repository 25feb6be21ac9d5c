package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.engine.check.OutageAccount;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.evidence.StateFolder;
import muster.engine.report.Figure;
import muster.engine.report.RunFigures;
import muster.pages.ReportFile;
import muster.pages.decision.AdrFolder;
import muster.pages.decision.DecisionBasis;
import muster.pages.decision.DecisionTerms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages on a busy machine, whose stored reports gave Muster's own time to the store. */
class BusyRunsTest {
    @TempDir
    private static Path state;

    private static String comparison = "";

    @BeforeAll
    static void compare() throws Exception {
        RecordedState.addBusyRuns(state);
        Typed.muster(
                state,
                Map.of(),
                "compare",
                "postgres",
                "etcd",
                "--out",
                state.resolve("notes").toString());
        comparison = Files.readString(state.resolve("notes/comparison.md"));
    }

    @ParameterizedTest
    @CsvSource({
        "postgres-zombie-primary, until promotion + 2.53 s",
        "postgres-disk-full, until recovery + 3.42 s",
        "etcd-quorum-loss, until recovery + 2.75 s",
        "postgres-sync-standby-lost, until recovery + 1.90 s"
    })
    void storesTime_countsFromTheStepThatItWaitedFor(String drill, String outage) {
        assertThat(figures(drill).division()).contains(outage);
        assertThat(figures(drill).findings().exit()).isZero();
        assertThat(comparison).contains(outage);
    }

    @Test
    void stopOfTheLoser_isMustersTime() {
        assertThat(figures("postgres-split-brain")
                        .outageOf(OutageAccount.Cause::ofMuster)
                        .map(Figure::text))
                .contains("309 ms");
        assertThat(comparison).contains("kept accepting writes").doesNotContain("328 ms");
    }

    @Test
    void writesOfAZombie_showTwoLeaders() {
        assertThat(comparison).contains("yes: the former one acknowledged 32 writes");
    }

    @Test
    void record_needsOneRunForADifferenceInKind_andGivesNoReasonOfItsOwn() throws IOException {
        DrillDecision decision = new DrillDecision(
                "Which?",
                List.of(
                        new DecisionOption("a", List.of("postgres-split-brain"), 0, "", "", "Fast.", "Loses.", true),
                        new DecisionOption(
                                "b", List.of("postgres-sync-standby-lost"), 0, "", "", "Keeps.", "Waits.", false)),
                "",
                List.of(new DrillDecision.Failure(
                        "No standby", List.of("postgres-split-brain", "postgres-sync-standby-lost"))),
                List.of());
        DecisionBasis basis = DecisionBasis.of(ReportFile.all(new StateFolder(state)).stream()
                .filter(run ->
                        decision.failureOf(run.findings().facts().drill()).isPresent())
                .map(run -> new DecisionBasis.DecidingRun(run, decision))
                .toList());

        assertThat(new AdrFolder(state.resolve("adr"), state).write(basis, DecisionTerms.NONE.choosing("a"), null))
                .content()
                .contains(
                        "with a, writes go on without an operator; with b, writes stop until the failure is repaired",
                        "until recovery + 1.90 s",
                        "[933]")
                .doesNotContain("Too close", "reason", "because");
    }

    private static RunFigures figures(String drill) {
        return new RunFigures(ReportFile.read(new StateFolder(state).find(drill)));
    }
}
