package muster.postgres.reconcile.conflict;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.postgres.disk.DiskTable;
import muster.postgres.reconcile.survey.ComparedPages;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.reconcile.table.WinnerConstraints.Unique;

/**
 * The values of unique and exclusion constraints that the differing rows of the winner occupy. Where the columns do not show a violation, as with
 * an index on {@code lower(email)} or a partial one, both servers compute what they have indexed. Where that is impossible too, any two rows that
 * change the constraint's columns may collide.
 */
final class UniqueValues implements AutoCloseable {

    private static final String HERE = "here";
    private static final String THERE = "there";

    private final WinnerConstraints constraints;
    private final DiskTable taken = new DiskTable(0);

    /** The keys of the differing rows for which values may be computed. */
    private final DiskTable differing = new DiskTable(0);

    /** The hash of a row's indexed values, by the index, the server and the key. A row that cannot violate the index has none. */
    private final DiskTable indexed = new DiskTable(1);

    private final Map<Unique, IndexDefinition> computed = new HashMap<>();

    UniqueValues(WinnerConstraints constraints) {
        this.constraints = constraints;
    }

    /** Remembers a differing row. All rows of a table must be noted before {@link #compute}. */
    void note(DifferingRow row) {
        if (unique(row.table()).stream().anyMatch(unique -> needsServers(row.table(), unique))) {
            differing.put(key(row.table(), row.difference().key()));
        }
    }

    /** Lets both servers compute the indexed values of a table's differing rows. */
    void compute(SplitBrainSurvey survey, ComparedTable table) {
        // Keys that are no valid text could not be found again.
        if (survey.here().catalog(table.database()).rawBytes()) {
            return;
        }
        for (Unique unique : unique(table)) {
            if (needsServers(table, unique)) {
                // It fails for a function that needs a search path, for example.
                survey.attempt(table.database(), () -> compute(survey, table, unique));
            }
        }
    }

    /** Only an index that both servers have is known to accept the rows of both, and to call no code of another role. */
    private void compute(SplitBrainSurvey survey, ComparedTable table, Unique unique) throws SQLException {
        String database = table.database();
        Optional<IndexDefinition> index = IndexDefinition.read(survey.there().in(database), table, unique.index());
        if (index.isEmpty() || !index.equals(IndexDefinition.read(survey.here().in(database), table, unique.index()))) {
            return;
        }
        ComparedPages pages = ComparedPages.of(table, survey.here(), survey.there());
        for (String side : List.of(HERE, THERE)) {
            index.get()
                    .evaluate(
                            (side.equals(HERE) ? survey.here() : survey.there()).in(database), pages, (key, values) -> {
                                if (differing.contains(key(table, key))) {
                                    indexed.put(
                                            place(unique, side, key), ValueHash.of(unique.index(), List.of(), values));
                                }
                            });
        }
        computed.put(unique, index.get());
    }

    /** Remembers the values of a row that the winner still has when the inserts and updates begin. They are free only after its own statement. */
    void occupy(DifferingRow row) {
        for (Unique unique : unique(row.table())) {
            if (changes(row, unique)) {
                value(row, unique, THERE).ifPresent(taken::put);
            }
        }
    }

    /** Returns why the loser's version of a row does not fit beside the occupied values; empty if it does. */
    Optional<String> conflict(DifferingRow row) {
        List<Unique> violated = unique(row.table()).stream()
                .filter(unique -> row.difference().here() != null && changes(row, unique))
                .filter(unique ->
                        value(row, unique, HERE).filter(taken::contains).isPresent())
                .toList();
        if (violated.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                violated.stream().anyMatch(unique -> isCertain(row.table(), unique))
                        ? "another row on the winner has one of its unique values"
                        : "it may violate a constraint together with another row on the winner");
    }

    private boolean changes(DifferingRow row, Unique unique) {
        if (!computed.containsKey(unique)) {
            return row.changes(unique.columns());
        }
        return !value(row, unique, HERE).equals(value(row, unique, THERE))
                || (!isCertain(row.table(), unique) && row.changes(unique.columns()));
    }

    private Optional<Long> value(DifferingRow row, Unique unique, String side) {
        if (computed.containsKey(unique)) {
            long place = place(unique, side, row.difference().key());
            return indexed.contains(place) ? Optional.of(indexed.get(place, 0)) : Optional.empty();
        }
        Optional<List<String>> values = !isCertain(row.table(), unique)
                ? Optional.of(List.of())
                : side.equals(HERE) ? row.here(unique.columns()) : row.there(unique.columns());
        return values.map(each -> ValueHash.of(unique.index(), unique.columns(), each));
    }

    private boolean isCertain(ComparedTable table, Unique unique) {
        IndexDefinition index = computed.get(unique);
        return index == null ? DifferingRow.isExact(table, unique) : index.complete();
    }

    private static boolean needsServers(ComparedTable table, Unique unique) {
        return unique.partial() || !DifferingRow.isExact(table, unique);
    }

    /** Returns the constraints that rows with different keys can violate together. */
    private List<Unique> unique(ComparedTable table) {
        return constraints.unique(table).stream()
                .filter(unique -> !unique.primary() || !table.key().stream().allMatch(DifferingRow::hasOneText))
                .toList();
    }

    private static long key(ComparedTable table, List<String> key) {
        return ValueHash.of(table.quoted(), List.of(), key);
    }

    private static long place(Unique unique, String side, List<String> key) {
        return ValueHash.of(unique.index(), List.of(side), key);
    }

    @Override
    public void close() {
        taken.close();
        differing.close();
        indexed.close();
    }
}
