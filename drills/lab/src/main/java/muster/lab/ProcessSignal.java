package muster.lab;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Signals for a server's processes, with their numbers on Linux (signal(7)). They are sent by a system call of this process: a program such
 * as kill would show in the process list what is done to whom.
 */
public enum ProcessSignal {
    /** Ends the process at once. */
    KILL(9),
    /** Suspends the process. */
    STOP(19);

    private static final MethodHandle SEND = CurrentProcess.function(
            "kill", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private final int number;

    ProcessSignal(int number) {
        this.number = number;
    }

    /** Sends the signal. Returns false if the process does not exist or belongs to another user. */
    boolean send(long pid) {
        try {
            return (int) SEND.invokeExact(Math.toIntExact(pid), number) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("kill(2) cannot be called", e);
        }
    }
}
