package muster.cli.exam;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import muster.cli.run.AttendedRun;
import muster.cli.screen.ExamScreen;
import muster.engine.drill.Drill;
import muster.engine.evidence.TypedCommand;

/** The servers on which a candidate does the tasks of an exam. */
public interface ExamCluster {

    /**
     * Observes both stores while somebody works on them. Throws what the attendant throws.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    AttendedRun.Result observe(Drill drill, AttendedRun.Activity activity) throws InterruptedException;

    /** Returns the tasks, the servers, and how the candidate reaches them. */
    String tasks(ExamScreen screen);

    /**
     * Performs the tasks.
     *
     * @param typing receives each command before it runs
     * @throws InterruptedException if this thread is interrupted
     */
    void solve(Consumer<TypedCommand> typing) throws InterruptedException;

    /** Returns the commands that were typed since then, as far as they are recorded. */
    List<TypedCommand> typedSince(Instant start);
}
