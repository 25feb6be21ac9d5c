package muster.postgres.reconcile.conflict;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.error.ClusterException;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.disk.DiskTable;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.conflict.UncomparedRows.Age;
import muster.postgres.reconcile.conflict.UndeclaredReferences.Source;
import muster.postgres.reconcile.conflict.UndeclaredReferences.Target;
import muster.postgres.reconcile.server.ChangedRelations;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;

/**
 * What a row of the losing server depends on, although no constraint says so: the other rows of its {@linkplain LoserTransactions transactions}, and
 * the rows that its {@linkplain UndeclaredReferences undeclared references} name. A row that does not arrive on the winner leaves marks, as hashes
 * on disk, and a row is held back if one of its conditions is marked.
 */
final class RowDependencies implements AutoCloseable {

    /** An id that names another row on the winner, or none. */
    private static final String DOUBTFUL = "doubtful";

    /** An id to which a row that stays on the winner refers. */
    private static final String IN_USE = "in use";

    private static final String TRANSACTION = "transaction";

    /** The value of each mark is the place in {@link #causes} of what left it first. */
    private final DiskTable marks = new DiskTable(1);

    private final List<String> causes = new ArrayList<>();
    private final Map<String, Integer> places = new HashMap<>();
    private final UndeclaredReferences references;
    private final LoserTransactions transactions;
    private final List<ComparedTable> uncompared;

    /** A mark that holds a row back, with the reason for a given cause. */
    record Condition(long mark, Function<String, String> reason) {}

    RowDependencies(SplitBrainSurvey survey, String database) {
        List<ComparedTable> compared = survey.tables(database);
        Map<String, ComparedTable> tables = new LinkedHashMap<>();
        Stream.of(survey.here(), survey.there())
                .flatMap(server -> server.catalog(database).logged().stream())
                .forEach(entry -> tables.putIfAbsent(entry.table().quoted(), entry.table()));
        this.references =
                new UndeclaredReferences(List.copyOf(tables.values()), compared, survey.constraints(database));
        ReferenceValues.restrict(survey, database, List.copyOf(tables.values()), references);
        this.transactions = new LoserTransactions(survey.here().branch());
        compared.forEach(table -> tables.remove(table.quoted()));
        this.uncompared = List.copyOf(tables.values());
    }

    /**
     * Leaves the marks of all that is not compared row by row.
     *
     * @param lost what the salvage lacks
     */
    void markUnsaved(SplitBrainSurvey survey, String database, List<Unsalvageable> lost) {
        try {
            transactions.read(survey.here(), database, lost, (xid, what) -> mark(transaction(xid), what));
            ChangedRelations ours = ChangedRelations.of(survey.here(), database);
            ChangedRelations theirs = ChangedRelations.of(survey.there(), database);
            for (ComparedTable table : uncompared) {
                if (ours.mayHave(table) || theirs.mayHave(table)) {
                    for (Target target : references.targets(table)) {
                        markDoubtfulIds(survey, table, target);
                    }
                }
                if (theirs.mayHave(table)) {
                    for (Source source : references.sources(table)) {
                        if (source.anyTable() || !source.targets().isEmpty()) {
                            UncomparedRows.read(
                                    survey.there(), table, source.column().name(), (value, age) -> {
                                        if (age != Age.UNCHANGED) {
                                            marks(IN_USE, source, value).forEach(mark -> mark(mark, table.title()));
                                        }
                                    });
                        }
                    }
                }
            }
        } catch (SQLException e) {
            throw new ClusterException(
                    PostgresError.TABLES_NOT_COMPARED.with(database, PostgresOutcomes.describe(e)), e);
        }
    }

    /** An id of such a table means the same on both servers only if both have its row from before the fork. */
    private void markDoubtfulIds(SplitBrainSurvey survey, ComparedTable table, Target target) throws SQLException {
        try (DiskTable common = new DiskTable(0)) {
            UncomparedRows.read(survey.there(), table, target.column(), (id, age) -> {
                if (age != Age.NEW) {
                    common.put(hash(DOUBTFUL, target, id));
                }
            });
            UncomparedRows.read(survey.here(), table, target.column(), (id, age) -> {
                if (age == Age.NEW || !common.contains(hash(DOUBTFUL, target, id))) {
                    marks(DOUBTFUL, target, id).forEach(mark -> mark(mark, table.title()));
                }
            });
        }
    }

    /** Remembers a differing row. All must be noted before the first is asked about. */
    void note(DifferingRow row) {
        transactions.note(row);
    }

