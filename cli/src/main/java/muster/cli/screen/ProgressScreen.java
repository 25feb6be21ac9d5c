package muster.cli.screen;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.check.Quantities;
import muster.study.progress.StudyItem;
import muster.study.progress.StudyProgress;
import muster.study.progress.StudyProgress.Item;

/** Shows the study plan: each item, and below it what completed it or the command that serves it. */
public final class ProgressScreen {

    private static final int COLUMN = 8;

    private final Style style;

    /** @param style the style of the text */
    public ProgressScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print. Of the further drills, those that are open have only their names. */
    public String show(StudyProgress progress) {
        StringBuilder screen = new StringBuilder(
                        style.strong("%d of %d items are complete".formatted(progress.done(), progress.total())))
                .append('\n');
        for (StudyItem.Part part : StudyItem.Part.values()) {
            List<Item> items = progress.items().stream()
                    .filter(item -> item.part() == part && (part != StudyItem.Part.FURTHER || item.done()))
                    .toList();
            if (!items.isEmpty()) {
                screen.append('\n').append(style.strong(heading(part))).append('\n');
            }
            int number = 0;
            for (Item item : items) {
                number++;
                screen.append("  %s %2s  %s%n"
                        .formatted(
                                item.done() ? style.good("✓") : "·",
                                part == StudyItem.Part.CHECK ? number : "",
                                Paragraph.line(item.title()) + count(item)));
                screen.append(detail(item)).append('\n');
            }
        }
        List<String> open = progress.items().stream()
                .filter(item -> item.part() == StudyItem.Part.FURTHER && !item.done())
                .map(Item::id)
                .toList();
        if (!open.isEmpty()) {
            screen.append('\n')
                    .append(Paragraph.labelled("Optional", COLUMN + 2, String.join(", ", open)))
                    .append('\n');
        }
        return screen.toString();
    }

    private static String heading(StudyItem.Part part) {
        return switch (part) {
            case CHECK -> "The ten checks";
            case PHASE -> "Also needed for the phase";
            case FURTHER -> "Beyond the plan";
        };
    }

    private static String count(Item item) {
        return item.needed() > 1 && !item.done()
                ? " (%d of %d)".formatted(item.evidence().size(), item.needed())
                : "";
    }

    private static String detail(Item item) {
        String words = Paragraph.labelled(
                "",
                COLUMN,
                item.pages().stream()
                        .map(page -> "%s: %s of yours".formatted(page.name(), Quantities.count(page.words(), "word")))
                        .collect(Collectors.joining("; ")));
        if (!item.done()) {
            String missing = item.missing() == null ? "" : Paragraph.labelled("", COLUMN, item.missing()) + "\n";
            return (item.pages().isEmpty() ? "" : words + "\n")
                    + missing
                    + " ".repeat(COLUMN)
                    + Paragraph.line(item.command());
        }
        if (item.byHand()) {
            return Paragraph.labelled("", COLUMN, "by hand: " + item.id());
        }
        if (!item.pages().isEmpty()) {
            return words;
        }
        List<String> evidence = item.evidence();
        return Paragraph.labelled(
                "", COLUMN, String.join("; ", evidence.subList(evidence.size() - item.needed(), evidence.size())));
    }
}
