package muster.cli.screen;

import java.util.List;
import muster.engine.command.Advice;

/**
 * One part of a status, such as that of one store. All parts have the same order: the state, what is wrong, what to do, tables, and then
 * details.
 */
final class StatusSection {

    private static final int COLUMN = 15;

    private final String name;
    private final String summary;
    private final int exit;
    private final StringBuilder urgent = new StringBuilder();
    private final StringBuilder tables = new StringBuilder();
    private final StringBuilder details = new StringBuilder();

    /**
     * @param name what the part describes, with its version and size
     * @param summary its state in a few words
     * @param exit the exit code for this state
     */
    StatusSection(String name, String summary, int exit) {
        this.name = Paragraph.line(name);
        this.summary = Paragraph.line(summary);
        this.exit = exit;
    }

    void problem(String text) {
        line(urgent, "problem", text);
    }

    /** Adds something that will be a problem, unless the step after it is taken. */
    void warning(String text) {
        line(urgent, "warning", text);
    }

    /** Adds something that could not be checked, and why. */
    void notChecked(String text) {
        line(urgent, "not checked", text);
    }

    /** Adds a step to take. A long command gets its own line, because a shell would run each line of a wrapped one. */
    void next(String step) {
        String text = Paragraph.line(step);
        if (text.length() <= Paragraph.COLUMNS - COLUMN) {
            line(urgent, "next", text);
        } else {
            urgent.append("  next\n    ").append(text).append('\n');
        }
    }

    /** Adds a destructive step after its condition and its cost. Its command is indented further than the steps to take now. */
    void lastResort(Advice.LastResort step) {
        line(urgent, "last resort", "only if %s. Cost: %s.".formatted(step.condition(), step.cost()));
        urgent.append("      ").append(Paragraph.line(step.command())).append('\n');
    }

    /** Adds what this kind of look does not see, unless the list is empty. */
    void notExamined(List<String> subjects) {
        if (!subjects.isEmpty()) {
            line(details, "not checked", String.join(", ", subjects));
        }
    }

    /** Adds a table, unless it has no lines. */
    void table(List<String> lines) {
        if (!lines.isEmpty()) {
            tables.append('\n');
            lines.forEach(line -> tables.append(line).append('\n'));
        }
    }

    void detail(String label, String text) {
        line(details, label, text);
    }

    private static void line(StringBuilder block, String label, String text) {
        block.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }

    /** Returns the text to print. */
    String text(Style style) {
        StringBuilder text = new StringBuilder(headline(style)).append('\n');
        if (!urgent.isEmpty()) {
            text.append('\n').append(urgent);
        }
        text.append(tables);
        if (!details.isEmpty()) {
            text.append('\n').append(details);
        }
        return text.toString();
    }

    private String headline(Style style) {
        int gap = Paragraph.COLUMNS - name.length() - summary.length();
        String painted = switch (exit) {
            case 0 -> style.good(summary);
            case 2 -> style.warning(summary);
            default -> style.bad(summary);
        };
        return gap >= 2 ? style.strong(name) + " ".repeat(gap) + painted : style.strong(name) + "\n" + painted;
    }
}
