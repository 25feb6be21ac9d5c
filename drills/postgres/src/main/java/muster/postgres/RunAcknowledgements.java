package muster.postgres;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.history.OperationList;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import org.jspecify.annotations.Nullable;

/** Finds the clients of a run that received acknowledgements for rows, in the run's recorded history. */
public final class RunAcknowledgements implements AcknowledgementLookup {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private final String schema;
    private final Instant zero;
    private final OperationList calls;

    /** @param evidence the evidence of a run on PostgreSQL */
    public RunAcknowledgements(Evidence evidence) {
        JournalEntry first = evidence.journal().getFirst();
        this.zero = first.wall().minusNanos(first.atNanos());
        this.schema = PostgresStore.schema(evidence.facts().run()) + ".";
        this.calls = evidence.calls();
    }

    @Override
    public Optional<String> of(String table, Map<String, @Nullable String> row) {
        String number = String.valueOf(row.get("op"));
        return table.startsWith(schema) && NUMBER.matcher(number).matches()
                ? calls.find(Long.parseLong(number))
                        .filter(op -> op.mutates() && op.settled().acknowledged())
                        .map(this::describe)
                : Optional.empty();
    }

    private String describe(Operation op) {
        return "client %d by %s, write %d, %s at %s, %.3f s into the run"
                .formatted(
                        op.client(),
                        op.endpoint(),
                        op.id(),
                        op.settled() instanceof Outcome.AckedLocally ? "acknowledged locally" : "acknowledged",
                        zero.plusNanos(op.returnNanos()),
                        op.returnNanos() / NANOS_PER_SECOND);
    }
}
