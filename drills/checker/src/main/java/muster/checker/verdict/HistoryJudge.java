package muster.checker.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import muster.checker.history.CallTable;
import muster.checker.model.HistoryEvidence;
import muster.checker.model.HistoryWording;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelledHistory;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import muster.checker.txn.AnomalyKind;
import muster.checker.verdict.HistoryVerdict.SearchProgress;
import org.jspecify.annotations.Nullable;

/** Decides one history, and collects the parts of its verdict. Use once. */
final class HistoryJudge {
    private static final int NAMED_KEYS = 5;

    private final ModelledHistory history;
    private final CallTable calls;
    private final SearchBudget budget;
    private final List<String> notes;
    private List<ShownOperation> witness = List.of();
    private @Nullable String violation;
    private @Nullable SearchProgress progress;
    private @Nullable IsolationResult isolation;
    private @Nullable Integer results;
    private @Nullable Integer untestedKeys;

    HistoryJudge(ModelledHistory history, SearchBudget budget) {
        this.history = history;
        this.budget = budget;
        calls = history.calls();
        notes = new ArrayList<>(history.notes());
    }

    HistoryVerdict decide() {
        if (history.model().transactional()) {
            return ofTransactions(IsolationResult.of(history, budget));
        }
        HistoryWording wording = new HistoryWording(history);
        return switch (history.decide(budget)) {
            case CheckerResult.Holds holds -> {
                String all = count(calls.size(), "operation")
                        + (history.keyed() ? " on " + count(holds.partitions(), "key") : "");
                yield holdsWithEvidence(
                        history.options().finalReads()
                                ? "After %s, nothing is lost or invented. Only the end was judged.".formatted(all)
                                : all + (calls.size() == 1 ? " is" : " are") + " linearizable.");
            }
            case CheckerResult.Broken(Violation found) -> {
                violation = found.type().name().toLowerCase(Locale.ROOT).replace('_', '-');
                witness = found.witness().stream()
                        .sorted()
                        .map(call -> ShownOperation.of(history, call))
                        .toList();
                notes.addAll(history.hints(found, budget));
                yield verdict(VerdictKind.BROKEN, wording.sentence(found));
            }
            case CheckerResult.Undecided open -> {
                progress =
                        new SearchProgress(open.limit().name().toLowerCase(Locale.ROOT), open.ordered(), open.calls());
                witness = List.of(ShownOperation.of(history, open.stuckAt()));
                yield verdict(
                        VerdictKind.UNDECIDED,
                        "The search ran out of %s. It ordered %s of %s that took effect, and did not get past %s, with %s under way."
                                .formatted(
                                        progress.limit(),
                                        grouped(open.ordered()),
                                        count(open.calls(), "operation"),
                                        wording.named(open.stuckAt()),
                                        count(open.concurrent(), "operation")));
            }
        };
    }

    private HistoryVerdict ofTransactions(IsolationResult found) {
        isolation = found;
        IsolationResult.ShownAnomaly gravest = found.violation().orElse(null);
        if (gravest != null) {
            violation = gravest.name();
            witness = gravest.witness();
            if (violation.equals(AnomalyKind.GARBAGE_READ.id())
                    && history.model() == ModelKind.RW_REGISTER
                    && history.options().initial() == null) {
                notes.add("If the registers started with that value, give it with --initial.");
            }
            return verdict(
                    VerdictKind.BROKEN,
                    "The history violates %s. %s".formatted(found.consistency(), gravest.headline()));
        }
        if (found.undecided().contains(found.consistency())) {
            progress = new SearchProgress(
                    "time",
                    0,
                    IntStream.range(0, calls.size()).filter(calls::ok).count());
            return verdict(
                    VerdictKind.UNDECIDED,
                    "The search for an order of the writes ran out of time. Until then it found nothing that %s forbids."
                            .formatted(found.consistency()));
        }
        return holdsWithEvidence("The history of %s on %s satisfies %s."
                .formatted(
                        count(calls.size(), "transaction"),
                        count(history.transactions().keys(), "key"),
                        found.consistency()));
    }

    private HistoryVerdict holdsWithEvidence(String sentence) {
        HistoryEvidence evidence = new HistoryEvidence(history);
        List<String> keys = evidence.untestedKeys();
        String lack = evidence.lack();
        results = evidence.results();
        untestedKeys = keys.size();
        if (lack != null) {
            return verdict(
                    VerdictKind.UNDECIDED, "Nothing in this history could have shown a violation: %s.".formatted(lack));
        }
        if (!keys.isEmpty()) {
            notes.add("Not tested, because no result could have shown a violation there: %s %s%s."
                    .formatted(
                            keys.size() == 1 ? "key" : "keys",
                            String.join(", ", keys.subList(0, Math.min(NAMED_KEYS, keys.size()))),
                            keys.size() > NAMED_KEYS ? " and " + grouped(keys.size() - NAMED_KEYS) + " more" : ""));
        }
        return verdict(VerdictKind.HOLDS, sentence);
    }

    private HistoryVerdict verdict(VerdictKind kind, String sentence) {
        long unknown = IntStream.range(0, calls.size())
                .filter(call -> calls.possible(call) && !calls.ok(call))
                .count();
        return new HistoryVerdict(
                kind,
                sentence,
                history.recorded().format().id(),
                history.model().id(),
                history.initialText(),
                calls.size(),
                (int) unknown,
                history.recorded().counts(),
                results,
                untestedKeys,
                violation,
                witness,
                progress,
                isolation,
                notes);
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
