package muster.pages.runbook;

import java.util.ArrayList;
import java.util.List;

/**
 * A command of a page with the text that precedes it.
 *
 * @param text the lines since the previous command, in Markdown, without comments and outputs
 * @param command the command
 */
public record PageStep(List<String> text, PageCommand command) {

    private static final String FENCE = "```";

    public PageStep {
        text = List.copyOf(text);
    }

    /** Returns the steps of a page, in its order, without the commands that only set variables. */
    public static List<PageStep> of(String page) {
        List<String> lines = page.lines().toList();
        List<PageStep> steps = new ArrayList<>();
        List<String> text = new ArrayList<>();
        int next = 0;
        for (PageCommand command : PageCommand.of(page)) {
            int first = command.line() - 1;
            text.addAll(text(lines.subList(next, first)));
            next = first;
            while (!lines.get(next).startsWith(FENCE)) {
                next++;
            }
            next++;
            if (command.isSetup()) {
                // The text between the heading and the block only says how to set them.
                while (!text.isEmpty() && !text.getLast().startsWith("## ")) {
                    text.removeLast();
                }
                text.remove("## Set once");
            } else {
                steps.add(new PageStep(text, command));
                text = new ArrayList<>();
            }
        }
        return steps;
    }

    private static List<String> text(List<String> lines) {
        List<String> text = new ArrayList<>();
        boolean output = false;
        for (String line : lines) {
            if (line.startsWith(FENCE)) {
                output = !output;
            } else if (!output
                    && !line.startsWith("<!--")
                    && !line.matches("</?details>.*")
                    && !line.startsWith("# ")) {
                text.add(line);
            }
        }
        return text;
    }
}
