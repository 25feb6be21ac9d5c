package muster.engine.check;

import java.util.Optional;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/** Evaluates runs that did not complete. Such a run can prove that a check is broken, but not that it holds. */
public final class IncompleteRun {

    private IncompleteRun() {}

    /** Returns why the run did not complete; empty if it did. */
    public static Optional<String> why(Evidence evidence) {
        for (Event.Interrupted interrupted : evidence.events(Event.Interrupted.class)) {
            return Optional.of("the run was interrupted by SIG%s".formatted(interrupted.signal()));
        }
        for (Event.RunFailed failed : evidence.events(Event.RunFailed.class)) {
            return Optional.of("the run could not continue: %s".formatted(failed.why()));
        }
        return evidence.journal().getLast().event() instanceof Event.RunEnded
                ? Optional.empty()
                : Optional.of("the journal is incomplete: the run did not finish");
    }

    /** Returns the given verdict, or an undecided one if the check holds but the run did not complete. */
    public static Verdict judged(Evidence evidence, Verdict verdict) {
        if (!(verdict instanceof Verdict.Holds holds)) {
            return verdict;
        }
        return why(evidence)
                .<Verdict>map(
                        why -> new Verdict.Undecided(holds.measured(), "until then it held, but %s.".formatted(why)))
                .orElse(holds);
    }
}
