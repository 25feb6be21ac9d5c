package muster.checker.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.checker.search.SearchAttempt.Ending;

/**
 * Decides whether calls are linearizable (Herlihy and Wing 1990). The problem is NP-complete, so a check can end undecided; it is never
 * wrong. Partitions take turns, so that a hard one does not hide a violation in an easy one.
 */
public final class Linearizability {
    private Linearizability() {}

    /** Decides a history of any model. The result names calls by their indexes in the list. */
    public static <S, C> CheckerResult check(Model<S, C> model, List<TimedCall<C>> calls, SearchBudget budget) {
        Map<Object, InternedModel<S, C>> machines = new HashMap<>();
        Map<Object, CodedHistory> partitions = new LinkedHashMap<>();
        int index = 0;
        for (TimedCall<C> call : calls) {
            Object partition = model.partition(call.call());
            InternedModel<S, C> machine = machines.computeIfAbsent(partition, _ -> new InternedModel<>(model));
            partitions
                    .computeIfAbsent(partition, _ -> new CodedHistory(machine, 4))
                    .add(index++, machine.code(call.call()), call.start(), call.end());
        }
        return check(List.copyOf(partitions.values()), budget);
    }

    /** Decides independent partitions. The result names calls by their ids. */
    public static CheckerResult check(List<CodedHistory> partitions, SearchBudget budget) {
        List<SearchPortfolio> open = new ArrayList<>();
        long calls = 0;
        for (CodedHistory partition : partitions) {
            CallSchedule schedule = new CallSchedule(partition);
            calls += schedule.size;
            open.add(new SearchPortfolio(schedule, budget));
        }
        List<SearchPortfolio> undecided = new ArrayList<>();
        for (int round = 1; !open.isEmpty(); round++) {
            List<SearchPortfolio> again = new ArrayList<>();
            for (SearchPortfolio search : open) {
                Ending ending = search.nextRound();
                if (ending == Ending.NO_ORDER) {
                    return new CheckerResult.Broken(
                            new WitnessShrinker(search.schedule(), budget, search.furthest()).shrink());
                }
                if (ending != Ending.ORDER_FOUND) {
                    (ending == Ending.GAVE_UP ? again : undecided).add(search);
                }
            }
            if (!again.isEmpty() && (budget.expired() || round >= budget.rounds())) {
                again.addAll(undecided);
                return undecided(CheckerResult.Limit.TIME, again, calls);
            }
            open = again;
        }
        return undecided.isEmpty()
                ? new CheckerResult.Holds(calls, partitions.size())
                : undecided(CheckerResult.Limit.MEMORY, undecided, calls);
    }

    private static CheckerResult undecided(CheckerResult.Limit limit, List<SearchPortfolio> searches, long calls) {
        long left = searches.stream()
                .mapToLong(search -> search.schedule().size - search.furthest())
                .sum();
        CallSchedule first = searches.getFirst().schedule();
        int position = searches.getFirst().furthest();
        return new CheckerResult.Undecided(limit, calls - left, calls, first.id(position), first.concurrent(position));
    }
}
