package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import muster.engine.call.Operation;
import muster.engine.check.Gap;
import muster.engine.check.Gaps;
import muster.engine.check.Quantities;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * Determines the longest gaps without acknowledgements since the first fault: for all writes, all reads, and the writes of each endpoint
 * and each client.
 */
final class GapTable {

    /** With fewer calls, the longest gap depends more on the load than on the store. */
    private static final int NEEDED = 10;

    private GapTable() {}

    static List<Findings.Gap> of(Evidence evidence) {
        OperationList calls = evidence.calls();
        OperationList writes = calls.where(calls::mutates);
        OperationList reads = calls.where(index ->
                !calls.mutates(index) && !calls.kind(index).local() && calls.kind(index) != Operation.Kind.FUNCTION);
        List<Findings.Gap> gaps = new ArrayList<>();
        gaps.add(row("all", "writes", writes, evidence));
        gaps.add(row("all", "reads", reads, evidence));
        by(writes, writes::endpoint)
                .forEach((name, some) -> gaps.add(row("endpoint " + name, "writes", some, evidence)));
        by(writes, writes::client).forEach((name, some) -> gaps.add(row("client " + name, "writes", some, evidence)));
        return gaps;
    }

    /** Returns the longest gap of all writes. */
    static Findings.Gap writes(Evidence evidence) {
        OperationList calls = evidence.calls();
        return row("all", "writes", calls.where(calls::mutates), evidence);
    }

    /** Returns the longest gap of the writes to each endpoint. */
    static List<Findings.Gap> writesEach(Evidence evidence) {
        return endpoints(evidence, "writes", Operation.Kind::mutates);
    }

    /** Returns the longest gap of the local reads from each endpoint. */
    static List<Findings.Gap> answersEach(Evidence evidence) {
        return endpoints(evidence, "answers", Operation.Kind::local);
    }

    private static List<Findings.Gap> endpoints(Evidence evidence, String kind, Predicate<Operation.Kind> wanted) {
        OperationList all = evidence.calls();
        OperationList calls = all.where(index -> wanted.test(all.kind(index)));
        List<Findings.Gap> gaps = new ArrayList<>();
        by(calls, calls::endpoint).forEach((name, some) -> gaps.add(row(name, kind, some, evidence)));
        return gaps;
    }

    private static <K extends Comparable<K>> Map<K, OperationList> by(OperationList calls, IntFunction<K> name) {
        Map<K, OperationList.Selection> groups = new TreeMap<>();
        for (int index = 0; index < calls.size(); index++) {
            groups.computeIfAbsent(name.apply(index), fresh -> calls.select()).add(index);
        }
        Map<K, OperationList> lists = new TreeMap<>();
        groups.forEach((key, group) -> lists.put(key, group.list()));
        return lists;
    }

    private static Findings.Gap row(String of, String kind, OperationList calls, Evidence evidence) {
        if (calls.isEmpty()) {
            return new Findings.Gap(of, kind, 0, null, 0, 0, "no call was sent", false);
        }
        Optional<Gap> found = Gaps.longest(calls, evidence.judged(), evidence::stallNanosAt);
        if (found.isEmpty()) {
            String none = "none of %s was acknowledged".formatted(Quantities.count(calls.size(), "call"));
            return new Findings.Gap(of, kind, calls.size(), null, 0, 0, none, false);
        }
        Gap gap = found.get();
        return new Findings.Gap(
                of,
                kind,
                gap.attempts(),
                gap.window(),
                gap.leastNanos(),
                gap.mostNanos(),
                caveat(calls.size(), gap),
                gap.open());
    }

    private static @org.jspecify.annotations.Nullable String caveat(int calls, Gap gap) {
        if (gap.open()) {
            return "%s: it lasted more than %s".formatted(Findings.Gap.NOT_OVER, Quantities.length(gap.leastNanos()));
        }
        return calls < NEEDED ? "only %s; %d are needed".formatted(Quantities.count(calls, "call"), NEEDED) : null;
    }
}
