package muster.pages;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.checker.verdict.IsolationResult;
import muster.engine.call.Interval;
import muster.engine.report.Report;
import muster.engine.workload.QuorumSplit;
import muster.engine.workload.VariantComparison;
import muster.pages.markup.Markdown;
import muster.pages.markup.Template;
import muster.pages.picture.CyclePicture;
import muster.pages.picture.GoodputPicture;
import muster.pages.picture.InstancePicture;
import muster.pages.picture.Picture;
import muster.pages.picture.QuorumPicture;
import muster.pages.picture.SpaceTimePicture;
import muster.pages.picture.WitnessPicture;
import muster.pages.view.Fact;
import muster.pages.view.PageBlock.Figure;
import muster.pages.view.ReportView;
import muster.pages.view.VariantView;

/**
 * Writes {@code report.html}, the report as a single file without scripts that needs no network. The file is also well-formed XML, so that
 * tests and other programs can parse it.
 */
final class WebPage {

    private static final Template TEMPLATE = Template.xml("report.html.mustache");

    /** Each picture is drawn once for each screen size, so that its text remains legible. The style sheet shows one of them. */
    private static final List<Screen> SCREENS =
            List.of(new Screen("wide", 1120), new Screen("medium", 700), new Screen("small", 344));

    private WebPage() {}

    private record Screen(String css, int width) {}

    /** The values for the template. */
    private record Page(ReportView view, String picture) {}

    static String of(Report report, ReportView view) {
        Page page = new Page(
                view,
                report.findings().ofClientProgram()
                        ? roles(Picture.ofRun(report))
                        : drawn("run", Picture.ofRun(report)));
        return TEMPLATE.fill(
                page,
                Map.of(
                        "instancePicture",
                        context -> drawn((VariantView.Shown) context),
                        "goodputPicture",
                        _ -> drawn("goodput", goodput(report)::draw),
                        "html",
                        context -> Markdown.prose(((Fact) context).text()),
                        "drawn",
                        context -> drawn(report, (Figure) context)));
    }

    private static String drawn(Report report, Figure figure) {
        return switch (figure) {
            case MESSAGES -> {
                List<SpaceTimePicture> pictures = SpaceTimePicture.of(report);
                yield IntStream.range(0, pictures.size())
                        .mapToObj(index -> drawn("messages-" + index, pictures.get(index)::draw))
                        .collect(Collectors.joining());
            }
            case OUTAGE ->
                Picture.ofOutage(report)
                        .map(picture -> drawn("outage", picture))
                        .orElse("");
            case WITNESS ->
                Optional.of(WitnessPicture.of(report))
                        .filter(picture -> !picture.isEmpty())
                        .map(WebPage::drawn)
                        .orElse("");
        };
    }

    static String roles(Picture picture) {
        return SCREENS.stream()
                .map(screen -> figure(screen, picture.drawRoles(screen.width(), "roles-" + screen.css())))
                .collect(Collectors.joining());
    }

    private static String drawn(String id, Picture picture) {
        return SCREENS.stream()
                .map(screen -> figure(screen, picture.draw(screen.width(), id + "-" + screen.css())))
                .collect(Collectors.joining());
    }

    private static String drawn(WitnessPicture picture) {
        return SCREENS.stream()
                .map(screen -> figure(screen, picture.draw(screen.width(), "witness-" + screen.css())))
                .collect(Collectors.joining());
    }

    private static String drawn(VariantView.Shown shown) {
        IsolationResult.ShownAnomaly dependencies = shown.instance().dependencies();
        QuorumSplit quorums = shown.instance().quorums();
        return drawn(shown.id(), new InstancePicture(shown.instance().calls())::draw)
                + (quorums == null ? "" : drawn(shown.id() + "-quorums", new QuorumPicture(quorums)::draw))
                + (dependencies == null ? "" : CyclePicture.draw(dependencies));
    }

    private static VariantComparison variants(Report report) {
        return Objects.requireNonNull(report.findings().variants());
    }

    private static GoodputPicture goodput(Report report) {
        return new GoodputPicture(
                variants(report).results().stream()
                        .filter(result -> !result.goodput().isEmpty())
                        .toList(),
                report.evidence().disturbance().map(Interval::widthNanos).orElse(0L));
    }

    static String drawn(String id, BiFunction<Integer, String, String> picture) {
        return SCREENS.stream()
                .map(screen -> figure(screen, picture.apply(screen.width(), id + "-" + screen.css())))
                .collect(Collectors.joining());
    }

    private static String figure(Screen screen, String svg) {
        return "<div class=\"drawing %s\">%s</div>\n".formatted(screen.css(), svg);
    }
}
