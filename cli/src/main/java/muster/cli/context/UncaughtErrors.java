package muster.cli.context;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import muster.engine.error.Exit;
import org.jspecify.annotations.Nullable;

/**
 * Handles errors that end a thread for which no other thread waits, such as a lack of memory. The first such error stops the command. A
 * drill reverts its faults first. The command then exits with {@link Exit#DEFECT}, regardless of its result without that thread.
 */
public final class UncaughtErrors implements Thread.UncaughtExceptionHandler {

    private final ErrorReporter errorReporter;
    private final AtomicReference<@Nullable Throwable> first = new AtomicReference<>();
    private volatile Consumer<String> stop;

    private UncaughtErrors(ErrorReporter errorReporter, Consumer<String> stop) {
        this.errorReporter = errorReporter;
        this.stop = stop;
    }

    /** Handles the errors of all threads. The first error interrupts the calling thread. */
    public static UncaughtErrors watch(ErrorReporter errorReporter) {
        Thread caller = Thread.currentThread();
        UncaughtErrors errors = new UncaughtErrors(errorReporter, _ -> caller.interrupt());
        Thread.setDefaultUncaughtExceptionHandler(errors);
        return errors;
    }

    /**
     * Cancels a drill at the first error, instead of interrupting a thread, until closed.
     *
     * @param stopping cancels the drill; receives the reason
     */
    static Registration stoppedBy(Consumer<String> stopping) {
        if (!(Thread.getDefaultUncaughtExceptionHandler() instanceof UncaughtErrors errors)) {
            return () -> {};
        }
        Consumer<String> before = errors.stop;
        errors.stop = stopping;
        return () -> errors.stop = before;
    }

    /** Ends the handling that {@link #stoppedBy} started. */
    interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    @Override
    public void uncaughtException(Thread thread, Throwable error) {
        if (first.compareAndSet(null, error)) {
            stop.accept(ErrorReporter.reason(error));
        }
    }

    /** Returns the process's exit code for a command that returned {@code code}. {@link Exit#UNRECOVERED} has priority over an error. */
    public int exit(int code) {
        Throwable error = first.get();
        if (error == null) {
            return code;
        }
        int defect = errorReporter.defect(error);
        return code == Exit.UNRECOVERED ? code : defect;
    }
}
