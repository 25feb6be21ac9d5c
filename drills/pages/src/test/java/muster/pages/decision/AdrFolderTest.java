package muster.pages.decision;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.engine.report.JudgedRun;
import muster.pages.decision.DecisionBasis.DecidingRun;
import muster.pages.error.PageError;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdrFolderTest {

    private static final String STOCK = "../runs/etcd-leader-kill/2026-12-01T05-09-36Z/report.html";
    private static final String K3S = "../runs/etcd-leader-kill/2026-12-02T15-21-23Z/report.html";

    @TempDir
    private Path state;

    private AdrFolder folder;

    @BeforeEach
    void createFolder() {
        folder = new AdrFolder(state.resolve("adr"), state.resolve("runs"));
    }

    private static DecisionBasis both() throws IOException {
        return TimerRuns.basis(TimerRuns.slow("2026-12-02"), TimerRuns.on("2026-12-01"));
    }

    @Test
    void record_showsTheOptionsSideBySideWithLinksToTheirRuns() throws IOException {
        Path file = folder.write(both(), TimerRuns.FIRST, null);

        assertThat(file).hasFileName("0001-use-a-timeout-of-1-s-for-lab.md");
        assertThat(Files.readString(file))
                .startsWith("---\nstatus: proposed\ndate: 2026-12-02\n---\n")
                .contains(
                        "# Use a timeout of 1 s for lab\n",
                        "Which election timeout for lab?",
                        "- **Guarantee:** Elects soon.\n- **Drawback:** Elects often.\n- **Evidence.** The etcd leader dies:",
                        "| a timeout of 1 s | [1.24 s ± 0.064 s][1] |\n| a timeout of 5 s | [6.02 s ± 0.046 s][2] |",
                        "Too few runs to compare, with only 1 run of an option: 3 runs of each would tell",
                        "- Bad: Elects often.",
                        "[1]: " + STOCK + "\n[2]: " + K3S + "\n",
                        "missing writes at most 0; write outage at most 4.10 s");
        assertThat(state.resolve("adr/README.md"))
                .content()
                .contains("| [0001](0001-use-a-timeout-of-1-s-for-lab.md) | Use a timeout of 1 s for lab | proposed |");
    }

    @Test
    void recordWithoutAChoice_decidesNothing() throws IOException {
        Path file = folder.write(both(), DecisionTerms.NONE, null);

        assertThat(file).hasFileName("0001-which-election-timeout-for-lab.md");
        assertThat(file).content().contains("Not decided.").doesNotContain("Chosen option", "Confirmation");
        assertThat(folder.records().getFirst().isOpen()).isTrue();
    }

    @Test
    void titleChoiceAndFurtherOptions_stayWhenTheyAreNotGivenAgain() throws IOException {
        String title = "Why 100% --> <b>Raft</b> für uns?";
        Path file = folder.write(both(), new DecisionTerms("", "", title, "no etcd", List.of("no etcd")), null);
        String first = Files.readString(file);

        folder.write(both(), DecisionTerms.NONE, null);

        assertThat(file).hasContent(first);
        assertThat(first)
                .contains("### no etcd\n\n- **Not measured.**\n", "Chosen option: **no etcd**.")
                .doesNotContain("<b>");
        assertThat(DecisionTerms.in(first).orElseThrow().title()).isEqualTo(title);
    }

    @Test
    void differentFailures_haveTheirOwnColumnsAndAreNotCompared() throws IOException {
        DrillDecision decision = new DrillDecision(
                "Which?",
                List.of(
                        new DecisionOption("a", List.of("etcd-leader-kill"), 0, "", ""),
                        new DecisionOption("b", List.of("other"), 0, "", "")),
                "",
                List.of(new DrillDecision.Failure("A disk fills", List.of("other"))),
                List.of());
        JudgedRun other = TimerRuns.on("2026-12-02", "\"drill\" : \"etcd-leader-kill\"", "\"drill\" : \"other\"");
        DecisionBasis basis = DecisionBasis.of(
                List.of(new DecidingRun(TimerRuns.on("2026-12-01"), decision), new DecidingRun(other, decision)));

        assertThat(folder.write(basis, DecisionTerms.NONE, null))
                .content()
                .contains(
                        "| Option | A disk fills | The etcd leader dies |",
                        "| a | not measured | [0][1] |\n| b | [0][2] | not measured |",
                        "- Each failure. Not compared")
                .doesNotContain("Clearly", "Too close");
    }

    @Test
    void proposedRecord_isRewrittenAndKeepsTheTextOfAPerson() throws IOException {
        Path file = folder.write(both(), TimerRuns.FIRST, null);
        Files.writeString(file, Files.readString(file) + "\nBecause we can wait $1 s.\n");

        assertThat(folder.write(both(), DecisionTerms.NONE.choosing("a timeout of 5 s"), null))
                .isEqualTo(file);

        assertThat(Files.readString(file))
                .contains("# Use a timeout of 5 s for lab", "## Why we decide so\n\nBecause we can wait $1 s.\n")
                .doesNotContain("# Use a timeout of 1 s");
    }

    @Test
    void acceptedRecord_isOnlyReplacedByNumber() throws IOException {
        Path file = folder.write(both(), TimerRuns.FIRST, null);
        Files.writeString(file, Files.readString(file).replace("status: proposed", "status: accepted"));
        DecisionBasis more =
                TimerRuns.basis(TimerRuns.slow("2026-12-02"), TimerRuns.on("2026-12-01"), TimerRuns.on("2026-12-03"));

        refused(() -> folder.write(more, TimerRuns.FIRST, null), error(PageError.ALREADY_DECIDED));
        refused(
                () -> folder.write(more, TimerRuns.FIRST, 7),
                error(PageError.UNKNOWN_RECORD).with("number", "0007"));

        Path next = folder.write(more, TimerRuns.FIRST, 1);
        assertThat(next).hasFileName("0002-use-a-timeout-of-1-s-for-lab.md");
        assertThat(next).content().contains("supersedes: 0001\n");
        assertThat(file).content().startsWith("---\nstatus: superseded by 0002\n");
    }

    @Test
    void runsOfOneOption_suggestARecordedRunOfAnotherBeforeANewOne() throws IOException {
        DecidingRun named = TimerRuns.deciding(TimerRuns.on("2026-12-01"));
        DecidingRun same = TimerRuns.deciding(TimerRuns.on("2026-12-03"));
        DecidingRun other = TimerRuns.deciding(TimerRuns.slow("2026-12-02"));

        assertThatThrownBy(() -> DecisionBasis.of(List.of(named), () -> List.of(same, named)))
                .satisfies(error(PageError.ONE_OPTION_MEASURED).with("measured", "a timeout of 1 s"))
                .isInstanceOfSatisfying(
                        UserException.class,
                        e -> assertThat(e.remedy()).isEqualTo("muster run etcd-leader-kill --timers k3s"));
        assertThatThrownBy(() -> DecisionBasis.of(List.of(named), () -> List.of(same, other, named)))
                .isInstanceOfSatisfying(
                        UserException.class,
                        e -> assertThat(e.remedy())
                                .isEqualTo("muster adr %s %s"
                                        .formatted(
                                                named.judged().run(),
                                                other.judged().run())));
    }

    @Test
    void runsThatSupportNoDecision_areRefused() throws IOException {
        JudgedRun run = TimerRuns.on("2026-12-01");
        JudgedRun failed = TimerRuns.on("2026-12-02", "\"exit\" : 0", "\"exit\" : 3");
        JudgedRun other = TimerRuns.on("2026-12-02", "\"drill\" : \"etcd-leader-kill\"", "\"drill\" : \"other\"");

        refused(() -> TimerRuns.basis(run, failed), error(PageError.RUN_UNDECIDED));
        refused(
                () -> DecisionBasis.of(List.of(
                        TimerRuns.deciding(run),
                        new DecidingRun(other, DrillDecision.acceptance("Other").measuredBy("other")))),
                error(PageError.RUNS_OF_DIFFERENT_DECISIONS).with("drills", "etcd-leader-kill, other"));
        refused(
                () -> folder.write(both(), DecisionTerms.NONE.choosing("a timeout of 9 s"), null),
                error(PageError.UNKNOWN_OPTION));
    }

    private static void refused(ThrowingCallable call, ExpectedError expected) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.usage()).isTrue())
                .satisfies(expected);
    }
}
