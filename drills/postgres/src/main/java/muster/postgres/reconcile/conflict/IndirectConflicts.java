package muster.postgres.reconcile.conflict;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.postgres.disk.DiskTable;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.ForeignKeyGraph;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.RowVersion;
import muster.postgres.reconcile.table.SqlText;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.reconcile.table.WinnerConstraints.ForeignKey;

/**
 * Finds rows of the losing server that the winner did not change, but that do not fit there, or would mean something else there. A row written on one
 * server can violate a constraint only together with a row that differs between the servers. So it is enough to know these, and each is remembered
 * by hashes of its values. Two values with the same hash can only make a row contested that is not. The hashes are on disk: there can be millions of
 * such rows.
 */
public final class IndirectConflicts implements AutoCloseable {

    private static final int BATCH = 50_000;

    private static final String CASCADES = "its deletion would cascade to the rows on the winner that refer to it";

    private final WinnerConstraints constraints;
    private final ForeignKeyGraph references;
    private final ForeignKeyGraph loserReferences;
    private final RowDependencies dependencies;
    private final UniqueValues unique;

    /** Referenced values that the winner lacks, or that mean another row there. */
    private final DiskTable missing = new DiskTable(0);

    /** Referenced values to which rows of the winner will still refer. */
    private final DiskTable referenced = new DiskTable(0);

    /** Referenced values to which differing rows of the winner refer now. */
    private final DiskTable referencedNow = new DiskTable(0);

    /** Referenced values to which differing rows of the winner still refer after the first deletions. */
    private final DiskTable referencedLater = new DiskTable(0);

    /** Referenced values to which rows of the winner refer until the last deletions. */
    private final DiskTable referencedLast = new DiskTable(0);

    /** The tables whose deletions follow those of all tables that refer to them. */
    private final Set<String> afterReferrers = new HashSet<>();

    /** Referenced values that disappear with a candidate. */
    private final DiskTable removed = new DiskTable(0);

    private final Set<String> lost = new LinkedHashSet<>();

    /** Candidates that are checked together. */
    private final List<Pending> batch = new ArrayList<>();

    private IndirectConflicts(SplitBrainSurvey survey, String database) {
        constraints = survey.constraints(database);
        references = survey.references(database);
        loserReferences = survey.here().references(database);
        dependencies = new RowDependencies(survey, database);
        unique = new UniqueValues(constraints);
    }

    /**
     * Compares all tables of one database.
     *
     * @param folder see {@link SplitBrainSurvey#compareOnce}
     * @param unsaved what the salvage lacks
     */
    public static IndirectConflicts of(
            SplitBrainSurvey survey, String database, Path folder, List<Unsalvageable> unsaved) throws IOException {
        IndirectConflicts rows = new IndirectConflicts(survey, database);
        boolean complete = false;
        try {
            List<ComparedTable> tables = survey.tables(database);
            for (ComparedTable table : tables) {
                survey.compareOnce(table, folder, difference -> rows.note(table, difference));
                if (rows.lost.contains(table.quoted())) {
                    rows.unique.compute(survey, table);
                }
            }
            survey.readUncomparedReferrers(database, rows::refer);
            rows.dependencies.markUnsaved(
                    survey,
                    database,
                    Stream.concat(unsaved.stream(), survey.unreadTables(database).stream())
                            .toList());
            for (ComparedTable table : tables) {
                survey.compareOnce(table, folder, difference -> rows.noteWrite(table, difference));
            }
            for (ComparedTable table : tables) {
                survey.compareOnce(table, folder, difference -> rows.markKept(table, difference));
            }
            // Each contested row can make others contested, and a contested deletion frees no value.
            long known = -1;
            while (known != rows.effects()) {
                known = rows.effects();
                rows.findRemaining(survey, tables, folder);
                for (ComparedTable table : tables) {
                    if (rows.lost.contains(table.quoted())) {
                        survey.compareOnce(table, folder, difference -> rows.keepContested(table, difference));
                    }
                }
                rows.checkBatch();
            }
            complete = true;
            return rows;
        } finally {
            if (!complete) {
                rows.close();
            }
        }
    }

    private void findRemaining(SplitBrainSurvey survey, List<ComparedTable> tables, Path folder) throws IOException {
        Set<String> ordered = new HashSet<>();
        for (ComparedTable table : references.order(tables).reversed()) {
            if (constraints.referrers(table).stream().allMatch(key -> ordered.contains(key.table()))) {
                afterReferrers.add(table.quoted());
            }
            survey.compareOnce(table, folder, difference -> noteRemaining(table, difference));
            ordered.add(table.quoted());
        }
    }

