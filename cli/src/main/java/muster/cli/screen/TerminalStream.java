package muster.cli.screen;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import muster.engine.command.ForeignText;

/**
 * Filters the output to a terminal or a file. It passes only line ends and {@link TerminalCode}s to the terminal. It makes other control
 * characters visible, and also characters that change the direction of text. It replaces symbols that the target's character set lacks with
 * ASCII.
 */
public final class TerminalStream extends PrintStream {

    private static final String TAB = "    ";

    private final PrintStream target;
    private final AsciiText ascii;

    /** @param target the stream to print on, in its own character set */
    public TerminalStream(PrintStream target) {
        super(target, false, StandardCharsets.UTF_8);
        this.target = target;
        this.ascii = AsciiText.in(target.charset());
    }

    /** Returns the unfiltered stream. */
    public PrintStream target() {
        return target;
    }

    /** Receives all output as UTF-8, and passes it on at once. A character is never split between two calls. */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (isPlainAscii(bytes, offset, length)) {
            target.write(bytes, offset, length);
        } else {
            target.print(ascii.replace(printable(new String(bytes, offset, length, StandardCharsets.UTF_8))));
        }
        target.flush();
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    /** Filtering megabytes of JSON would take longer than computing them. */
    private static boolean isPlainAscii(byte[] bytes, int offset, int length) {
        for (int at = offset; at < offset + length; at++) {
            if ((bytes[at] < ' ' && bytes[at] != '\n') || bytes[at] > '~') {
                return false;
            }
        }
        return true;
    }

    private static String printable(String text) {
        StringBuilder printable = new StringBuilder(text.length());
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            TerminalCode code = TerminalCode.of(text.charAt(i));
            if (code != null) {
                printable.append(shown(text.substring(from, i))).append(code.sequence());
                from = i + 1;
            }
        }
        return printable.append(shown(text.substring(from))).toString();
    }

    private static String shown(String text) {
        return ForeignText.visible(text).replace("\t", TAB);
    }
}
