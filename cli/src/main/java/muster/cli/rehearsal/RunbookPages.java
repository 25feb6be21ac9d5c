package muster.cli.rehearsal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.pages.runbook.IncidentDrills;

/** Finds a runbook page by the name of one of its drills, or by its own. */
public final class RunbookPages {

    private final CliContext context;
    private final List<Drill> drills;

    public RunbookPages(CliContext context) {
        this.context = context;
        this.drills = context.drills().list().drills().stream()
                .map(SourcedDrill::drill)
                .filter(Drill::hasRunbook)
                .toList();
    }

    /** Returns all drills that can be read. */
    public List<Drill> drills() {
        return drills;
    }

    /** Returns the page of this name; empty if there is none, or if the name only leads to a shared page. */
    public Optional<IncidentDrills> named(String name) {
        return IncidentDrills.of(drills).stream()
                .filter(incident -> incident.name().equals(name))
                .findFirst();
    }

    /**
     * Returns the drill of a name or a path; for the name of a shared page, the drill that stands for it.
     *
     * @throws muster.engine.error.UserException if there is none
     */
    public SourcedDrill drill(String name) {
        SourcedDrill found = context.drills()
                .find(named(name).map(incident -> incident.first().name()).orElse(name));
        if (!found.drill().hasRunbook()) {
            throw UserException.usage(
                    CliError.DRILL_WITHOUT_RUNBOOK.with(found.drill().name()),
                    Suggestion.of("muster drills show %s", name));
        }
        return found;
    }

    /** Returns a drill, which may be from a file elsewhere, with those that share its page. */
    public IncidentDrills of(Drill drill) {
        List<Drill> all = new ArrayList<>(List.of(drill));
        drills.stream()
                .filter(other ->
                        !other.name().equals(drill.name()) && other.runbook().equals(drill.runbook()))
                .filter(other -> IncidentDrills.page(other).equals(IncidentDrills.page(drill)))
                .forEach(all::add);
        return new IncidentDrills(all);
    }
}
