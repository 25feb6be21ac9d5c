package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Balances;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.Transfer;
import muster.engine.check.register.ObservedValues;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * The sum of all account balances is the same in every snapshot, from whichever member: 0, because every account starts at 0. Each transfer
 * has a unique amount, so a wrong sum identifies the half-applied transfer. A linearizable snapshot also has every transfer that was
 * acknowledged before it ({@link StaleSnapshots}). Undecided if fewer than ten snapshots succeeded, if no transfer
 * was acknowledged, or if a snapshot is not a valid list of balances.
 */
@JsonTypeName("bank")
public record BankInvariant() implements Check {

    private static final int NEEDED = 10;

    @Override
    public String id() {
        return "bank";
    }

    @Override
    public String allows() {
        return "the same total in every snapshot";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        OperationList snapshots = snapshots(evidence);
        OperationList.Selection selection = snapshots.select();
        for (int index = 0; index < snapshots.size(); index++) {
            OptionalLong sum = sum(snapshots.get(index));
            if (sum.isEmpty()) {
                return new Verdict.Undecided(
                        "not measured", "Call %d did not return a list of balances.".formatted(snapshots.id(index)));
            }
            if (sum.getAsLong() != 0) {
                selection.add(index);
            }
        }
        OperationList wrong = selection.list();
        String measured = "%s of %s wrong"
                .formatted(Quantities.grouped(wrong.size()), Quantities.count(snapshots.size(), "snapshot"));
        if (!wrong.isEmpty()) {
            return broken(evidence, wrong, measured);
        }
        Optional<Verdict> stale = StaleSnapshots.violation(evidence);
        if (stale.isPresent()) {
            return stale.get();
        }
        if (snapshots.size() < NEEDED) {
            return new Verdict.Undecided(
                    measured,
                    "Only %s answered; %d are needed."
                            .formatted(
                                    snapshots.size() == 1
                                            ? "1 snapshot was"
                                            : Quantities.grouped(snapshots.size()) + " snapshots were",
                                    NEEDED));
        }
        OperationList calls = evidence.calls();
        long moved = calls.where(index -> calls.kind(index) == Operation.Kind.TRANSFER && calls.wrote(index))
                .size();
        if (moved == 0) {
            return new Verdict.Undecided(measured, "No transfer was acknowledged, so the total was not tested.");
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        "The total was the same in %s, over %s."
                                .formatted(
                                        Quantities.count(snapshots.size(), "snapshot"),
                                        Quantities.count(moved, "acknowledged transfer"))));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        OperationList snapshots = snapshots(evidence);
        TreeMap<String, long[]> byMember = new TreeMap<>();
        for (int index = 0; index < snapshots.size(); index++) {
            String from = snapshots.kind(index).local() ? snapshots.endpoint(index) : "linearizable";
            long[] counted = byMember.computeIfAbsent(from, fresh -> new long[2]);
            counted[0]++;
            counted[1] += sum(snapshots.get(index)).orElse(0) == 0 ? 0 : 1;
        }
        return Optional.of(new CheckFigures(
                List.of("Snapshots from", "Answered", "Wrong"),
                byMember.entrySet().stream()
                        .map(member -> CheckFigures.row(
                                member.getKey(),
                                Quantities.grouped(member.getValue()[0]),
                                Quantities.grouped(member.getValue()[1])))
                        .toList()));
    }

    private static OperationList snapshots(Evidence evidence) {
        OperationList calls = evidence.calls();
        OperationList snapshots = calls.where(index -> calls.acknowledged(index)
                && (calls.kind(index) == Operation.Kind.SNAPSHOT
                        || calls.kind(index) == Operation.Kind.LOCAL_SNAPSHOT));
        return snapshots.sorted(snapshots::sentNanos);
    }

    /** Returns the sum of all balances in a snapshot; empty if the snapshot is not valid. */
    private static OptionalLong sum(Operation snapshot) {
        @Nullable String text = ObservedValues.value(snapshot);
        return Balances.parse(text == null ? "" : text).stream()
                .mapToLong(Balances::sum)
                .findFirst();
    }

    private static Verdict broken(Evidence evidence, OperationList wrong, String measured) {
        Operation first = wrong.getFirst();
        long sum = sum(first).orElseThrow();
        @Nullable Operation half = findPartialTransfer(evidence, first, sum);
        List<Operation> witness = Stream.concat(
                        Stream.ofNullable(half), wrong.stream().limit(WitnessLines.MOST))
                .toList();
        String sentence = "All accounts together held %s in the snapshot of client %d from %s at %s; %s."
                .formatted(
                        sum,
                        first.client(),
                        first.endpoint(),
                        Quantities.moment(evidence, first.sentNanos()),
                        half == null
                                ? "no single transfer explains it"
                                : "transfer %d of client %d (%s, %s) was %s"
                                        .formatted(
                                                half.id(),
                                                half.client(),
                                                half.argument(),
                                                outcome(half),
                                                sum < 0 ? "debited but not credited" : "credited but not debited"));
        return Verdict.Broken.ofCalls(evidence, measured, sentence, witness);
    }

    /**
     * Returns the transfer whose half-application explains a wrong sum; null if no single transfer sent before the snapshot's response
     * does.
     */
    private static @Nullable Operation findPartialTransfer(Evidence evidence, Operation snapshot, long sum) {
        OperationList calls = evidence.calls();
        return IntStream.range(0, calls.size())
                .filter(index ->
                        calls.kind(index) == Operation.Kind.TRANSFER && calls.sentNanos(index) < snapshot.returnNanos())
                .mapToObj(calls::get)
                .filter(op -> Transfer.parse(Objects.requireNonNull(op.argument()))
                        .filter(transfer -> transfer.amount() == Math.abs(sum))
                        .isPresent())
                .findFirst()
                .orElse(null);
    }

    private static String outcome(Operation op) {
        return switch (op.settled()) {
            case Outcome.Acked acked -> "acknowledged";
            case Outcome.AckedLocally acked -> "acknowledged with a warning";
            case Outcome.Refused refused -> "refused";
            case Outcome.Unknown unknown -> "unanswered";
        };
    }
}
