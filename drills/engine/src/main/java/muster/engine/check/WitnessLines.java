package muster.engine.check;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import muster.engine.evidence.Evidence;

/** Collects the lines of a witness together with the ids of the calls that they name. Not thread-safe. */
final class WitnessLines {
    /** The most calls of one kind that get a line. */
    static final int MOST = 20;

    private final List<String> lines = new ArrayList<>();
    private final Set<Long> ids = new LinkedHashSet<>();
    private final Evidence evidence;

    WitnessLines(Evidence evidence) {
        this.evidence = evidence;
    }

    /** Adds each call with its start and end. */
    WitnessLines calls(List<Operation> calls) {
        calls.forEach(call -> add(call, OperationText.call(evidence, call)));
        return this;
    }

    /** Adds the responses to the first writes, each followed by what became of it. */
    WitnessLines writes(List<Operation> writes, String fate) {
        writes.stream()
                .limit(MOST)
                .forEach(write -> add(write, (OperationText.acknowledgement(evidence, write) + " " + fate).strip()));
        return this;
    }

    /** Adds the first rows that the read-back found and that no call wrote. */
    WitnessLines rows(List<RecoveredWrite> rows) {
        rows.stream()
                .limit(MOST)
                .forEach(row -> line("the store has the row %s, which no call wrote".formatted(row.describe())));
        return this;
    }

    /** Adds a line that names no call of the run. */
    WitnessLines line(String line) {
        lines.add(line);
        return this;
    }

    private void add(Operation call, String line) {
        lines.add(line);
        ids.add(call.id());
    }

    Verdict.Broken broken(String measured, String why) {
        return new Verdict.Broken(measured, why, lines, List.copyOf(ids));
    }
}
