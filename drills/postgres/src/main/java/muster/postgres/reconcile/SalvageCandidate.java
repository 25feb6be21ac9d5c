package muster.postgres.reconcile;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.postgres.reconcile.WinnerConstraints.ForeignKey;
import muster.postgres.reconcile.WinnerConstraints.Unique;

/** A differing row by the hashes of its values. If it is not written to the winner, rows that depend on it are contested, too. */
final class SalvageCandidate {

    /** True if its statement precedes others that end references to it. */
    final boolean early;

    /** Values that must be free. */
    final long[] unique;

    /** Constraints whose free values must be known. */
    final long[] uncertain;

    /** Referenced values that must exist. */
    final long[] needs;

    /** Referenced values to which the row no longer refers. */
    final long[] frees;

    /** Referenced values that disappear. */
    final long[] removes;

    /** Referenced values that appear. */
    final long[] gives;

    SalvageCandidate(DifferingRow row, WinnerConstraints constraints) {
        ComparedTable table = row.table();
        boolean written = row.difference().here() != null;
        List<Unique> changed = unique(table, constraints).stream()
                .filter(each -> written && row.changes(each.columns()))
                .toList();
        unique = hashes(changed.stream()
                .filter(row::isExact)
                .flatMap(each -> row.here(each.columns()).stream()
                        .map(values -> ValueHash.of(table.quoted(), each.columns(), values))));
        uncertain = hashes(changed.stream()
                .filter(each -> !row.isExact(each))
                .map(each -> ValueHash.of(table.quoted(), each.columns(), List.of())));
        // If these columns did not change, the winner's row already refers to the same row.
        List<ForeignKey> references = constraints.references(table).stream()
                .filter(key -> row.changes(key.columns()))
                .toList();
        needs = hashes(references.stream().flatMap(key -> referred(key, row.here(key.columns()))));
        frees = hashes(references.stream().flatMap(key -> referred(key, row.there(key.columns()))));
        List<ForeignKey> referrers = constraints.referrers(table).stream()
                .filter(key -> row.difference().keyReused()
                        || !row.here(key.parentColumns()).equals(row.there(key.parentColumns())))
                .toList();
        removes = hashes(referrers.stream().flatMap(key -> referred(key, row.there(key.parentColumns()))));
        gives = hashes(referrers.stream().flatMap(key -> referred(key, row.here(key.parentColumns()))));
        early = written
                ? !Arrays.equals(removes, gives)
                : referrers.stream().anyMatch(key -> key.restricts() && constraints.isCyclic(key.table()));
    }

    /** Returns the constraints that rows with different keys can violate together. */
    static List<Unique> unique(ComparedTable table, WinnerConstraints constraints) {
        return constraints.unique(table).stream()
                .filter(unique -> !unique.primary() || !table.key().stream().allMatch(DifferingRow::hasOneText))
                .toList();
    }

    private static Stream<Long> referred(ForeignKey key, Optional<List<String>> values) {
        return values.stream().map(each -> ValueHash.of(key.parent(), key.parentColumns(), each));
    }

    private static long[] hashes(Stream<Long> hashes) {
        return hashes.mapToLong(Long::longValue).toArray();
    }
}