    /** Returns the marks that hold a row back. */
    List<Condition> conditions(DifferingRow row) {
        List<Condition> conditions = new ArrayList<>();
        for (Source source : references.sources(row.table())) {
            List<String> column = List.of(source.column().name());
            if (row.difference().keyReused() || row.changes(column)) {
                row.here(column)
                        .ifPresent(value -> marks(DOUBTFUL, source, value.getFirst())
                                .forEach(mark -> conditions.add(new Condition(
                                        mark,
                                        table ->
                                                "its column %s looks like a reference to %s, where that id names another row on the winner, or none"
                                                        .formatted(column.getFirst(), table)))));
            }
        }
        for (Target target : references.targets(row.table())) {
            if (changesId(row, target)) {
                row.there(List.of(target.column()))
                        .ifPresent(id -> marks(IN_USE, target, id.getFirst())
                                .forEach(mark -> conditions.add(new Condition(
                                        mark,
                                        table -> "on the winner, a row of %s seems to refer to it".formatted(table)))));
            }
        }
        transactions
                .whole(row.difference())
                .forEach(xid -> conditions.add(new Condition(
                        transaction(xid),
                        what -> "its transaction %d also changed %s, and that change is not in salvage.sql"
                                .formatted(xid, what))));
        return conditions;
    }

    /** Returns the marks that a row leaves if the winner's version of it remains. */
    long[] effects(DifferingRow row) {
        Stream.Builder<Long> effects = Stream.builder();
        RowDifference difference = row.difference();
        for (Target target : references.targets(row.table())) {
            List<String> column = List.of(target.column());
            if (changesId(row, target) || difference.change() == RowChange.UNKNOWN) {
                row.here(column)
                        .ifPresent(id -> marks(DOUBTFUL, target, id.getFirst()).forEach(effects));
            }
            // A reference that names nothing on the loser would name the winner's new row.
            if (difference.change() == RowChange.ONLY_THERE) {
                row.there(column).ifPresent(id -> effects.add(hash(DOUBTFUL, target, id.getFirst())));
            }
        }
        for (Source source : references.sources(row.table())) {
            List<String> column = List.of(source.column().name());
            if (difference.keyReused() || row.changes(column)) {
                row.there(column)
                        .ifPresent(
                                value -> marks(IN_USE, source, value.getFirst()).forEach(effects));
            }
        }
        transactions.whole(difference).forEach(xid -> effects.add(transaction(xid)));
        return effects.build().mapToLong(Long::longValue).toArray();
    }

    /** Returns the transactions of a row that must arrive whole. */
    long[] wholeTransactions(RowDifference difference) {
        return transactions.whole(difference).toArray();
    }

    private static boolean changesId(DifferingRow row, Target target) {
        return row.difference().keyReused() || row.changes(List.of(target.column()));
    }

    /** @param cause what does not arrive, such as the name of a table */
    void mark(long mark, String cause) {
        if (!marks.contains(mark)) {
            marks.put(mark, places.computeIfAbsent(cause, _ -> {
                causes.add(cause);
                return causes.size() - 1;
            }));
        }
    }

    boolean isMarked(long mark) {
        return marks.contains(mark);
    }

    /** Returns the number of marks. */
    long size() {
        return marks.size();
    }

    /** Returns why a row is held back; empty if it is not. */
    Optional<String> reason(DifferingRow row) {
        return conditions(row).stream()
                .filter(condition -> marks.contains(condition.mark()))
                .findFirst()
                .map(condition -> condition.reason().apply(Objects.requireNonNull(causes.get((int)
                        marks.get(condition.mark(), 0)))));
    }

    private static Stream<Long> marks(String kind, Source source, String value) {
        return source.ids(value).stream()
                .flatMap(id -> Stream.concat(
                        source.targets().stream().map(target -> hash(kind, target, id)),
                        source.anyTable() || UndeclaredReferences.isUuid(id)
                                ? Stream.of(anyTable(kind, id))
                                : Stream.empty()));
    }

    private static Stream<Long> marks(String kind, Target target, String id) {
        return target.primary() || UndeclaredReferences.isUuid(id)
                ? Stream.of(hash(kind, target, id), anyTable(kind, id))
                : Stream.of(hash(kind, target, id));
    }

    private static long hash(String kind, Target target, String id) {
        return ValueHash.of(target.table().quoted(), List.of(kind, target.column()), List.of(id));
    }

    private static long anyTable(String kind, String id) {
        return ValueHash.of("", List.of(kind), List.of(id));
    }

    private static long transaction(long xid) {
        return ValueHash.of("", List.of(TRANSACTION), List.of(Long.toString(xid)));
    }

    @Override
    public void close() {
        marks.close();
        transactions.close();
    }
}
