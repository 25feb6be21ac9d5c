package muster.cli.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.run.LiveRun;
import muster.cli.screen.ExamScreen;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Style;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.ServerLog;
import muster.engine.evidence.StateFolder;
import muster.engine.member.LeadershipView;
import muster.study.exam.ExamTask;
import muster.study.exam.Grade;
import muster.study.exam.LastStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 5, unit = TimeUnit.MINUTES) // A dialog that misses its hand-in waits for ever.
class CandidateDialogTest {

    @TempDir
    private Path folder;

    /** Three members of etcd, of which m3 may be down. Nothing happens in this run. */
    private static final class FakeRun implements LiveRun {

        private final Evidence etcd;
        private volatile boolean over;

        FakeRun(boolean complete) {
            EvidenceBuilder builder = EvidenceBuilder.members(3);
            for (String member : complete ? List.of("m1", "m2", "m3") : List.of("m1", "m2")) {
                builder.says(member, "m1", 2, 0, 500, 100);
            }
            if (!complete) {
                builder.dead("m3", 0, 500, 100);
            }
            etcd = builder.build();
        }

        @Override
        public Map<String, LeadershipView> views() {
            return Map.of("etcd", LastStatus.atEnd(etcd));
        }

        @Override
        public Evidence evidence() {
            Evidence none = EvidenceBuilder.members(2).build();
            return new Evidence(
                    none.facts(), none.journal(), List.of(), List.of(), List.of(), List.of(), List.of(etcd), List.of());
        }

        @Override
        public List<ServerLog> logs(List<String> members) {
            return List.of();
        }

        @Override
        public boolean over() {
            return over;
        }
    }

    private String dialog(boolean complete, boolean strict, String typed) throws InterruptedException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(stream, stream, new Style(false), new Style(false), true, false);
        CliContext context = new CliContext(new StateFolder(folder), folder, terminal, Map.of(), List.of());
        FakeRun run = new FakeRun(complete);
        InputStream keyboard = System.in;
        try (LiveLine line = context.liveLine()) {
            System.setIn(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)));
            CandidateDialog dialog =
                    new CandidateDialog(context, ExamScreen::labTasks, List::of, Duration.ofHours(1), strict);
            dialog.follow(run);
            dialog.attend(Instant.now(), line);
        } finally {
            System.setIn(keyboard);
            run.over = true;
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void questionMark_saysWhyATaskIsNotMet() throws Exception {
        assertThat(dialog(true, false, "?\n\n"))
                .containsSubsequence("Every member ran the whole time.", "kill -9", "Handed in after")
                .doesNotContain("Not handed in")
                .satisfies(text -> assertThat(text.lines()).allMatch(line -> line.length() <= 80));
    }

    @Test
    void strictExam_saysNothingAboutTheTasks() throws Exception {
        assertThat(dialog(true, true, "?\n\n"))
                .contains("--strict", "Handed in after")
                .doesNotContain("Every member ran");
    }

    @Test
    void handIn_withAMemberDown_needsASecondEnter() throws Exception {
        assertThat(dialog(false, true, "\n\n"))
                .containsOnlyOnce("Not handed in yet")
                .containsSubsequence("m3", "Handed in after");
    }

    @Test
    void watcher_announcesEachChangeOnce() throws Exception {
        Deque<Boolean> passed = new ArrayDeque<>(List.of(false, true, true, false));
        List<String> printed = new ArrayList<>();
        TaskWatcher watcher = new TaskWatcher(
                new FakeRun(true),
                () -> {
                    if (passed.isEmpty()) {
                        throw new IOException("no space");
                    }
                    return List.of(new Grade(ExamTask.KILL_MEMBER, passed.pop(), "Seen.", "exam/1"));
                },
                new ExamScreen(new Style(false)),
                printed::add);

        for (int grading = 0; grading < 6; grading++) {
            watcher.announce();
        }

        assertThat(printed)
                .satisfiesExactly(
                        met -> assertThat(met).contains("Task 1 is met"),
                        lost -> assertThat(lost).contains("Task 1 is no longer met"),
                        failure -> assertThat(failure).contains("no space"));
    }
}
