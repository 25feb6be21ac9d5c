package muster.engine.cluster;

import java.time.Duration;
import java.util.Optional;
import muster.engine.command.ShellCommand;

/**
 * An action that runs several steps on several nodes. It completes, or it changes nothing, or it fails half way and reports the command
 * that continues it.
 */
public interface Procedure {

    /** Returns every command with its node, one per line, for a preview. */
    String script();

    /**
     * Runs all steps. After the point of no return, where only the last step leaves a healthy cluster, an interrupt no longer stops it.
     *
     * @param session runs commands on the nodes
     * @param listener receives the progress
     * @return a description of what was done
     * @throws muster.engine.error.ClusterException if a step was refused or failed
     * @throws muster.engine.error.UserException if the procedure cannot start now; nothing was changed
     * @throws InterruptedException if this thread was interrupted before the point of no return; nothing remains changed
     */
    String perform(Guards session, ProgressListener listener) throws InterruptedException;

    /** Returns the command to type that continues the procedure after it failed half way; empty if there is nothing to continue. */
    Optional<String> left();

    /**
     * The guards of the nodes. Each runs a command only for the holder of the site's lock, and runs nothing else on its node at the same
     * time.
     */
    @FunctionalInterface
    interface Guards {
        /**
         * Runs a command on a node.
         *
         * @param limit the command's timeout
         * @throws muster.engine.error.ClusterException if the node cannot be reached, or the timeout expires
         */
        Shell.Result run(String node, ShellCommand command, Duration limit) throws InterruptedException;
    }

    /** Receives the progress of a procedure. */
    interface ProgressListener {
        /**
         * Called when a step begins.
         *
         * @param name the step's name: {@code reset}
         * @param text the node and the command
         */
        void begins(String name, String text);

        /** Called when the step is done. */
        void done(String text);
    }
}