    private void noteWrite(ComparedTable table, RowDifference difference) {
        dependencies.note(new DifferingRow(table, difference));
    }

    private void markKept(ComparedTable table, RowDifference difference) {
        if (!isCandidate(difference)) {
            Arrays.stream(dependencies.effects(new DifferingRow(table, difference)))
                    .forEach(mark -> dependencies.mark(mark, table.title()));
        }
    }

    /** Returns the transactions of a row that must arrive whole. */
    public long[] wholeTransactions(RowDifference difference) {
        return dependencies.wholeTransactions(difference);
    }

    @Override
    public void close() {
        dependencies.close();
        unique.close();
        Stream.of(missing, referenced, referencedNow, referencedLater, referencedLast, removed)
                .forEach(DiskTable::close);
    }

    /** Returns the tables with rows that a rewind would discard, by their quoted names. */
    public Set<String> lostTables() {
        return lost;
    }

    private void note(ComparedTable table, RowDifference difference) {
        DifferingRow row = new DifferingRow(table, difference);
        unique.note(row);
        boolean discarded = difference.change().lostByRewindHere();
        if (discarded) {
            lost.add(table.quoted());
        }
        SalvageCandidate candidate = new SalvageCandidate(row, constraints);
        add(referencedNow, candidate.frees);
        if (isCandidate(difference)) {
            add(removed, candidate.removes);
        } else {
            keep(candidate);
        }
    }

    /** Remembers the values of a row that the winner still has when the inserts and updates begin. */
    private void noteRemaining(ComparedTable table, RowDifference difference) {
        if (difference.there() == null || isDeletedFirst(table, difference)) {
            return;
        }
        DifferingRow row = new DifferingRow(table, difference);
        long[] frees = new SalvageCandidate(row, constraints).frees;
        add(referencedLater, frees);
        if (difference.here() == null) {
            add(referencedLast, frees);
        }
        unique.occupy(row);
    }

    /**
     * True for a deletion that precedes all inserts and updates, so that these can reuse its unique values. It is never contested. The other
     * deletions come last, because rows refer to them until then.
     */
    public boolean isDeletedFirst(ComparedTable table, RowDifference difference) {
        DifferingRow row = new DifferingRow(table, difference);
        if (difference.change() != RowChange.DELETED_HERE
                || fixedReason(row).isPresent()
                || dependencies.reason(row).isPresent()) {
            return false;
        }
        SalvageCandidate candidate = new SalvageCandidate(row, constraints);
        boolean ordered = afterReferrers.contains(table.quoted()) && !candidate.early;
        return !any(ordered ? referencedLater : referencedNow, candidate.removes);
    }

    /** True if a row of the losing server is written to the winner, unless it is contested. */
    private static boolean isCandidate(RowDifference difference) {
        return difference.change().lostByRewindHere() && !difference.change().conflicts();
    }

    /** Remembers a reference that the winner keeps. */
    private void refer(ForeignKey key, List<String> values) {
        long hash = ValueHash.of(key.parent(), key.parentColumns(), values);
        // There can be many more references than candidates.
        if (removed.contains(hash)) {
            referenced.put(hash);
            referencedNow.put(hash);
        }
    }

    /** Remembers the effects on other rows if the winner's version remains. */
    private void keep(SalvageCandidate candidate) {
        add(missing, candidate.gives);
        add(referenced, candidate.frees);
    }

    /** Remembers all effects of a row whose version on the winner remains. */
    private void keep(Pending row) {
        row.kept = true;
        keep(row.candidate);
        Arrays.stream(row.effects).forEach(mark -> dependencies.mark(mark, row.table.title()));
    }

    /** A row with the marks of {@link RowDependencies} that hold it back, and those that it leaves then. */
    private static final class Pending {
        final ComparedTable table;
        final SalvageCandidate candidate;
        final long[] conditions;
        final long[] effects;
        boolean kept;

        Pending(DifferingRow row, WinnerConstraints constraints, RowDependencies dependencies) {
            table = row.table();
            candidate = new SalvageCandidate(row, constraints);
            conditions = dependencies.conditions(row).stream()
                    .mapToLong(RowDependencies.Condition::mark)
                    .toArray();
            effects = dependencies.effects(row);
        }
    }

