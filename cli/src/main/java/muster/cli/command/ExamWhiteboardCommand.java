package muster.cli.command;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.cli.exam.ExerciseChoice;
import muster.cli.exam.ExerciseClock;
import muster.cli.screen.ExerciseScreen;
import muster.engine.error.Exit;
import muster.study.exam.Drawings;
import muster.study.exam.Exercise;
import muster.study.exam.ExerciseResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster exam whiteboard}. */
@Command(
        name = "whiteboard",
        description = "Explain Raft, CRDTs, and CAP against PACELC: 10, 5 and 5 minutes.",
        footer = {
            "",
            "The third part of the exit test. Draw, and speak as to an interviewer. After",
            "each task you answer its checklist; 80% of the points pass.",
            "",
            "  muster exam whiteboard",
            "  muster exam whiteboard --task cap-in-depth",
            "  muster exam whiteboard --list"
        })
public final class ExamWhiteboardCommand extends MusterCommand {

    @Option(
            names = "--task",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = ExerciseChoice.DrawingNames.class,
            description = "Task to do instead of the three of the exit test; repeatable.")
    private List<String> tasks = List.of();

    @Option(names = "--list", description = "List the tasks.")
    private boolean list;

    @Override
    public Integer call() throws IOException {
        ExerciseScreen screen = new ExerciseScreen(terminal().outStyle());
        if (list) {
            stdout().print(screen.list(Drawings.ALL, Drawings.EXIT_TEST));
            return Exit.OK;
        }
        List<Exercise> drawings = tasks.isEmpty()
                ? Drawings.EXIT_TEST
                : tasks.stream()
                        .map(task -> ExerciseChoice.find(context(), Drawings.ALL, task))
                        .toList();
        ExerciseClock clock = new ExerciseClock(context(), "muster exam whiteboard");
        List<ExerciseResult> results = new ArrayList<>();
        for (Exercise drawing : drawings) {
            terminal().err().print(new ExerciseScreen(terminal().errStyle()).task(drawing));
            Duration taken = clock.run(drawing, () -> "");
            ExerciseResult result = clock.judge(drawing, taken, null);
            stdout().print(screen.result(result));
            results.add(result);
        }
        int points = results.stream().mapToInt(ExerciseResult::points).sum();
        int missed = results.stream().mapToInt(result -> result.missed().size()).sum();
        List<String> again = results.stream()
                .filter(result -> !result.passed())
                .map(ExerciseResult::exercise)
                .toList();
        stdout().println("%n%d of %d points of the checklists".formatted(points, points + missed));
        notice(
                again.isEmpty()
                        ? "Next: muster progress"
                        : "Next: muster exam whiteboard --task " + String.join(",", again));
        return Exit.OK;
    }
}
