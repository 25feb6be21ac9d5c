package muster.engine.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import muster.engine.application.ApplicationEvent;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ProbePrediction;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.ProbeCalls;

/** Runs with the probe wiki at 5 calls a second, and a fault at 10 s. */
public final class ProbedRuns {

    private static final long MILLI = 1_000_000;

    private ProbedRuns() {}

    /**
     * Returns a run that has not ended yet.
     *
     * @param fails tells by the milliseconds since the fault whether a call times out
     */
    public static EvidenceBuilder of(ApplicationImpact predicted, long holdSeconds, LongPredicate fails) {
        List<Operation> calls = new ArrayList<>();
        for (long at = 0; at < (holdSeconds + 30) * 1_000; at += 200) {
            boolean failed = fails.test(at - 10_000);
            calls.add(new Operation(
                    calls.size(),
                    0,
                    0,
                    Operation.Kind.FUNCTION,
                    "main",
                    null,
                    null,
                    "wiki",
                    at * MILLI,
                    at * MILLI,
                    (at + (failed ? 1_000 : 3)) * MILLI,
                    failed ? new Outcome.Unknown("no answer") : new Outcome.Acked(null, new LogPosition("probe", 0, 0)),
                    null,
                    "probe",
                    null));
        }
        return EvidenceBuilder.members(3)
                .probe(new ProbeCalls("wiki", "http://wiki.test/", calls))
                .steady("1", 0, 9_990)
                .event(
                        9_995,
                        new Event.OfApplications(new ApplicationEvent.ImpactPredicted(List.of(
                                new ProbePrediction("wiki", predicted, Duration.ofSeconds(110), Duration.ZERO)))))
                .killed(1, "m2", 10_000)
                .recovered(1, (10 + holdSeconds) * 1_000);
    }

    /** Returns a run in which the probe was predicted to be unaffected, and failed in this time since the fault. */
    public static EvidenceBuilder down(long fromMillis, long toMillis) {
        return of(ApplicationImpact.unaffected("docs/wiki", "elsewhere"), 20, at -> at >= fromMillis && at < toMillis);
    }
}
