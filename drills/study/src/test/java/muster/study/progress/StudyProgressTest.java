package muster.study.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import muster.engine.history.StateFolder;
import muster.engine.report.SampleEvidence;
import muster.pages.Pages;
import muster.study.history.HistoryFiles;
import muster.study.progress.StudyProgress.Item;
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
                HistoryFiles.read(state, Instant.EPOCH),
                StudyPages.in(List.of(folder.resolve("notes")), _ -> {}),
                ticked);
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
    void plan_hasTenDrillsAndThreeKindsOfPages() throws IOException {
        assertThat(progress(List.of()).items()).hasSize(10 + 3);
        assertThat(item(progress(List.of()), StudyItem.LOG).needed()).isEqualTo(8);
    }

    @Test
    void recordedRun_completesItsItemOnly() throws IOException {
        StudyProgress progress = progress(List.of());

        assertThat(progress.done()).isEqualTo(1);
        assertThat(item(progress, StudyItem.KILL_MEMBER).evidence()).containsExactly("etcd-leader-kill, 2026-11-21");
        assertThat(item(progress, StudyItem.LOSE_QUORUM).done()).isFalse();
    }

    @Test
    void undecidedRun_completesNothing() throws IOException {
        Path report = state.runs().resolve("etcd-leader-kill/2026-11-21T02-03-04Z/report.json");
        Files.writeString(report, Files.readString(report).replace("\"exit\" : 0", "\"exit\" : 2"));

        assertThat(progress(List.of()).done()).isZero();
    }

    @Test
    void logCounts_onceAPersonHasWrittenInIt() throws IOException {
        note("2026-W51.md", LOG);
        assertThat(item(progress(List.of()), StudyItem.LOG).evidence()).isEmpty();

        note("2026-W51.md", LOG + "\nQuorum is a majority.\n");
        assertThat(item(progress(List.of()), StudyItem.LOG).evidence()).containsExactly("2026-W51.md");
        assertThat(item(progress(List.of()), StudyItem.LOG).done()).isFalse();
    }

    @Test
    void decisionRecordCounts_onceItIsAccepted() throws IOException {
        note("0001-use-3-members.md", RECORD);
        assertThat(item(progress(List.of()), StudyItem.DECISION).done()).isFalse();

        note("0001-use-3-members.md", RECORD.replace("proposed", "accepted"));
        assertThat(item(progress(List.of()), StudyItem.DECISION).done()).isTrue();
    }

    @Test
    void runbookPages_areCounted() throws IOException {
        note("a.md", "<!-- runbook: drill=etcd-leader-kill site=k3s source=0123456789ab -->\n# A\n");
        note("b.md", "<!-- runbook: drill=postgres-failover site=hosts source=0123456789ab -->\n# B\n");
        note("c.md", "# No runbook\n");
        assertThat(item(progress(List.of()), StudyItem.RUNBOOKS).evidence()).containsExactly("a.md", "b.md");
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