    private void keepContested(ComparedTable table, RowDifference difference) {
        if (!isCandidate(difference)) {
            return;
        }
        DifferingRow row = new DifferingRow(table, difference);
        Pending pending = new Pending(row, constraints, dependencies);
        if (fixedReason(row).or(() -> unique.conflict(row)).isPresent()) {
            keep(pending);
            return;
        }
        batch.add(pending);
        if (batch.size() == BATCH) {
            checkBatch();
        }
    }

    /** Keeps the contested rows of the batch, and those that depend on them, whatever their order. */
    private void checkBatch() {
        Map<Long, List<Pending>> dependents = new HashMap<>();
        for (Pending each : batch) {
            Stream.of(each.candidate.needs, each.candidate.removes, each.conditions)
                    .flatMapToLong(Arrays::stream)
                    .forEach(value -> dependents
                            .computeIfAbsent(value, _ -> new ArrayList<>())
                            .add(each));
        }
        Deque<Pending> unchecked = new ArrayDeque<>(batch);
        batch.clear();
        while (!unchecked.isEmpty()) {
            Pending row = unchecked.remove();
            if (!row.kept
                    && (reason(row.table, row.candidate).isPresent()
                            || Arrays.stream(row.conditions).anyMatch(dependencies::isMarked))) {
                Stream.of(
                                Arrays.stream(row.candidate.gives).filter(value -> !missing.contains(value)),
                                Arrays.stream(row.candidate.frees).filter(value -> !referenced.contains(value)),
                                Arrays.stream(row.effects).filter(mark -> !dependencies.isMarked(mark)))
                        .flatMapToLong(values -> values)
                        .forEach(value -> unchecked.addAll(dependents.getOrDefault(value, List.of())));
                keep(row);
            }
        }
    }

    /** Returns how many values are known that can make a row contested because another one is. */
    private long effects() {
        return missing.size()
                + referenced.size()
                + referencedLater.size()
                + referencedLast.size()
                + dependencies.size();
    }

    /** Returns why a row cannot simply be written to the winner; empty if it can. */
    public Optional<String> reason(ComparedTable table, RowDifference difference) {
        if (difference.change().conflicts()) {
            return Optional.of(difference.conflict());
        }
        DifferingRow row = new DifferingRow(table, difference);
        return fixedReason(row)
                .or(() -> unique.conflict(row))
                .or(() -> reason(table, new SalvageCandidate(row, constraints)))
                .or(() -> dependencies.reason(row));
    }

    /** Returns a reason that depends on other rows. */
    private Optional<String> reason(ComparedTable table, SalvageCandidate candidate) {
        if (any(missing, candidate.needs)) {
            return Optional.of(
                    "on the winner, the row that it refers to is missing, or is another row with the same key");
        }
        if (!isHeld(candidate)) {
            return Optional.empty();
        }
        return Optional.of(
                candidate.deletes && !references.guards(table).isEmpty()
                        ? CASCADES
                        : "other rows on the winner refer to it");
    }

    /** Returns a reason that depends on no other row. */
    private Optional<String> fixedReason(DifferingRow row) {
        ComparedTable table = row.table();
        RowDifference difference = row.difference();
        RowVersion here = difference.here();
        if (here == null) {
            return references.cascadesUnseen(table, loserReferences) ? Optional.of(CASCADES) : Optional.empty();
        }
        if (!constraints.referrers(table).isEmpty()
                && new SqlText(table, constraints.identities(table)).replaces(difference)) {
            return Optional.of("its identity column differs, and other rows may refer to it");
        }
        for (int i = 0; i < table.columns().size(); i++) {
            String value = here.values().get(i);
            if (value != null && !constraints.hasValue(table.columns().get(i), value)) {
                return Optional.of("on the winner, the type %s lacks one of its values"
                        .formatted(table.columns().get(i).type()));
            }
        }
        return Optional.empty();
    }

    private boolean isHeld(SalvageCandidate candidate) {
        if (candidate.deletes) {
            // It follows all updates, but not all other deletions.
            return any(referenced, candidate.removes) || (candidate.early && any(referencedLast, candidate.removes));
        }
        return any(candidate.early ? referencedNow : referenced, candidate.removes);
    }

    private static boolean any(DiskTable known, long[] hashes) {
        return Arrays.stream(hashes).anyMatch(known::contains);
    }

    private static void add(DiskTable known, long[] hashes) {
        Arrays.stream(hashes).forEach(known::put);
    }
}
