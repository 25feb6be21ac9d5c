package muster.cli;

import java.util.List;
import muster.engine.error.Exit;

/** Runs short commands in one process, while the JDK records their classes for the startup cache. The launcher's build starts it. */
public final class StartupTraining {

    /** Enough for the JDK to record profiles of the methods that each start executes. */
    private static final int ROUNDS = 20;

    private StartupTraining() {}

    /**
     * Runs every command several times. Fails if one does not find its server, because its classes would be missing in the cache.
     *
     * @param commands the command lines without {@code muster}; their words are separated by spaces
     */
    public static void main(String[] commands) {
        for (int round = 0; round < ROUNDS; round++) {
            for (String command : commands) {
                int exit = Main.start(List.of(command.split(" ", -1)));
                if (exit >= Exit.COULD_NOT_START) {
                    throw new IllegalStateException("muster %s ended with %d".formatted(command, exit));
                }
            }
        }
    }
}
