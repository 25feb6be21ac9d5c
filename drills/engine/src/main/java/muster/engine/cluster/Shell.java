package muster.engine.cluster;

import java.time.Duration;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;

/** Runs POSIX shell commands on one node, as root. Thread-safe. */
public interface Shell {

    /**
     * The result of a command.
     *
     * @param exit the exit status
     * @param out the complete standard output
     * @param err the complete standard error
     */
    record Result(int exit, String out, String err) {

        /** True if the exit status is 0. */
        public boolean ok() {
            return exit == 0;
        }

        /** Returns standard output on one line, or standard error if that is empty. */
        public String describe() {
            return onOneLine(out.isBlank() ? err : out);
        }

        /** Returns the reason of a failure on one line: standard error, or standard output if that is empty. */
        public String errorText() {
            return onOneLine(err.isBlank() ? out : err);
        }

        private static String onOneLine(String text) {
            return ForeignText.line(text);
        }
    }

    /**
     * Runs a command and waits for its end. Background processes that the command started outlive this call and this process.
     *
     * @param deadline the timeout, after which the command is killed
     * @throws muster.engine.error.ClusterException if the node cannot be reached, or the timeout expires
     * @throws InterruptedException if this thread is interrupted; the command is killed
     */
    Result run(ShellCommand command, Duration deadline) throws InterruptedException;
}
