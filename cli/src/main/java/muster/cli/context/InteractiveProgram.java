package muster.cli.context;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;

/** Runs a program with this process's terminal. */
public final class InteractiveProgram {

    private static final int BUFFER = 8192;

    private InteractiveProgram() {}

    /**
     * Runs the program to its end and returns its exit status.
     *
     * @throws UserException if it cannot be started
     */
    public static int run(List<String> command) throws InterruptedException {
        return start(new ProcessBuilder(command).inheritIO()).waitFor();
    }

    /**
     * Runs the program like {@link #run(List)}, but copies its standard output to a stream. Programs that read the terminal's size and mode from
     * standard input, such as ssh, work as usual.
     *
     * @throws UserException if it cannot be started
     */
    public static int run(List<String> command, OutputStream output) throws InterruptedException {
        Process program = start(new ProcessBuilder(command).inheritIO().redirectOutput(ProcessBuilder.Redirect.PIPE));
        try (InputStream printed = program.getInputStream()) {
            byte[] buffer = new byte[BUFFER];
            for (int length = printed.read(buffer); length >= 0; length = printed.read(buffer)) {
                output.write(buffer, 0, length);
                output.flush();
            }
            return program.waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            program.destroy();
        }
    }

    private static Process start(ProcessBuilder program) {
        try {
            return program.start();
        } catch (IOException e) {
            String name = program.command().getFirst();
            throw new UserException(CliError.PROGRAM_NOT_STARTED.with(name, e), Suggestion.of("install %s", name), e);
        }
    }
}
