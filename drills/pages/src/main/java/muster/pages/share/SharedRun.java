package muster.pages.share;

import java.util.Set;
import java.util.function.UnaryOperator;
import muster.engine.check.ProbeGap;
import muster.engine.drill.Drill;
import muster.engine.evidence.RunFolder;

/**
 * A run to share.
 *
 * @param folder the run's folder
 * @param drill the drill at the time of the run
 * @param text the text of the drill's file
 * @param published true if the drill is part of Muster's catalog, so that its texts identify nobody
 * @param recovered the numbers of the faults whose recovery the ledger confirms
 */
public record SharedRun(RunFolder folder, Drill drill, String text, boolean published, Set<Integer> recovered) {

    public SharedRun {
        recovered = Set.copyOf(recovered);
    }

    /** True if a text is the name or the title of a drill from Muster's catalog. */
    boolean isPublic(String text) {
        return published
                && (text.equals(drill.title()) || text.equals(drill.name()) || text.startsWith(drill.name() + "/"));
    }

    /** Returns a copy with changed texts in the drill. A drill from Muster's catalog is not changed. */
    SharedRun with(UnaryOperator<String> change) {
        if (published) {
            return this;
        }
        Drill changed = new Drill(
                drill.name(),
                change.apply(drill.title()),
                change.apply(drill.believes()),
                drill.teaches(),
                drill.store(),
                drill.load(),
                drill.timeline(),
                drill.expect().stream()
                        .map(check ->
                                (check instanceof ProbeGap gap && !gap.probe().isEmpty())
                                        ? new ProbeGap(change.apply(gap.probe()), gap.atMost())
                                        : check)
                        .toList(),
                drill.runbook().with(change),
                drill.secondaryStores(),
                drill.decision().with(change),
                drill.needs());
        return new SharedRun(folder, changed, change.apply(text), false, recovered);
    }
}
