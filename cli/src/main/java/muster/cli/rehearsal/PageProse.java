package muster.cli.rehearsal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.cli.screen.Paragraph;

/** Formats a page's text for a terminal. */
final class PageProse {

    private PageProse() {}

    /** Returns the paragraphs, at most 80 columns wide. A row of a table becomes a list of its cells. */
    static String format(List<String> markdown) {
        List<String> blocks = new ArrayList<>();
        StringBuilder paragraph = new StringBuilder();
        for (String line : markdown) {
            boolean row = line.startsWith("|");
            if (line.isBlank() || row || line.startsWith("## ")) {
                add(blocks, paragraph);
            }
            if (row) {
                row(line).ifPresent(blocks::add);
            } else if (!line.isBlank()) {
                paragraph.append(paragraph.isEmpty() ? "" : " ").append(plain(line));
            }
        }
        add(blocks, paragraph);
        return String.join("\n\n", blocks);
    }

    private static void add(List<String> blocks, StringBuilder paragraph) {
        if (!paragraph.isEmpty()) {
            blocks.add(String.join("\n", Paragraph.wrap(paragraph.toString(), Paragraph.COLUMNS)));
            paragraph.setLength(0);
        }
    }

    private static Optional<String> row(String line) {
        List<String> cells = Stream.of(line.substring(1).split("(?<!\\\\)\\|", -1))
                .map(String::strip)
                .filter(cell -> !cell.isEmpty())
                .toList();
        if (cells.size() != 3
                || cells.getFirst().startsWith("---")
                || cells.getFirst().equals("What you see")) {
            return Optional.empty();
        }
        return Optional.of(String.join(
                "\n",
                Paragraph.labelled("- if", 6, plain(cells.get(0))),
                Paragraph.labelled("  it:", 6, plain(cells.get(1))),
                Paragraph.labelled("  do:", 6, plain(cells.get(2)))));
    }

    /** Removes emphasis and the targets of links. */
    private static String plain(String text) {
        return text.replace("**", "").replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replaceFirst("^## ", "");
    }
}
