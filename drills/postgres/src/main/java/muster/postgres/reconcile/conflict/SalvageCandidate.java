package muster.postgres.reconcile.conflict;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.reconcile.table.WinnerConstraints.ForeignKey;

/** A differing row by the hashes of its values. If it is not written to the winner, rows that depend on it are contested, too. */
final class SalvageCandidate {

    /** True if its statement may precede others that end references to it, and nothing defers the check. */
    final boolean early;

    final boolean deletes;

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
        deletes = row.difference().here() == null;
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
        early = !deletes
                ? !Arrays.equals(removes, gives)
                : referrers.stream().anyMatch(key -> key.restricts() && constraints.isCyclic(key.table()));
    }

    private static Stream<Long> referred(ForeignKey key, Optional<List<String>> values) {
        return values.stream().map(each -> ValueHash.of(key.parent(), key.parentColumns(), each));
    }

    private static long[] hashes(Stream<Long> hashes) {
        return hashes.mapToLong(Long::longValue).toArray();
    }
}
