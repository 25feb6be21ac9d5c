package muster.lab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;

/**
 * Runs a program to completion in its own session. Ctrl-C in the terminal does not reach it, and it can be killed
 * together with its child processes.
 */
public final class LabProcess {

    /**
     * The exit codes of a program that a signal from the terminal has killed: 128 plus SIGHUP, SIGINT or SIGQUIT.
     * This can only happen before it has its own session, and therefore before the actual program has started. It
     * can then safely be started again.
     */
    private static final Set<Integer> KILLED_BY_TERMINAL = Set.of(129, 130, 131);

    private static final int ATTEMPTS = 5;
    private static final int KILLS = 50;
    private static final Duration KILL_PAUSE = Duration.ofMillis(10);

    private LabProcess() {}

    /**
     * The result of a program.
     *
     * @param shell the exit code and the output
     * @param inTime false if the program was killed at the deadline
     */
    public record Result(Shell.Result shell, boolean inTime) {
        /** Returns whether the program ended before the deadline with exit code 0. */
        public boolean ok() {
            return inTime && shell.ok();
        }

        /** Returns its output in one line. */
        public String describe() {
            return shell.describe();
        }
    }

    /**
     * Returns a process builder with the search path of the lab's scripts, and without the caller's environment
     * variables for etcd and PostgreSQL.
     */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD") || name.startsWith("PG"));
        builder.environment().put("PATH", Program.searchPath());
        return builder;
    }

    /**
     * Runs a program.
     *
     * @param deadline the time after which the program is killed, with all processes that are still in its process
     *     group
     * @throws InterruptedException if this thread is interrupted; the program is killed
     */
    public static Result run(List<String> command, Duration deadline) throws InterruptedException {
        List<String> session = new ArrayList<>(List.of("setsid"));
        session.addAll(command);
        try (CommandOutput output = CommandOutput.open()) {
            return runRequired(session, deadline, output);
        } catch (IOException e) {
            throw new UncheckedIOException("%s cannot be run".formatted(command.getFirst()), e);
        }
    }

    private static Result runRequired(List<String> session, Duration deadline, CommandOutput output)
            throws IOException, InterruptedException {
        int attempts = 1;
        while (true) {
            Result result = run(session, deadline, output);
            if (!KILLED_BY_TERMINAL.contains(result.shell().exit()) || attempts == ATTEMPTS) {
                return result;
            }
            attempts++;
        }
    }

    private static Result run(List<String> session, Duration deadline, CommandOutput output)
            throws IOException, InterruptedException {
        Process process = start(output.redirect(builder(session)).redirectInput(new File("/dev/null")));
        boolean ended = false;
        try {
            ended = process.waitFor(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            if (!ended) {
                killGroup(process);
            }
        }
        int exit = process.waitFor();
        return new Result(new Shell.Result(exit, output.out(process), output.err(process)), ended);
    }

    /**
     * Starts a process, and retries if that fails. Java starts programs through a helper in its own process group,
     * which Ctrl-C kills too.
     */
    private static Process start(ProcessBuilder builder) throws IOException {
        int attempts = 1;
        while (true) {
            try {
                return builder.start();
            } catch (IOException e) {
                if (attempts == ATTEMPTS) {
                    throw e;
                }
                attempts++;
            }
        }
    }

    /** Kills a process group. Java can kill only single processes, so that this uses the shell. */
    private static void killGroup(Process leader) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            int attempts = 0;
            // The process may not have created its session yet.
            while (killGroupOf(leader) != 0 && leader.isAlive() && attempts < KILLS) {
                Thread.sleep(KILL_PAUSE);
                attempts++;
            }
            if (attempts == KILLS) {
                throw new ClusterException(LabError.PROCESS_NOT_ENDED.with(leader.pid()));
            }
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static int killGroupOf(Process leader) throws IOException, InterruptedException {
        return start(new ProcessBuilder("sh", "-c", "kill -s KILL -- -" + leader.pid())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD))
                .waitFor();
    }
}
