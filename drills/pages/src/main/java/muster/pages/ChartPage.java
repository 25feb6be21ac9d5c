package muster.pages;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.engine.report.ElectionTimes;
import muster.engine.report.RingResult;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;
import muster.pages.picture.DistributionPicture;
import muster.pages.picture.RingPicture;
import muster.pages.view.Column;
import muster.pages.view.PageTable;

/** Writes the page of a result that is not one run: a sentence, a picture and its figures. */
public final class ChartPage {
    private static final Template TEMPLATE = Template.xml("chart.html.mustache");

    private ChartPage() {}

    /** The values for the template. */
    private record Page(String title, String sentence, String picture, List<PageTable> tables, String note) {}

    public static void write(RingResult result, Path file) throws IOException {
        PageTable.Builder changes = new PageTable.Builder(
                "",
                Column.text("Change"),
                Column.figures("Keys moved"),
                Column.figures("Ideal"),
                Column.figures("Between nodes that stay"));
        result.changes()
                .forEach(change -> changes.row(
                        change.title(),
                        result.share(change.moved()),
                        result.share(change.ideal()),
                        result.share(change.needless())));
        PageTable.Builder verdicts = new PageTable.Builder(
                "", Column.text("Check"), Column.text("Verdict"), Column.text("Measured"), Column.text("Why"));
        result.verdicts()
                .forEach(each -> verdicts.row(each.check(), each.verdict().toString(), each.measured(), each.why()));
        write(
                new Page(
                        "The ring of " + result.program(),
                        result.sentence(),
                        WebPage.drawn("ring", new RingPicture(result)::draw),
                        List.of(changes.build(), verdicts.build()),
                        "The program was asked for the owners of the same %d keys each time.".formatted(result.keys())),
                file);
    }

    public static void write(ElectionTimes times, Path file) throws IOException {
        PageTable.Builder table = new PageTable.Builder(
                "", Column.text("Elections"), Column.figures("Measured"), Column.figures("Predicted"));
        times.table().forEach(row -> table.row(row.toArray(String[]::new)));
        write(
                new Page(
                        "Elections of %d members".formatted(times.members()),
                        times.sentence(),
                        times.millis().isEmpty()
                                ? ""
                                : WebPage.drawn("elections", new DistributionPicture(times)::draw),
                        List.of(table.build()),
                        "The median uncertainty of a time is ± %d ms. The prediction is the first timeout among the followers, without the vote itself and without split votes. Runs: %s."
                                .formatted(times.resolutionMillis(), String.join(", ", times.runs()))),
                file);
    }

    private static void write(Page page, Path file) throws IOException {
        var _ = PageFile.put(file, TEMPLATE.fill(page, Map.of()));
    }
}
