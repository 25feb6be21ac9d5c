package muster.pages.runbook;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.drill.Drill;
import muster.engine.drill.RunbookIncident;

/**
 * The drills that share one runbook page.
 *
 * @param drills at least one drill; the page has the samples of the first
 */
public record IncidentDrills(List<Drill> drills) {

    private static final Pattern FIRST_SENTENCE = Pattern.compile("(?s)^(.*?[.])(?:\\s.*)?$");

    public IncidentDrills {
        drills = drills.stream()
                .sorted(Comparator.comparing((Drill drill) -> !drill.name().equals(page(drill)))
                        .thenComparing(Drill::name))
                .toList();
    }

    /** Groups drills by their pages, in the order of the pages' names. */
    public static List<IncidentDrills> of(List<Drill> drills) {
        return drills.stream()
                .collect(Collectors.groupingBy(IncidentDrills::page, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(IncidentDrills::new)
                .toList();
    }

    /** Returns the name of a drill's page, without {@code .md}. */
    public static String page(Drill drill) {
        String shared = drill.runbook().incident().sharedPage();
        return shared.isEmpty() ? drill.name() : shared;
    }

    /** Returns the name of the page, without {@code .md}. */
    public String name() {
        return page(first());
    }

    /** Returns the drill that stands for all. */
    public Drill first() {
        return drills.getFirst();
    }

    /** Returns those of the drills whose failure can happen on a kind of site, of which there must be one. */
    public IncidentDrills on(SiteKind kind) {
        return new IncidentDrills(drills.stream()
                .filter(drill -> SiteKind.of(drill).contains(kind))
                .toList());
    }

    String title() {
        RunbookIncident incident = first().runbook().incident();
        return incident.title().isEmpty() ? first().title() : incident.title();
    }

    /** Returns what the person on call notices, in one line. */
    String symptom() {
        String notice = first().runbook().incident().notice();
        return notice.isEmpty()
                ? FIRST_SENTENCE
                        .matcher(first().runbook().pager().strip().replaceAll("\\s+", " "))
                        .replaceAll("$1")
                : notice;
    }
}
