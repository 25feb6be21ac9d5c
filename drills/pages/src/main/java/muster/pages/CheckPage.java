package muster.pages;

import java.util.List;
import java.util.Map;
import muster.checker.verdict.ClientTimeline;
import muster.checker.verdict.HistoryVerdict;
import muster.checker.verdict.IsolationResult;
import muster.checker.verdict.ShownOperation;
import muster.pages.markup.Template;
import muster.pages.picture.ClientTimelinePicture;

/** The page of {@code muster check}: each verdict with a timeline of the clients around its witness. It needs no network and no script. */
public final class CheckPage {
    private static final Template TEMPLATE = Template.xml("check.html.mustache");

    /**
     * One history on the page.
     *
     * @param file its name as the user gave it
     */
    public record CheckedHistory(String file, HistoryVerdict verdict, ClientTimeline timeline) {}

    /** The values for the template. */
    private record PageValues(String title, List<SectionValues> sections) {}

    private record SectionValues(
            String file,
            HistoryVerdict result,
            String events,
            List<String> levels,
            List<AnomalySection> anomalies,
            boolean hasTimeline,
            boolean hasWitness,
            String unit,
            List<WitnessRow> rows,
            String picture,
            String caption) {}

    private record WitnessRow(String lines, String process, String operation, String outcome) {}

    private CheckPage() {}

    /** Returns the page for at least one history. */
    public static String of(List<CheckedHistory> histories) {
        CheckedHistory first = histories.getFirst();
        String title = histories.size() == 1
                ? first.file() + ": " + first.verdict().verdict()
                : histories.size() + " histories";
        return TEMPLATE.fill(
                new PageValues(title, histories.stream().map(CheckPage::section).toList()), Map.of());
    }

    private static SectionValues section(CheckedHistory history) {
        List<ShownOperation> witness = history.verdict().witness();
        ClientTimeline timeline = history.timeline();
        String key = timeline.bars().isEmpty()
                ? null
                : timeline.bars().getFirst().operation().key();
        String caption = (witness.isEmpty() ? "The first operations" : "The operations around the marked ones")
                + (key == null ? "" : ", on key " + key)
                + ". A bar lasts from invocation to completion, in the order of events and not to scale."
                + " One with an arrow may take effect at any later time, or never."
                + (timeline.omitted() == 0 ? "" : " Not shown: %d more.".formatted(timeline.omitted()));
        IsolationResult isolation = history.verdict().isolation();
        return new SectionValues(
                history.file(),
                history.verdict(),
                history.verdict().events().describe(),
                isolation == null ? List.of() : isolation.summary(),
                AnomalySection.of(isolation),
                !timeline.bars().isEmpty(),
                !witness.isEmpty(),
                witness.isEmpty() || witness.getFirst().event() == null ? "Lines" : "Events",
                witness.stream()
                        .map(each -> new WitnessRow(each.places(), each.process(), each.operation(), each.outcome()))
                        .toList(),
                new ClientTimelinePicture(timeline).draw(),
                caption);
    }
}
