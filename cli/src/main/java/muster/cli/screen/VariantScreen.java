package muster.cli.screen;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.workload.AnomalyInstance;
import muster.engine.workload.VariantComparison;
import muster.engine.workload.VariantResult;

/** Shows the variants of a workload side by side: one real instance, the code that differs, and the figures. */
final class VariantScreen {
    private static final int CODE_COLUMN = 4;
    private static final int INSTANCE_COLUMN = 24;

    private final Style style;

    VariantScreen(Style style) {
        this.style = style;
    }

    String show(VariantComparison comparison) {
        StringBuilder screen = new StringBuilder();
        comparison.instances().forEach(instance -> screen.append(instance(instance)));
        comparison.results().forEach(result -> screen.append(code(result.variant(), result.wrong(), result.code())));
        screen.append('\n');
        table(comparison).forEach(line -> screen.append(line).append('\n'));
        return screen.toString();
    }

    private String instance(AnomalyInstance instance) {
        List<String> lines = new ArrayList<>();
        Paragraph.wrap(instance.title() + ", in seconds from the fault", Paragraph.COLUMNS)
                .forEach(line -> lines.add(style.strong(line)));
        instance.calls()
                .forEach(call -> lines.add(Paragraph.labelled(
                        String.format(Locale.ROOT, "  %7.3f  %s", call.fromNanos() / 1e9, call.actor()),
                        INSTANCE_COLUMN,
                        call.text())));
        if (instance.quorums() != null) {
            lines.add(Paragraph.labelled(
                    "  replicas", INSTANCE_COLUMN, instance.quorums().describe()));
        }
        if (instance.dependencies() != null) {
            instance.dependencies()
                    .explanation()
                    .forEach(sentence -> lines.add(Paragraph.labelled("  -", CODE_COLUMN, sentence)));
        }
        if (instance.conclusion() != null) {
            lines.add(Paragraph.labelled("  in the end", INSTANCE_COLUMN, instance.conclusion()));
        }
        if (!instance.rule().isEmpty()) {
            lines.add(Paragraph.labelled("  it breaks the rule", INSTANCE_COLUMN, instance.rule()));
        }
        return String.join("\n", lines) + "\n\n";
    }

    /** Returns the name of a variant and its code, which is never wrapped. */
    String code(String variant, boolean wrong, String code) {
        return "  %s (%s)\n".formatted(style.strong(variant), wrong ? "wrong" : "right")
                + code.lines()
                        .map(line -> " ".repeat(CODE_COLUMN) + Paragraph.line(line) + "\n")
                        .collect(Collectors.joining());
    }

    /** Returns one column for each variant. Variants that do not fit into the line go into a further table. */
    private static List<String> table(VariantComparison comparison) {
        List<String> lines = new ArrayList<>();
        List<VariantResult> left = comparison.results();
        while (!left.isEmpty()) {
            int fit = left.size();
            while (fit > 1
                    && columns(comparison, left.subList(0, fit)).stream()
                            .anyMatch(line -> line.length() > Paragraph.COLUMNS)) {
                fit = Math.ceilDiv(fit, 2);
            }
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(columns(comparison, left.subList(0, fit)));
            left = left.subList(fit, left.size());
        }
        return lines;
    }

    private static List<String> columns(VariantComparison comparison, List<VariantResult> some) {
        boolean[] right = new boolean[some.size() + 1];
        Arrays.fill(right, 1, right.length, true);
        TextTable table = new TextTable(right);
        table.row(row("", some, VariantResult::variant));
        comparison.figureNames().forEach(name -> table.row(row(name, some, result -> result.figure(name))));
        return table.lines();
    }

    private static String[] row(String name, List<VariantResult> some, Function<VariantResult, String> cell) {
        return Stream.concat(Stream.of(name), some.stream().map(cell)).toArray(String[]::new);
    }
}
