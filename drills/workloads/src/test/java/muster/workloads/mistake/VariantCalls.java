package muster.workloads.mistake;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import org.jspecify.annotations.Nullable;

/** Writes the history of one variant by hand. Times are milliseconds; the workload's fault lasts from 1 000 to 2 000. */
public final class VariantCalls {
    public static final Outcome TIMED_OUT = new Outcome.Unknown("no answer");

    private final ComparedWorkload program;
    private Variant variant;
    private final EvidenceBuilder evidence = EvidenceBuilder.members(3)
            .event(1_000, new Event.StepStarted("2", Event.StepStarted.PROVOKE, "1 s"))
            .event(2_000, new Event.StepEnded("2", "ended"))
            .ended(60_000);
    private long next;

    public VariantCalls(ComparedWorkload program, Variant variant) {
        this.program = program;
        this.variant = variant;
    }

    public static Outcome ok(Object value) {
        return new Outcome.Acked(value.toString(), new LogPosition("m1", 0, 0));
    }

    /**
     * Adds an operation, and returns its id.
     *
     * @param call the function, and after a space its values
     */
    @CanIgnoreReturnValue
    public long add(@Nullable Long parent, int client, String call, long from, long to, Outcome outcome) {
        String[] words = call.split(" ", 2);
        evidence.op(new Operation(
                next,
                client,
                next,
                Operation.Kind.FUNCTION,
                variant.name(),
                words.length > 1 ? words[1] : null,
                null,
                "m1",
                from * 1_000_000,
                from * 1_000_000,
                to * 1_000_000,
                outcome,
                null,
                words[0],
                parent));
        return next++;
    }

    /** Makes the following calls those of another variant. */
    public void continueWith(Variant other) {
        variant = other;
    }

    public Evidence evidence() {
        return evidence.build();
    }

    VariantResult judge() {
        return program.judge(new VariantHistory(variant, evidence.build()));
    }

    /** Returns the verdicts of the program's checks on this history, in which the other variants did nothing. */
    List<String> verdicts() {
        return program.checks().stream()
                .map(check -> check.evaluate(evidence.build()).kind().toString())
                .toList();
    }
}
