package muster.cli.flags;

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

    public boolean json() {
        return kind == Kind.json;
    }
}
