package muster.cli.context;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** Asks the operator for a line of input. */
public final class TerminalPrompt {

    private final CliContext context;

    public TerminalPrompt(CliContext context) {
        this.context = context;
    }

    /** Returns the typed line; null if there is no interactive terminal. */
    @Nullable
    public String ask(String text) {
        if (!context.terminal().answers()) {
            return null;
        }
        context.terminal().err().print(text);
        try {
            return line();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads one line and nothing more. A reader with a buffer would take the lines that were typed ahead for later questions. */
    private static @Nullable String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = System.in.read();
        if (next < 0) {
            return null;
        }
        while (next >= 0 && next != '\n') {
            line.write(next);
            next = System.in.read();
        }
        return line.toString(Charset.defaultCharset()).strip();
    }
}
