package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.workload.AnomalyInstance;
import muster.engine.workload.VariantComparison;
import muster.engine.workload.VariantResult;

/**
 * The first screen of a run with variants.
 *
 * @param instances one of each anomaly
 * @param codes the lines in which the variants differ
 * @param figures one column for each variant
 * @param goodput the goodput of each variant for each second; no element if the workload does not measure it
 */
public record VariantView(
        List<Shown> instances, List<PageBlock.Code> codes, PageTable figures, List<PageTable> goodput) {

    /**
     * An instance with its texts, which are empty where it has none.
     *
     * @param id its anchor
     */
    public record Shown(
            String id,
            AnomalyInstance instance,
            PageTable calls,
            String replicas,
            List<String> explanation,
            String conclusion) {}

    static VariantView of(VariantComparison comparison) {
        List<Shown> shown = new ArrayList<>();
        for (AnomalyInstance instance : comparison.instances()) {
            shown.add(new Shown(
                    shown.isEmpty() ? "instance" : "instance-" + (shown.size() + 1),
                    instance,
                    instance(instance),
                    instance.quorums() == null ? "" : instance.quorums().describe(),
                    instance.dependencies() == null
                            ? List.of()
                            : instance.dependencies().explanation(),
                    instance.conclusion() == null ? "" : "In the end, %s.".formatted(instance.conclusion())));
        }
        return new VariantView(
                shown,
                comparison.results().stream()
                        .map(result -> new PageBlock.Code(heading(result), "", result.code()))
                        .toList(),
                figures(comparison),
                goodput(comparison));
    }

    /** Returns the section with what happened in each variant, and the ids of its operations. */
    static Section details(VariantComparison comparison) {
        List<PageBlock> blocks = new ArrayList<>();
        for (VariantResult result : comparison.results()) {
            blocks.add(new PageBlock.Paragraph(VariantComparison.sentences(List.of(result))));
            Objects.requireNonNull(result.instances())
                    .forEach(instance -> blocks.add(new PageBlock.CollapsedTable(instance(instance))));
        }
        return new Section("each-variant", "Each variant", blocks);
    }

    /** Returns the figures with one column for each variant. */
    public static PageTable figures(VariantComparison comparison) {
        PageTable.Builder table = table("", "Figure", comparison.results());
        comparison
                .figureNames()
                .forEach(name -> table.row(row(name, comparison.results(), result -> result.figure(name))));
        return table.build();
    }

    private static String heading(VariantResult result) {
        return "%s (%s)".formatted(result.variant(), result.wrong() ? "wrong" : "right");
    }

    private static PageTable instance(AnomalyInstance instance) {
        PageTable.Builder table = new PageTable.Builder(
                instance.title(),
                Column.text("Who"),
                Column.figures("From"),
                Column.figures("To"),
                Column.text("What"),
                Column.figures("Call"));
        instance.calls()
                .forEach(call -> table.row(
                        call.actor(),
                        Quantities.moment(call.fromNanos()),
                        Quantities.moment(call.toNanos()),
                        call.text(),
                        Long.toString(call.op())));
        return table.build();
    }

    private static List<PageTable> goodput(VariantComparison comparison) {
        List<VariantResult> measured = comparison.results().stream()
                .filter(result -> !result.goodput().isEmpty())
                .toList();
        if (measured.isEmpty()) {
            return List.of();
        }
        PageTable.Builder table = table("Requests answered in time, of those that arrived", "Second", measured);
        measured.getFirst()
                .goodput()
                .forEach(first -> table.row(row(
                        Long.toString(first.second()),
                        measured,
                        result -> result.goodput().stream()
                                .filter(each -> each.second() == first.second())
                                .findFirst()
                                .map(each -> "%d of %d".formatted(each.answered(), each.offered()))
                                .orElse("-"))));
        return List.of(table.build());
    }

    private static PageTable.Builder table(String caption, String first, List<VariantResult> results) {
        return new PageTable.Builder(
                caption,
                Stream.concat(
                                Stream.of(Column.text(first)),
                                results.stream().map(result -> Column.figures(heading(result))))
                        .toArray(Column[]::new));
    }

    private static String[] row(String name, List<VariantResult> results, Function<VariantResult, String> cell) {
        return Stream.concat(Stream.of(name), results.stream().map(cell)).toArray(String[]::new);
    }
}
