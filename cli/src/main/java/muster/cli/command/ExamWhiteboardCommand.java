package muster.cli.command;

import muster.cli.exam.ExerciseClock;
import muster.cli.screen.ExerciseScreen;
import muster.engine.error.Exit;
import muster.study.exam.Exercise;
import picocli.CommandLine.Command;

/** {@code muster exam whiteboard}. */
@Command(
        name = "whiteboard",
        description = "Draw three answers on paper: 10, 5 and 5 minutes.",
        footer = {"", "After each drawing, you check it yourself.", "", "  muster exam whiteboard"})
public final class ExamWhiteboardCommand extends MusterCommand {

    @Override
    public Integer call() {
        ExerciseClock clock = new ExerciseClock(context(), "muster exam whiteboard");
        ExerciseScreen screen = new ExerciseScreen(terminal().errStyle());
        int ticked = 0;
        int questions = 0;
        for (Exercise drawing : Exercise.drawings()) {
            terminal().err().print(screen.task(drawing));
            clock.run(drawing, () -> "");
            ticked += clock.check(drawing).size();
            questions += drawing.checklist().size();
        }
        stdout().println("%d of %d points of the checklists".formatted(ticked, questions));
        return Exit.OK;
    }
}
