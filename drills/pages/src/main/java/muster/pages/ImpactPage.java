package muster.pages;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ImpactReport;
import muster.engine.check.Quantities;
import muster.engine.json.StoredNames;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;
import muster.pages.view.Cell;
import muster.pages.view.Column;
import muster.pages.view.PageTable;

/** Draws applications against nodes, and lists the reasons and the remedies of each loss below. */
public final class ImpactPage {

    private static final Template TEMPLATE = Template.xml("impact.html.mustache");

    private record Page(
            String site,
            String sentence,
            PageTable matrix,
            List<LossView> losses,
            List<ImpactReport.OfferedProbe> probes,
            List<String> notes) {}

    private record LossView(String id, String sentence, List<Entry> entries, List<String> notes) {}

    private record Entry(String names, String effect, String reason, List<ApplicationImpact.Remedy> remedies) {}

    private ImpactPage() {}

    public static void write(ImpactReport report, Path file) throws IOException {
        List<ImpactReport.Loss> losses = report.losses();
        PageTable.Builder matrix = new PageTable.Builder(
                "",
                Stream.concat(Stream.of("Application"), losses.stream().map(loss -> String.join(", ", loss.nodes())))
                        .map(Column::text)
                        .toArray(Column[]::new));
        int applications =
                losses.isEmpty() ? 0 : losses.getFirst().applications().size();
        int stopping = 0;
        for (int row = 0; row < applications; row++) {
            List<Cell> cells = new ArrayList<>(List.of(
                    matrix.cell(0, losses.getFirst().applications().get(row).name(), "", "")));
            boolean stops = false;
            for (ImpactReport.Loss loss : losses) {
                ApplicationImpact impact = loss.applications().get(row);
                stops |= impact.effect().stops();
                cells.add(new Cell(
                        String.join(", ", loss.nodes()),
                        // A narrow cell must not part a number from its unit.
                        impact.describe().replaceAll("(?<=\\d) s\\b", "\u00a0s"),
                        "",
                        "effect " + StoredNames.kebab(impact.effect().name()),
                        impact.effect() == ApplicationImpact.Effect.UNAFFECTED ? "" : "#" + id(loss)));
            }
            stopping += stops ? 1 : 0;
            matrix.row(cells.toArray(Cell[]::new));
        }
        String sentence = losses.size() == 1
                ? losses.getFirst().sentence()
                : "%d of %s would stop with the %s of some node.%s"
                        .formatted(
                                stopping,
                                Quantities.count(applications, "application"),
                                report.drain() ? "drain" : "loss",
                                report.hasUnknown() ? " Some answers are unknown." : "");
        var _ = PageFile.put(
                file,
                TEMPLATE.fill(
                        new Page(
                                report.site(),
                                sentence,
                                matrix.build(),
                                losses.stream().map(ImpactPage::view).toList(),
                                report.probes(),
                                report.notes()),
                        Map.of()));
    }

    private static LossView view(ImpactReport.Loss loss) {
        Stream<Entry> affected = loss.affected().stream()
                .map(group -> new Entry(
                        group.stream().map(ApplicationImpact::name).collect(Collectors.joining(", ")),
                        group.getFirst().describe(),
                        group.getFirst().reason(),
                        Stream.ofNullable(group.getFirst().remedy()).toList()));
        Stream<Entry> blockers = loss.blockers().stream()
                .map(blocker ->
                        new Entry(blocker.pod(), "blocks the drain", blocker.reason(), List.of(blocker.remedy())));
        return new LossView(
                id(loss), loss.sentence(), Stream.concat(affected, blockers).toList(), loss.notes());
    }

    private static String id(ImpactReport.Loss loss) {
        return "node-" + loss.nodes().getFirst();
    }
}
