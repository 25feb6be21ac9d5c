package muster.engine.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import muster.checker.search.IndexSort;
import muster.checker.search.LongIntMap;
import muster.engine.call.Balances;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Transfer;
import muster.engine.check.register.ObservedValues;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * Finds linearizable snapshots of the bank that lack a transfer which was acknowledged before they were sent. Their total is right, so only
 * the store's own order shows it: the transfers of an account, sorted by their positions in the log, give each balance that it ever had.
 *
 * <p>A snapshot is stale if all its balances are such ones, and one of them was gone when the snapshot was sent. A snapshot that may have
 * seen a transfer which the store lost later is not judged.
 */
final class StaleSnapshots {
    /** The balances of one account over time. Version n is the balance after its first n transfers. */
    private static final class AccountVersions {

        private final LongIntMap lastVersionOfBalance = new LongIntMap(16);
        private int versions;
        private long balance;
        /** The highest version that an acknowledged transfer has made so far, and that transfer. */
        private int required;

        private int requiredBy;

        AccountVersions() {
            lastVersionOfBalance.put(0, 0);
        }

        int append(long amount) {
            balance += amount;
            lastVersionOfBalance.put(balance, ++versions);
            return versions;
        }

        void require(int version, int transfer) {
            if (version > required) {
                required = version;
                requiredBy = transfer;
            }
        }
    }

    /** A transfer that took effect, and the versions of its two accounts after it. */
    private record AppliedTransfer(AccountVersions from, int fromVersion, AccountVersions to, int toVersion) {}

    private final OperationList transfers;
    private final @Nullable AppliedTransfer[] applied;
    private final Map<String, AccountVersions> accounts = new TreeMap<>();
    /** For each epoch: when the first transfer that it acknowledged and lost was sent. */
    private final Map<Long, Long> firstLostNanos = new HashMap<>();
    /** When the first transfer was sent that may have taken effect, and has no position. */
    private long firstUnplacedNanos = Long.MAX_VALUE;
    /** The epoch whose transfers are all known; 0 if there is none. */
    private long finalEpoch;

    private final Evidence evidence;

    private StaleSnapshots(Evidence evidence) {
        this.evidence = evidence;
        OperationList calls = evidence.calls();
        transfers = calls.where(index -> calls.kind(index) == Operation.Kind.TRANSFER && !calls.refused(index));
        applied = new AppliedTransfer[transfers.size()];
        long[] epochs = new long[transfers.size()];
        long[] positions = new long[transfers.size()];
        for (int index = 0; index < transfers.size(); index++) {
            LogPosition answer = ObservedValues.stamp(transfers.get(index));
            int row = evidence.state().indexOf(transfers, index);
            LogPosition stamp = !evidence.readBack()
                    ? answer
                    : row < 0 ? null : evidence.state().stamp(row);
            if (stamp != null) {
                epochs[index] = stamp.epoch();
                positions[index] = stamp.position();
                finalEpoch = evidence.readBack() ? Math.max(finalEpoch, stamp.epoch()) : 0;
            } else {
                firstUnplacedNanos = Math.min(firstUnplacedNanos, transfers.sentNanos(index));
                if (answer != null) {
                    firstLostNanos.merge(answer.epoch(), transfers.sentNanos(index), Math::min);
                }
            }
        }
        int[] byPosition = IndexSort.of(positions.length, index -> positions[index]);
        for (int place : IndexSort.of(epochs.length, index -> epochs[byPosition[index]])) {
            if (epochs[byPosition[place]] > 0) {
                apply(byPosition[place]);
            }
        }
    }

    private void apply(int index) {
        Transfer.parse(Objects.requireNonNullElse(transfers.get(index).argument(), ""))
                .ifPresent(transfer -> {
                    AccountVersions from = accounts.computeIfAbsent(transfer.from(), _ -> new AccountVersions());
                    AccountVersions to = accounts.computeIfAbsent(transfer.to(), _ -> new AccountVersions());
                    applied[index] = new AppliedTransfer(
                            from, from.append(-transfer.amount()), to, to.append(transfer.amount()));
                });
    }

    /** Returns the verdict if a snapshot is stale. */
    static Optional<Verdict> violation(Evidence evidence) {
        OperationList calls = evidence.calls();
        OperationList snapshots =
                calls.where(index -> calls.kind(index) == Operation.Kind.SNAPSHOT && calls.acknowledged(index));
        return snapshots.isEmpty()
                ? Optional.empty()
                : new StaleSnapshots(evidence).sweep(snapshots.sorted(snapshots::sentNanos));
    }

    private Optional<Verdict> sweep(OperationList snapshots) {
        int[] byReturn = IndexSort.of(transfers.size(), transfers::returnNanos);
        int returned = 0;
        int stale = 0;
        List<Operation> witness = List.of();
        for (Operation snapshot : snapshots) {
            for (;
                    returned < byReturn.length && transfers.returnNanos(byReturn[returned]) < snapshot.sentNanos();
                    returned++) {
                AppliedTransfer transfer = applied[byReturn[returned]];
                if (transfer != null) {
                    transfer.from().require(transfer.fromVersion(), byReturn[returned]);
                    transfer.to().require(transfer.toVersion(), byReturn[returned]);
                }
            }
            Operation missed = mayHaveSeenLostTransfer(snapshot) ? null : missedTransfer(snapshot);
            if (missed != null && stale++ == 0) {
                witness = List.of(missed, snapshot);
            }
        }
        if (stale == 0) {
            return Optional.empty();
        }
        Operation transfer = witness.getFirst();
        Operation snapshot = witness.getLast();
        return Optional.of(Verdict.Broken.ofCalls(
                evidence,
                "%s of %s stale"
                        .formatted(
                                Quantities.grouped(stale), Quantities.count(snapshots.size(), "linearizable snapshot")),
                "The snapshot of client %d from %s at %s lacks transfer %d (%s), which was acknowledged %s before the snapshot was sent."
                        .formatted(
                                snapshot.client(),
                                snapshot.endpoint(),
                                Quantities.moment(evidence, snapshot.sentNanos()),
                                transfer.id(),
                                transfer.argument(),
                                Quantities.length(snapshot.sentNanos() - transfer.returnNanos())),
                witness));
    }

    private boolean mayHaveSeenLostTransfer(Operation snapshot) {
        long epoch = Objects.requireNonNull(ObservedValues.stamp(snapshot)).epoch();
        long since = finalEpoch > 0 && epoch >= finalEpoch
                ? firstLostNanos.getOrDefault(epoch, Long.MAX_VALUE)
                : firstUnplacedNanos;
        return since <= snapshot.returnNanos();
    }

    private @Nullable Operation missedTransfer(Operation snapshot) {
        Map<String, Long> balances = Balances.parse(Objects.requireNonNullElse(ObservedValues.value(snapshot), ""))
                .orElseThrow()
                .accounts();
        AccountVersions behind = null;
        for (Map.Entry<String, AccountVersions> account : accounts.entrySet()) {
            int version = account.getValue().lastVersionOfBalance.get(balances.getOrDefault(account.getKey(), 0L));
            if (version == LongIntMap.NONE) {
                return null;
            }
            behind = version < account.getValue().required ? account.getValue() : behind;
        }
        return behind == null ? null : transfers.get(behind.requiredBy);
    }
}
