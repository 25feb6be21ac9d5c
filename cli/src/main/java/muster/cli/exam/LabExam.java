package muster.cli.exam;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import muster.cli.context.CliContext;
import muster.cli.run.AttendedRun;
import muster.cli.screen.ExamScreen;
import muster.engine.drill.Drill;
import muster.engine.evidence.TypedCommand;
import muster.lab.Lab;
import muster.study.site.LabExercise;
import muster.study.site.ReferenceSolution;

/** An exam in the lab. Its shells record what the candidate types. */
public record LabExam(CliContext context, Lab lab) implements ExamCluster {

    @Override
    public AttendedRun.Result observe(Drill drill, AttendedRun.Activity activity) throws InterruptedException {
        try (var _ = LabExercise.begin(context.state())) {
            return new AttendedRun(context).run(drill, activity);
        }
    }

    @Override
    public String tasks(ExamScreen screen) {
        return screen.labTasks();
    }

    @Override
    public void solve(Consumer<TypedCommand> typing) throws InterruptedException {
        new ReferenceSolution(lab, typing).perform();
    }

    @Override
    public List<TypedCommand> typedSince(Instant start) {
        return lab.typedSince(start);
    }
}
