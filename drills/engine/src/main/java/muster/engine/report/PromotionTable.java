package muster.engine.report;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import muster.engine.check.WriteAccounting;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/** Creates a table of a run's promotions: the settings, the lost writes, and the latency of writes before each promotion. */
final class PromotionTable {

    private static final String SETTINGS = "settings";

    private final Evidence evidence;
    private final OperationList wrote;
    private final BitSet missing;
    private String settings = "unchanged";
    private @Nullable String synchronousCommit;
    private long sinceNanos;

    private PromotionTable(Evidence evidence, WriteAccounting accounting) {
        this.evidence = evidence;
        OperationList calls = evidence.calls();
        wrote = calls.where(calls::wrote);
        missing = accounting.missing().ids();
    }

    /** Returns the rows; none if the drill started fewer than two promotions, because a single one is covered by the rest of the report. */
    static List<PromotionRound> of(Drill drill, Evidence evidence, WriteAccounting accounting) {
        List<PromotionRound> rounds =
                new PromotionTable(evidence, accounting).rounds(drill.injects().iterator());
        return rounds.size() > 1 ? rounds : List.of();
    }

    private List<PromotionRound> rounds(Iterator<Step.Inject> injects) {
        List<PromotionRound> rounds = new ArrayList<>();
        long last = 0;
        long broken = 0;
        for (JournalEntry entry : evidence.journal()) {
            if (entry.event() instanceof Event.StepStarted step && step.name().equals("inject") && injects.hasNext()) {
                injects.next().synchronousCommit().ifPresent(level -> synchronousCommit = level);
            }
            if (entry.event() instanceof Event.FaultVerified verified
                    && fault(verified.injection()).equals(SETTINGS)) {
                settings = verified.evidence();
                sinceNanos = verified.proof().toNanos();
            }
            if (entry.event() instanceof Event.FaultIntended intended
                    && !intended.fault().equals(SETTINGS)) {
                broken = entry.atNanos();
            }
            if (entry.event() instanceof Event.ActionStarted action
                    && action.action().equals("promote")) {
                rounds.add(round(action.member(), last, broken, entry.atNanos()));
                last = entry.atNanos();
            }
        }
        return rounds;
    }

    private String fault(int injection) {
        return evidence.events(Event.FaultIntended.class).stream()
                .filter(intended -> intended.injection() == injection)
                .map(Event.FaultIntended::fault)
                .findFirst()
                .orElse("");
    }

    private PromotionRound round(String member, long lastNanos, long brokenNanos, long orderedNanos) {
        OperationList acknowledgedWrites =
                wrote.where(index -> wrote.returnNanos(index) > lastNanos && wrote.returnNanos(index) <= orderedNanos);
        long gone = acknowledgedWrites
                .where(index -> missing.get(Math.toIntExact(acknowledgedWrites.id(index))))
                .size();
        long[] latencies = IntStream.range(0, acknowledgedWrites.size())
                .filter(index -> acknowledgedWrites.sentNanos(index) >= sinceNanos
                        && acknowledgedWrites.returnNanos(index) < brokenNanos)
                .mapToLong(index -> acknowledgedWrites.doneNanos(index) - acknowledgedWrites.sentNanos(index))
                .sorted()
                .toArray();
        OptionalLong first = IntStream.range(0, wrote.size())
                .filter(index -> wrote.sentNanos(index) > brokenNanos && wrote.returnNanos(index) > orderedNanos)
                .mapToLong(index -> wrote.returnNanos(index) - orderedNanos)
                .min();
        return new PromotionRound(
                settings,
                member,
                acknowledgedWrites.size(),
                gone,
                latencies.length == 0 ? -1 : latencies[latencies.length / 2],
                first.orElse(-1),
                synchronousCommit);
    }
}
