package muster.study.site;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import muster.engine.command.ShellCommand;

/**
 * The output of an interactive shell that reports each command before it runs. The report is a control sequence, which this stream removes from
 * the output. So the shell writes no file on its server, and a command that ends the connection is recorded too.
 */
public final class RecordedShell extends OutputStream {

    private static final int ESCAPE = 0x1B;
    private static final int BELL = 7;

    /** What bash's {@code history} prints before a command: its number, and a star if the entry was edited. */
    private static final Pattern NUMBER = Pattern.compile("^ *\\d+\\*? {1,2}");

    /** Arguments: the name in the prompt, and the identifier of the reports. bash expands PS0 after it has read a command, and then runs it. */
    private static final ShellCommand SCRIPT = ShellCommand.script("""
            if ! command -v bash >/dev/null; then
                echo "$1 has no bash, so Muster does not record what you type here." >&2
                exec sh -i
            fi
            PS0='$(typed=$(HISTTIMEFORMAT= history 1)
                printf "\\033]%s;%s\\007" '"$2"' "${typed//[[:cntrl:]]/ }")'
            PS1=$1'\\$ ' HISTFILE='' HISTCONTROL='' HISTIGNORE='' LESSHISTFILE=- PSQL_HISTORY=/dev/null
            export PS0 PS1 HISTFILE HISTCONTROL HISTIGNORE LESSHISTFILE PSQL_HISTORY
            exec bash --norc -i 2>&1
            """);

    private final String identifier = "muster-" + UUID.randomUUID();
    private final byte[] start = "\033]%s;".formatted(identifier).getBytes(StandardCharsets.US_ASCII);
    private final OutputStream terminal;
    private final Consumer<String> typed;
    private final ByteArrayOutputStream report = new ByteArrayOutputStream();

    /** The number of bytes of {@link #start} that were read and held back; all of them within a report. */
    private int matched;

    /**
     * @param terminal receives the output without the reports
     * @param typed receives each command
     */
    public RecordedShell(OutputStream terminal, Consumer<String> typed) {
        this.terminal = terminal;
        this.typed = typed;
    }

    /**
     * Returns the command that runs the shell.
     *
     * @param server the name in its prompt
     */
    public ShellCommand command(String server) {
        return SCRIPT.with(server, identifier);
    }

    @Override
    public void write(int value) throws IOException {
        if (matched == start.length) {
            if (value != BELL) {
                report.write(value);
                return;
            }
            matched = 0;
            typed.accept(NUMBER.matcher(report.toString(StandardCharsets.UTF_8)).replaceFirst(""));
            report.reset();
            return;
        }
        if (value == start[matched]) {
            matched++;
            return;
        }
        terminal.write(start, 0, matched);
        matched = value == ESCAPE ? 1 : 0;
        if (matched == 0) {
            terminal.write(value);
        }
    }

    @Override
    public void flush() throws IOException {
        terminal.flush();
    }
}
