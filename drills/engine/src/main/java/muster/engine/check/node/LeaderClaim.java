package muster.engine.check.node;

import muster.engine.check.Quantities;
import muster.engine.evidence.Evidence;

/**
 * The first sign that one process of a node leads in a term.
 *
 * @param startedNanos when that process started
 */
public record LeaderClaim(String node, long term, long atNanos, long startedNanos) {
    /** Returns a text such as "n2 leads in term 3 from 4.120 s on". */
    public String describe(Evidence evidence) {
        return "%s leads in term %d from %s on".formatted(node, term, Quantities.moment(evidence, atNanos));
    }
}
