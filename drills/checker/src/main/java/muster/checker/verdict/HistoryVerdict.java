package muster.checker.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import muster.checker.history.CallTable;
import muster.checker.history.EventCounts;
import muster.checker.model.HistoryEvidence;
import muster.checker.model.HistoryWording;
import muster.checker.model.ModelledHistory;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one history.
 *
 * @param verdict it holds only with evidence
 * @param sentence what was found
 * @param initial the state before the first operation
 * @param operations the number of invocations of clients
 * @param unknown how many of them may or may not have taken effect
 * @param events what became of each line of the file
 * @param evidence how many operations have a result that could have broken the history; null if it is broken, or the search did not end
 * @param untestedKeys how many keys have no such result; null in the same cases
 * @param violation the kind of the violation, such as "stale"; null unless broken
 * @param witness the operations that show the violation, or the one at which an undecided search stood, in the order of the file
 * @param progress how far the search came; null unless its budget ended
 * @param notes what was assumed or left out
 */
public record HistoryVerdict(
        VerdictKind verdict,
        String sentence,
        String format,
        String model,
        String initial,
        int operations,
        int unknown,
        EventCounts events,
        @Nullable Integer evidence,
        @Nullable Integer untestedKeys,
        @Nullable String violation,
        List<ShownOperation> witness,
        @Nullable SearchProgress progress,
        List<String> notes) {
    private static final int NAMED_KEYS = 5;

    public HistoryVerdict {
        witness = List.copyOf(witness);
        notes = List.copyOf(notes);
    }

    /**
     * How far an undecided search came.
     *
     * @param limit time or memory
     * @param ordered the number of operations for which an order was found
     * @param of the number of operations that certainly took effect
     */
    public record SearchProgress(String limit, long ordered, long of) {}

    /** Decides a history. */
    public static HistoryVerdict of(ModelledHistory history, SearchBudget budget) {
        HistoryWording wording = new HistoryWording(history);
        List<String> notes = new ArrayList<>(history.notes());
        CheckerResult result = history.decide(budget);
        VerdictKind verdict = VerdictKind.HOLDS;
        String sentence;
        String kind = null;
        List<Integer> witness = List.of();
        SearchProgress progress = null;
        Integer results = null;
        Integer untested = null;
        CallTable calls = history.calls();
        switch (result) {
            case CheckerResult.Holds holds -> {
                HistoryEvidence evidence = new HistoryEvidence(history);
                List<String> keys = evidence.untestedKeys();
                String lack = evidence.lack();
                results = evidence.results();
                untested = keys.size();
                if (lack != null) {
                    verdict = VerdictKind.UNDECIDED;
                    sentence = "Nothing in this history could have shown a violation: %s.".formatted(lack);
                } else {
                    sentence = "%s%s %s linearizable."
                            .formatted(
                                    count(calls.size(), "operation"),
                                    history.keyed() ? " on " + count(holds.partitions(), "key") : "",
                                    calls.size() == 1 ? "is" : "are");
                    if (!keys.isEmpty()) {
                        notes.add(untestedNote(keys));
                    }
                }
            }
            case CheckerResult.Broken(Violation violation) -> {
                verdict = VerdictKind.BROKEN;
                sentence = wording.sentence(violation);
                kind = violation.type().name().toLowerCase(Locale.ROOT).replace('_', '-');
                witness = violation.witness();
                notes.addAll(history.hints(violation, budget));
            }
            case CheckerResult.Undecided open -> {
                verdict = VerdictKind.UNDECIDED;
                progress =
                        new SearchProgress(open.limit().name().toLowerCase(Locale.ROOT), open.ordered(), open.calls());
                sentence =
                        "The search ran out of %s. It ordered %s of %s that took effect, and did not get past %s, with %s under way."
                                .formatted(
                                        progress.limit(),
                                        grouped(open.ordered()),
                                        count(open.calls(), "operation"),
                                        wording.named(open.stuckAt()),
                                        count(open.concurrent(), "operation"));
                witness = List.of(open.stuckAt());
            }
        }
        return new HistoryVerdict(
                verdict,
                sentence,
                history.recorded().format().id(),
                history.model().id(),
                history.initialText(),
                calls.size(),
                (int) IntStream.range(0, calls.size())
                        .filter(call -> calls.possible(call) && !calls.ok(call))
                        .count(),
                history.recorded().counts(),
                results,
                untested,
                kind,
                witness.stream()
                        .sorted()
                        .map(call -> ShownOperation.of(history, call))
                        .toList(),
                progress,
                notes);
    }

    private static String untestedNote(List<String> keys) {
        return "Not tested, because no result could have shown a violation there: %s %s%s."
                .formatted(
                        keys.size() == 1 ? "key" : "keys",
                        String.join(", ", keys.subList(0, Math.min(NAMED_KEYS, keys.size()))),
                        keys.size() > NAMED_KEYS ? " and " + grouped(keys.size() - NAMED_KEYS) + " more" : "");
    }

    private static String count(long number, String noun) {
        return grouped(number) + " " + noun + (number == 1 ? "" : "s");
    }

    private static String grouped(long number) {
        return number < 1000
                ? Long.toString(number)
                : grouped(number / 1000) + " "
                        + Long.toString(1000 + number % 1000).substring(1);
    }
}
