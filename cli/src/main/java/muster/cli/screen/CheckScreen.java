package muster.cli.screen;

import java.util.List;
import muster.checker.verdict.HistoryVerdict;
import muster.checker.verdict.IsolationResult;
import muster.checker.verdict.ShownOperation;

/** Shows the verdict on a history: what was taken, one sentence, and the operations that prove a violation. */
public final class CheckScreen {
    private final Style style;

    public CheckScreen(Style style) {
        this.style = style;
    }

    /** Returns the lines for one file. */
    public String show(String file, HistoryVerdict verdict) {
        StringBuilder text =
                new StringBuilder("%s: %s\n".formatted(style.strong(file), style.verdict(verdict.verdict())));
        paragraph(text, verdict.sentence());
        IsolationResult isolation = verdict.isolation();
        if (verdict.violation() != null) {
            text.append('\n');
            witness(verdict.witness(), isolation != null)
                    .forEach(line -> text.append(line).append('\n'));
            text.append('\n');
        }
        if (isolation != null) {
            isolation.violation().ifPresent(anomaly -> {
                anomaly.explanation()
                        .forEach(sentence -> text.append(Paragraph.labelled("  -", 4, sentence))
                                .append('\n'));
                text.append('\n');
            });
            isolation.summary().forEach(sentence -> paragraph(text, sentence));
        }
        paragraph(
                text,
                "Format %s, model %s, initial %s; unknown outcomes: %d."
                        .formatted(verdict.format(), verdict.model(), verdict.initial(), verdict.unknown()));
        paragraph(text, "Events: %s.".formatted(verdict.events().describe()));
        verdict.notes().forEach(note -> paragraph(text, note));
        return text.toString();
    }

    private static List<String> witness(List<ShownOperation> operations, boolean named) {
        TextTable table = new TextTable(false, false, false, false)
                .row(operations.getFirst().event() == null ? "LINES" : "EVENTS", "PROCESS", "OUTCOME", "OPERATION");
        operations.forEach(each -> table.row(
                named ? "%s (%s)".formatted(each.places(), each.name()) : each.places(),
                each.process(),
                each.outcome(),
                each.operation()));
        List<String> lines = table.lines();
        int column = lines.getFirst().indexOf("OPERATION");
        return lines.stream()
                .map(line -> line.length() <= Paragraph.COLUMNS || column > Paragraph.COLUMNS / 2
                        ? line
                        : Paragraph.labelled(line.substring(0, column - 1), column, line.substring(column)))
                .toList();
    }

    private static void paragraph(StringBuilder text, String sentence) {
        text.append(Paragraph.labelled("", 2, sentence)).append('\n');
    }
}
