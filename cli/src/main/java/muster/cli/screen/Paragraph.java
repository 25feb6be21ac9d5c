package muster.cli.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;

/** Wraps text at spaces, to at most 80 columns. It never breaks a number at a thousands separator or before its unit. */
public final class Paragraph {

    /** The width of all output. */
    public static final int COLUMNS = 80;

    private static final Pattern BREAK = Pattern.compile("(?<!\\d)\\s+|\\s+(?!\\d{3}|(?:m?s|min|[kMG]i?B)\\b)");

    private Paragraph() {}

    /**
     * Formats a label on the first line, and the text next to it in its own column.
     *
     * @param label the label with its indentation
     * @param column the first column of the text, from 0
     * @param text the text
     */
    public static String labelled(String label, int column, String text) {
        StringBuilder block = new StringBuilder();
        String gap = " ".repeat(column);
        List<String> lines = wrap(text, COLUMNS - column);
        String head = line(label);
        block.append(head.length() < column ? head + gap.substring(head.length()) : head + " ");
        block.append(lines.getFirst());
        lines.stream().skip(1).forEach(line -> block.append('\n').append(gap).append(line));
        return block.toString();
    }

    /** Formats an example of a command on its own line. It is never wrapped, so that it can be copied. */
    static String command(Suggestion command) {
        return "  %s%n".formatted(line(command.text()));
    }

    /** Makes text from other programs safe to use within a line. Keeps its spaces. */
    static String line(String text) {
        return ForeignText.visible(text).replace('\n', ' ');
    }

    /** Wraps a text to the given width. A longer word gets its own line and is not broken. */
    public static List<String> wrap(String text, int columns) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : BREAK.split(line(text).strip(), -1)) {
            if (!line.isEmpty() && line.length() + 1 + word.length() > columns) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
