package muster.checker.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.CodedHistory;
import muster.checker.search.InternedModel;
import muster.checker.search.Linearizability;
import muster.checker.search.Model;
import muster.checker.search.SearchBudget;

/** Runs the search on the calls of a table. */
final class TableSearch {
    private TableSearch() {}

    /**
     * @param models creates the model of one partition from its calls
     * @param meaning translates a call for the model; asked only for calls that may have had an effect or a result
     */
    static <S, C> CheckerResult check(
            CallTable table,
            List<int[]> partitions,
            Function<int[], Model<S, C>> models,
            IntFunction<C> meaning,
            SearchBudget budget) {
        List<CodedHistory> histories = new ArrayList<>();
        if (budget.rounds() == 0) {
            return EarliestViolation.NOT_SEARCHED;
        }
        for (int[] calls : partitions) {
            InternedModel<S, C> machine = new InternedModel<>(models.apply(calls));
            CodedHistory history = new CodedHistory(machine, calls.length);
            for (int call : calls) {
                if (table.possible(call) || table.status(call) == CallStatus.MISMATCH) {
                    history.add(call, machine.code(meaning.apply(call)), table.start(call), table.end(call));
                }
            }
            histories.add(history);
        }
        return Linearizability.check(histories, budget);
    }
}
