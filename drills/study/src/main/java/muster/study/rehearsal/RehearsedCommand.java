package muster.study.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.engine.cluster.Shell;
import muster.pages.runbook.PageCommand;

/**
 * A command of a page that ran.
 *
 * @param took how long it ran
 */
public record RehearsedCommand(PageCommand command, Shell.Result result, Duration took) {

    /** Runs a command, on the servers that have the page's roles. */
    public static RehearsedCommand run(PageCommand command, PageShell shell) throws InterruptedException {
        long began = System.nanoTime();
        Shell.Result result = shell.run(command);
        return new RehearsedCommand(command, result, Duration.ofNanos(System.nanoTime() - began));
    }

    /** Runs several commands at the same time, because the outputs belong to one moment. Returns them in the same order. */
    public static List<RehearsedCommand> runAll(List<PageCommand> commands, PageShell shell)
            throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<RehearsedCommand>> all = new ArrayList<>();
            for (PageCommand command : commands) {
                all.add(threads.submit(() -> run(command, shell)));
            }
            List<RehearsedCommand> done = new ArrayList<>();
            for (Future<RehearsedCommand> each : all) {
                done.add(each.get());
            }
            return done;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    /** Returns its output, its exit code and the time that it took. */
    public String describe() {
        return "%s%s(exit code %d after %.1f s)"
                .formatted(result.out(), result.err(), result.exit(), took.toMillis() / 1_000.0);
    }
}
