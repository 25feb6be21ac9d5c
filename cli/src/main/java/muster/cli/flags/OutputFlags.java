package muster.cli.flags;

import java.util.function.Function;
import muster.cli.context.Terminal;
import muster.cli.screen.Style;
import muster.engine.json.Json;
import picocli.CommandLine.Option;

/** The flags of all commands that print data. */
public final class OutputFlags {

    /** The output formats. */
    public enum Kind {
        text,
        json
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json",
            description = "Output format (default: text).")
    private Kind kind = Kind.text;

    /**
     * Prints data as JSON or as text.
     *
     * @param text renders the data with the terminal's colors, and ends with a line break
     */
    public void print(Terminal terminal, Object data, Function<Style, String> text) {
        terminal.out().print(json() ? Json.writeIndented(data) + "\n" : text.apply(terminal.outStyle()));
    }

    public boolean json() {
        return kind == Kind.json;
    }
}
