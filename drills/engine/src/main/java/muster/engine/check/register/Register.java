package muster.engine.check.register;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import muster.engine.history.Operation;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/** The calls on one register, grouped by the value that they wrote or read. */
final class Register {

    private final String key;
    private final OperationList ops;
    private final ValueClusters clusters;
    private long calls;

    /**
     * @param ops the register's calls; at least one
     */
    Register(OperationList ops) {
        this.key = ops.getFirst().key();
        this.ops = ops;
        this.clusters = new ValueClusters(ops);
    }

    LinearizabilityResult decide() {
        int[] readPlaces = new int[ops.size()];
        int count = 0;
        for (int index = 0; index < ops.size(); index++) {
            if (!ops.mutates(index) || comparisonFailed(index)) {
                readPlaces[count++] = index;
            } else if (!clusters.add(index)) {
                return new LinearizabilityResult.UnsupportedHistory("the value %s was written twice to %s"
                        .formatted(ops.get(index).argument(), key));
            }
        }
        LinearizabilityResult.Violated violated = gather(readPlaces, count);
        if (violated == null) {
            violated = chain();
        }
        if (violated != null) {
            return violated;
        }
        List<ValueBlock> blocks = new ArrayList<>();
        violated = blocks(blocks);
        if (violated == null) {
            violated = ZoneConflictSearch.conflict(key, blocks);
        }
        return violated == null ? new LinearizabilityResult.Linearizable(calls, 1) : violated;
    }

    /** Assigns every read to the value that it returned. */
    private LinearizabilityResult.@Nullable Violated gather(int[] reads, int count) {
        for (int i = 0; i < count; i++) {
            int index = reads[i];
            if (!ops.acknowledged(index)) {
                continue;
            }
            calls++;
            int value = ops.valueNumber(index);
            if (ops.mutates(index) && value == ops.expectedNumber(index)) {
                Operation op = ops.get(index);
                return new LinearizabilityResult.Violated(
                        key, RegisterViolationText.refusedComparison(op, ObservedValues.value(op)), List.of(op));
            }
            int cluster = clusters.of(value);
            if (cluster == ValueClusters.NONE) {
                Operation op = ops.get(index);
                return new LinearizabilityResult.Violated(
                        key, RegisterViolationText.neverWritten(op, ObservedValues.value(op)), List.of(op));
            }
            if (refused(cluster)) {
                Operation op = ops.get(index);
                Operation write = write(cluster);
                return new LinearizabilityResult.Violated(
                        key,
                        RegisterViolationText.refusedWrite(op, ObservedValues.value(op), write),
                        List.of(write, op));
            }
            clusters.read(cluster, index);
        }
        return null;
    }

    /**
     * Links each successful compare-and-set to the value that it replaced. A compare-and-set with an unknown outcome certainly succeeded if
     * its value was read. Then the value that it replaced was written as well, and so on.
     */
    private LinearizabilityResult.@Nullable Violated chain() {
        ArrayDeque<Integer> surely = new ArrayDeque<>();
        for (int cluster = 1; cluster < clusters.size(); cluster++) {
            if (ops.acknowledged(clusters.write(cluster))) {
                clusters.observe(cluster);
            }
            if (clusters.observed(cluster)) {
                calls++;
                if (swapped(cluster)) {
                    surely.add(cluster);
                }
            }
        }
        while (!surely.isEmpty()) {
            int cluster = surely.remove();
            int index = clusters.write(cluster);
            int old = clusters.of(ops.expectedNumber(index));
            if (old == ValueClusters.NONE) {
                Operation swap = ops.get(index);
                return new LinearizabilityResult.Violated(
                        key, RegisterViolationText.neverWritten(swap, swap.expected()), List.of(swap));
            }
            if (refused(old)) {
                Operation swap = ops.get(index);
                Operation write = write(old);
                return new LinearizabilityResult.Violated(
                        key, RegisterViolationText.refusedWrite(swap, swap.expected(), write), List.of(write, swap));
            }
            if (clusters.next(old) != ValueClusters.NONE) {
                Operation swap = ops.get(index);
                Operation other = write(clusters.next(old));
                return new LinearizabilityResult.Violated(
                        key, RegisterViolationText.replacedTwice(swap, other), List.of(other, swap));
            }
            clusters.link(old, cluster);
            if (old != ValueClusters.INITIAL && !clusters.observed(old)) {
                clusters.observe(old);
                calls++;
                if (swapped(old)) {
                    surely.add(old);
                }
            }
        }
        return null;
    }

    private LinearizabilityResult.@Nullable Violated blocks(List<ValueBlock> blocks) {
        int linked = (int)
                IntStream.range(1, clusters.size()).filter(clusters::observed).count();
        for (int head = 0; head < clusters.size(); head++) {
            if (head != ValueClusters.INITIAL && (!clusters.observed(head) || swapped(head))) {
                continue;
            }
            ValueBlock block = new ValueBlock(ops, head == ValueClusters.INITIAL);
            for (int cluster = head; cluster != ValueClusters.NONE; cluster = clusters.next(cluster)) {
                linked -= cluster == ValueClusters.INITIAL ? 0 : 1;
                ValueBlock.Reversal reversal = block.append(clusters, cluster);
                if (reversal != null) {
                    return new LinearizabilityResult.Violated(
                            key,
                            RegisterViolationText.reversed(reversal),
                            List.of(reversal.earlier(), reversal.later()));
                }
            }
            blocks.add(block);
        }
        return linked == 0 ? null : cycle();
    }

    /**
     * Returns the violation for compare-and-sets that replaced each other's values in a cycle, so that none of them can have been the
     * first.
     */
    private LinearizabilityResult.Violated cycle() {
        List<Operation> circle = IntStream.range(1, clusters.size())
                .filter(cluster ->
                        clusters.observed(cluster) && swapped(cluster) && clusters.next(cluster) != ValueClusters.NONE)
                .limit(4)
                .mapToObj(this::write)
                .toList();
        return new LinearizabilityResult.Violated(key, RegisterViolationText.circle(circle), circle);
    }

    private Operation write(int cluster) {
        return Objects.requireNonNull(ops.get(clusters.write(cluster)));
    }

    private boolean refused(int cluster) {
        return cluster != ValueClusters.INITIAL && ops.refused(clusters.write(cluster));
    }

    private boolean swapped(int cluster) {
        return cluster != ValueClusters.INITIAL && ops.kind(clusters.write(cluster)) == Operation.Kind.COMPARE_AND_SET;
    }

    private boolean comparisonFailed(int index) {
        return ops.kind(index) == Operation.Kind.COMPARE_AND_SET && ops.acknowledged(index) && !ops.wrote(index);
    }
}
