package muster.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.report.SampleEvidence;
import muster.pages.Pages;
import muster.study.exam.Drawings;
import muster.study.exam.Essays;
import muster.study.exam.ExamPages;
import muster.study.exam.ExamRecord;
import muster.study.exam.ExamTask;
import muster.study.exam.Exercise;
import muster.study.exam.ExerciseResult;
import muster.study.exam.Grade;
import muster.study.progress.StudyProgress.Item;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudyProgressTest {

    private static final String LOG = """
            ---
            week: 2026-W51
            ---

            <!-- muster: begin. -->
            ## What I broke
            <!-- muster: end -->

            ## What I learned
            """;

    private static final String RECORD = """
            ---
            status: proposed
            ---

            <!-- muster: begin. -->
            # Use 3 members
            <!-- muster: end -->
            """;

    @TempDir
    private Path folder;

    private StateFolder state;

    @BeforeEach
    void recordRun() throws IOException {
        state = new StateFolder(folder.resolve("state"));
        Files.createDirectories(state.runs().resolve("etcd-leader-kill"));
        Pages.write(SampleEvidence.report(), state.begin("etcd-leader-kill/2026-11-21T02-03-04Z"));
    }

    private StudyProgress progress(List<String> ticked) throws IOException {
        return StudyProgress.of(
                StudyEvidence.read(state, List.of(folder.resolve("notes")), _ -> {}), ticked, Suggestion.of("notes"));
    }

    private static Item item(StudyProgress progress, StudyItem item) {
        return progress.items().stream()
                .filter(each -> each.id().equals(item.id()))
                .findFirst()
                .orElseThrow();
    }

    private void note(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve("notes/sub"));
        Files.writeString(folder.resolve("notes/sub").resolve(name), text);
    }

    @Test
    void plan_hasTenChecksAndSevenOtherItems() throws IOException {
        assertThat(progress(List.of()).total()).isEqualTo(10 + 7);
        assertThat(progress(List.of()).items())
                .filteredOn(item -> item.part() == StudyItem.Part.CHECK)
                .hasSize(10);
        assertThat(item(progress(List.of()), StudyItem.LOG).needed()).isEqualTo(8);
    }

    @Test
    void recordedRun_completesItsItemOnly() throws IOException {
        StudyProgress progress = progress(List.of());

        assertThat(progress.items()).filteredOn(Item::done).hasSize(1);
        assertThat(progress.done()).isZero();
        assertThat(item(progress, StudyItem.KILL_MEMBER).evidence()).containsExactly("etcd-leader-kill, 2026-11-21");
        assertThat(item(progress, StudyItem.LOSE_QUORUM).done()).isFalse();
    }

    @Test
    void undecidedRun_completesNothing() throws IOException {
        Path report = state.runs().resolve("etcd-leader-kill/2026-11-21T02-03-04Z/report.json");
        Files.writeString(report, Files.readString(report).replace("\"exit\" : 0", "\"exit\" : 2"));

        assertThat(progress(List.of()).items()).noneMatch(Item::done);
    }

    @Test
    void logCounts_onceAPersonHasWrittenInIt() throws IOException {
        note("2026-W51.md", LOG);
        assertThat(item(progress(List.of()), StudyItem.LOG).evidence()).isEmpty();

        note("2026-W51.md", LOG + "\nQuorum is a majority.\n".repeat(5));
        assertThat(item(progress(List.of()), StudyItem.LOG).evidence()).containsExactly("2026-W51.md");
        assertThat(item(progress(List.of()), StudyItem.LOG).done()).isFalse();
    }

    @Test
    void decisionRecordCounts_onceItIsAccepted() throws IOException {
        note("0001-use-3-members.md", RECORD);
        assertThat(item(progress(List.of()), StudyItem.DECISION).done()).isFalse();

        note("0001-use-3-members.md", RECORD.replace("proposed", "accepted") + "## Why we decide so\n");
        assertThat(item(progress(List.of()), StudyItem.DECISION).done()).isFalse();

        note("0001-use-3-members.md", RECORD.replace("proposed", "accepted") + "One may fail. ".repeat(10));
        assertThat(item(progress(List.of()), StudyItem.DECISION).done()).isTrue();
    }

    @Test
    void runbooks_mustBeTheTwoOfThePlan() throws IOException {
        note("b.md", "<!-- runbook: drill=postgres-failover site=hosts source=0123456789ab -->\n# B\n");
        note("c.md", "<!-- runbook: drill=postgres-disk-full site=hosts source=0123456789ab -->\n# C\n");
        Item one = item(progress(List.of()), StudyItem.RUNBOOKS);
        assertThat(one.evidence()).containsExactly("b.md");
        assertThat(one.command()).isEqualTo("muster runbook etcd-leader-kill --out notes");

        note("a.md", "<!-- runbook: drill=etcd-leader-kill site=k3s source=0123456789ab -->\n# A\n");
        assertThat(item(progress(List.of()), StudyItem.RUNBOOKS).done()).isTrue();
    }

    @Test
    void comparisonCounts_onceItHasAConclusion() throws IOException {
        note("comparison.md", "# Both\n<!-- notes: conclusion -->\n<!-- end of notes -->\n");
        assertThat(item(progress(List.of()), StudyItem.COMPARISON).done()).isFalse();

        note("comparison.md", "# Both\r\n<!-- notes: conclusion -->\r\nok\r\n<!-- end of notes -->\r\nMuster's text");
        assertThat(item(progress(List.of()), StudyItem.COMPARISON).done()).isFalse();
        assertThat(item(progress(List.of()), StudyItem.COMPARISON).pages())
                .containsExactly(new StudyPages.Written("comparison.md", 1));

        note("comparison.md", "<!-- notes: conclusion -->\n%s<!-- end of notes -->\n".formatted("Raft.\n".repeat(100)));
        assertThat(item(progress(List.of()), StudyItem.COMPARISON).done()).isTrue();
    }

    @Test
    void notesOnPatterns_countByTheirNameIfTheyHaveText() throws IOException {
        note("CAP and PACELC.md", "Latency, else.\n".repeat(10));
        note("replication.md", "---\ntags: [todo]\n---\n# Replication\n");

        Item patterns = item(progress(List.of()), StudyItem.PATTERNS);

        assertThat(patterns.evidence()).containsExactly("cap-and-pacelc");
        assertThat(patterns.missing()).contains("replication").doesNotContain("cap-and-pacelc");
    }

    @Test
    void exitTest_needsItsThreePartsDoneByThePerson() throws IOException {
        RunFolder run = state.begin("exam/1");
        Files.writeString(run.command(), "muster exam --unattended\n");
        ExamPages.write(
                new ExamRecord(
                        ExamRecord.SCHEMA,
                        Instant.EPOCH,
                        0,
                        List.of(new Grade(ExamTask.RECOVER, true, "Back.", "exam/1")),
                        null,
                        null,
                        null),
                SampleEvidence.report(),
                state.exams());
        assertThat(item(progress(List.of()), StudyItem.EXIT_TEST).command()).isEqualTo("muster exam");

        Files.writeString(run.command(), "muster exam\n");
        answer(Essays.BILLING, 20L);
        assertThat(item(progress(List.of()), StudyItem.EXIT_TEST).command()).isEqualTo("muster exam articulate");

        answer(Essays.BILLING, 1_500L);
        answer(Drawings.EXIT_TEST.getFirst(), null);
        assertThat(item(progress(List.of()), StudyItem.EXIT_TEST).command()).isEqualTo("muster exam whiteboard");

        for (Exercise drawing : Drawings.EXIT_TEST) {
            answer(drawing, null);
        }
        assertThat(item(progress(List.of()), StudyItem.EXIT_TEST).done()).isTrue();
        assertThat(item(progress(List.of()), StudyItem.EXACTLY_ONCE).done()).isFalse();
    }

    private void answer(Exercise exercise, @Nullable Long words) throws IOException {
        ExerciseResult.of(exercise, Instant.EPOCH, Duration.ofMinutes(4), words, exercise.checklist())
                .write(state.exams());
    }

    @Test
    void storedTicks_allStayVisible() throws IOException {
        List<String> stored = List.of(
                "kill-member",
                "lose-quorum",
                "replace-member",
                "partition",
                "fill-disk",
                "maintenance",
                "failover",
                "split-brain",
                "durability",
                "rebuild-standby",
                "runbooks",
                "decision",
                "log",
                "of-a-later-version");

        assertThat(progress(stored).items())
                .filteredOn(Item::byHand)
                .extracting(Item::id)
                .containsExactlyInAnyOrderElementsOf(stored);
    }

    @Test
    void tickByHand_isStoredAndTakenBack() throws IOException {
        Path file = folder.resolve("progress.json");
        ManualTicks.read(file).with(StudyItem.FILL_DISK, true).write(file);
        assertThat(item(progress(ManualTicks.read(file).items()), StudyItem.FILL_DISK)
                        .done())
                .isTrue();

        ManualTicks.read(file).with(StudyItem.FILL_DISK, false).write(file);
        assertThat(ManualTicks.read(file).items()).isEmpty();
    }
}
