package muster.engine.run;

import java.util.SplittableRandom;
import muster.engine.cluster.Call;
import muster.engine.drill.Workload;
import muster.engine.history.Operation;
import muster.engine.history.Transfer;

/** Generates transfers between accounts, each with a unique amount, and reads of all accounts. */
final class BankOperations implements OperationGenerator {

    private final Workload workload;

    BankOperations(Workload workload) {
        this.workload = workload;
    }

    @Override
    public Call next(long id, int client, SplittableRandom random) {
        int percentile = random.nextInt(100);
        if (percentile < workload.readsPercent()) {
            return new Call(id, Operation.Kind.SNAPSHOT, Call.ALL_ACCOUNTS, null, null);
        }
        if (percentile < workload.readsPercent() + workload.localReadsPercent()) {
            return local(id, random);
        }
        int from = random.nextInt(workload.keys());
        int to = (from + 1 + random.nextInt(workload.keys() - 1)) % workload.keys();
        return new Call(
                id,
                Operation.Kind.TRANSFER,
                Call.ALL_ACCOUNTS,
                new Transfer("a" + from, "a" + to, id + 1).text(),
                null);
    }

    @Override
    public Call local(long id, SplittableRandom random) {
        return new Call(id, Operation.Kind.LOCAL_SNAPSHOT, Call.ALL_ACCOUNTS, null, null);
    }

    @Override
    public void ended(Operation op) {
        // The next call does not depend on earlier results.
    }
}
