package muster.postgres.reconcile;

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
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.postgres.disk.DiskTable;
import muster.postgres.reconcile.WinnerConstraints.ForeignKey;
import muster.postgres.reconcile.WinnerConstraints.Unique;

/**
 * Finds rows of the losing server that the winner did not change, but that do not fit there, or would mean something else there. A row written on one
 * server can violate a constraint only together with a row that differs between the servers. So it is enough to know these, and each is remembered
 * by hashes of its values. Two values with the same hash can only make a row contested that is not. The hashes are on disk: there can be millions of
 * such rows.
 */
final class IndirectConflicts implements AutoCloseable {

    private static final int BATCH = 50_000;

    private final WinnerConstraints constraints;
    private final ForeignKeyGraph references;

    /** Unique values that the winner's rows have, or that it has until a later statement. */
    private final DiskTable taken = new DiskTable(0);

    /** Referenced values that the winner lacks, or that mean another row there. */
    private final DiskTable missing = new DiskTable(0);

    /** Referenced values to which rows of the winner will still refer. */
    private final DiskTable referenced = new DiskTable(0);

    /** Referenced values to which differing rows of the winner refer now. */
    private final DiskTable referencedNow = new DiskTable(0);

    /** Referenced values to which differing rows of the winner still refer after the first deletions. */
    private final DiskTable referencedLater = new DiskTable(0);

    /** The tables whose deletions follow those of all tables that refer to them. */
    private final Set<String> afterReferrers = new HashSet<>();

    /** Referenced values that disappear with a candidate. */
    private final DiskTable removed = new DiskTable(0);

    /** Constraints whose columns changed, so that it is unknown which values are free. */
    private final Set<Long> uncertain = new HashSet<>();

    private final Set<String> lost = new LinkedHashSet<>();

    /** Candidates that are checked together. */
    private final List<Candidate> batch = new ArrayList<>();

    private IndirectConflicts(WinnerConstraints constraints, ForeignKeyGraph references) {
        this.constraints = constraints;
        this.references = references;
    }

    /**
     * Compares all tables of one database.
     *
     * @param folder see {@link SplitBrainSurvey#compareOnce}
     */
    static IndirectConflicts of(SplitBrainSurvey survey, String database, Path folder) throws IOException {
        IndirectConflicts rows = new IndirectConflicts(survey.constraints(database), survey.references(database));
        boolean complete = false;
        try {
            for (ComparedTable table : survey.tables(database)) {
                survey.compareOnce(table, folder, difference -> rows.note(table, difference));
            }
            survey.readUncomparedReferrers(database, rows::refer);
            Set<String> ordered = new HashSet<>();
            for (ComparedTable table :
                    rows.references.order(survey.tables(database)).reversed()) {
                if (rows.constraints.referrers(table).stream().allMatch(key -> ordered.contains(key.table()))) {
                    rows.afterReferrers.add(table.quoted());
                }
                survey.compareOnce(table, folder, difference -> rows.noteRemaining(table, difference));
                ordered.add(table.quoted());
            }
            List<ComparedTable> related =
                    survey.tables(database).stream().filter(rows::isRelated).toList();
            // Each contested row can make others contested.
            long known = -1;
            while (known != rows.effects()) {
                known = rows.effects();
                for (ComparedTable table : related) {
                    survey.compareOnce(table, folder, difference -> rows.keepContested(table, difference));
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

    @Override
    public void close() {
        Stream.of(taken, missing, referenced, referencedNow, referencedLater, removed)
                .forEach(DiskTable::close);
    }

    /** Returns the tables with rows that a rewind would discard, by their quoted names. */
    Set<String> lostTables() {
        return lost;
    }

    private void note(ComparedTable table, RowDifference difference) {
        DifferingRow row = new DifferingRow(table, difference);
        boolean discarded = difference.change().lostByRewindHere();
        if (discarded) {
            lost.add(table.quoted());
        }
        Candidate candidate = new Candidate(row);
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
        add(referencedLater, new Candidate(row).frees);
        for (Unique unique : unique(table)) {
            // The old value of a row that the loser changed is free only after its statement.
            if (row.changes(unique.columns())) {
                uncertain.add(hash(table.quoted(), unique.columns(), List.of()));
                row.there(unique.columns())
                        .ifPresent(values -> taken.put(hash(table.quoted(), unique.columns(), values)));
            }
        }
    }

    /**
     * True for a deletion that precedes all inserts and updates, so that these can reuse its unique values. It is never contested. The other
     * deletions come last, because rows refer to them until then.
     */
    boolean isDeletedFirst(ComparedTable table, RowDifference difference) {
        DifferingRow row = new DifferingRow(table, difference);
        if (difference.change() != RowChange.DELETED_HERE || fixedReason(row).isPresent()) {
            return false;
        }
        Candidate candidate = new Candidate(row);
        boolean ordered = afterReferrers.contains(table.quoted()) && !candidate.early;
        return !any(ordered ? referencedLater : referencedNow, candidate.removes);
    }

    /** True if a row of the losing server is written to the winner, unless it is contested. */
    private static boolean isCandidate(RowDifference difference) {
        return difference.change().lostByRewindHere() && !difference.change().conflicts();
    }

    /** Remembers a reference that the winner keeps. */
    private void refer(ForeignKey key, List<String> values) {
        long hash = hash(key.parent(), key.parentColumns(), values);
        // There can be many more references than candidates.
        if (removed.contains(hash)) {
            referenced.put(hash);
            referencedNow.put(hash);
        }
    }

    /** Remembers the effects on other rows if the winner's version remains. */
    private void keep(Candidate candidate) {
        add(missing, candidate.gives);
        add(referenced, candidate.frees);
    }

    /** True if contested rows of a table can make other rows contested. */
    private boolean isRelated(ComparedTable table) {
        return lost.contains(table.quoted())
                && !(constraints.references(table).isEmpty()
                        && constraints.referrers(table).isEmpty());
    }

    private void keepContested(ComparedTable table, RowDifference difference) {
        if (!isCandidate(difference)) {
            return;
        }
        DifferingRow row = new DifferingRow(table, difference);
        Candidate candidate = new Candidate(row);
        if (fixedReason(row).isPresent()) {
            keep(candidate);
            return;
        }
        batch.add(candidate);
        if (batch.size() == BATCH) {
            checkBatch();
        }
    }

    /** Keeps the contested rows of the batch, and those that depend on them, whatever their order. */
    private void checkBatch() {
        Map<Long, List<Candidate>> dependents = new HashMap<>();
        for (Candidate each : batch) {
            LongStream.concat(Arrays.stream(each.needs), Arrays.stream(each.removes))
                    .forEach(value -> dependents
                            .computeIfAbsent(value, _ -> new ArrayList<>())
                            .add(each));
        }
        Deque<Candidate> unchecked = new ArrayDeque<>(batch);
        batch.clear();
        while (!unchecked.isEmpty()) {
            Candidate candidate = unchecked.remove();
            if (reason(candidate).isPresent()) {
                LongStream.concat(
                                Arrays.stream(candidate.gives).filter(value -> !missing.contains(value)),
                                Arrays.stream(candidate.frees).filter(value -> !referenced.contains(value)))
                        .forEach(value -> unchecked.addAll(dependents.getOrDefault(value, List.of())));
                keep(candidate);
            }
        }
    }

    /** Returns how many values are known that can make a row contested because another one is. */
    private long effects() {
        return missing.size() + referenced.size();
    }

    /** Returns the constraints that rows with different keys can violate together. */
    private List<Unique> unique(ComparedTable table) {
        return constraints.unique(table).stream()
                .filter(unique -> !unique.primary() || !table.key().stream().allMatch(DifferingRow::hasOneText))
                .toList();
    }

    /** A differing row by the hashes of its values. If it is not written to the winner, rows that depend on it are contested, too. */
    private final class Candidate {

        /** True if its statement precedes others that end references to it. */
        private final boolean early;

        /** Values that must be free. */
        private final long[] unique;

        /** Constraints that must not be {@link IndirectConflicts#uncertain}. */
        private final long[] uncertain;

        /** Referenced values that must exist. */
        private final long[] needs;

        /** Referenced values to which the row no longer refers. */
        private final long[] frees;

        /** Referenced values that disappear. */
        private final long[] removes;

        /** Referenced values that appear. */
        private final long[] gives;

        Candidate(DifferingRow row) {
            ComparedTable table = row.table();
            boolean written = row.difference().here() != null;
            List<Unique> changed = unique(table).stream()
                    .filter(each -> written && row.changes(each.columns()))
                    .toList();
            unique = hashes(changed.stream()
                    .filter(row::isExact)
                    .flatMap(each -> row.here(each.columns()).stream()
                            .map(values -> hash(table.quoted(), each.columns(), values))));
            uncertain = hashes(changed.stream()
                    .filter(each -> !row.isExact(each))
                    .map(each -> hash(table.quoted(), each.columns(), List.of())));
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

        private static Stream<Long> referred(ForeignKey key, Optional<List<String>> values) {
            return values.stream().map(each -> hash(key.parent(), key.parentColumns(), each));
        }

        private static long[] hashes(Stream<Long> hashes) {
            return hashes.mapToLong(Long::longValue).toArray();
        }
    }

    /** Returns why a row cannot simply be written to the winner; empty if it can. */
    Optional<String> reason(ComparedTable table, RowDifference difference) {
        if (difference.change().conflicts()) {
            return Optional.of(difference.conflict());
        }
        DifferingRow row = new DifferingRow(table, difference);
        return fixedReason(row).or(() -> reason(new Candidate(row)));
    }

    /** Returns a reason that depends on other rows. */
    private Optional<String> reason(Candidate candidate) {
        if (any(taken, candidate.unique)) {
            return Optional.of("another row on the winner has one of its unique values");
        }
        if (Arrays.stream(candidate.uncertain).anyMatch(uncertain::contains)) {
            return Optional.of("it may violate a constraint together with another row on the winner");
        }
        if (any(missing, candidate.needs)) {
            return Optional.of(
                    "on the winner, the row that it refers to is missing, or is another row with the same key");
        }
        return isHeld(candidate) ? Optional.of("other rows on the winner refer to it") : Optional.empty();
    }

    /** Returns a reason that depends on no other row. */
    private Optional<String> fixedReason(DifferingRow row) {
        ComparedTable table = row.table();
        RowDifference difference = row.difference();
        RowVersion here = difference.here();
        if (here == null) {
            return references.cascade(table)
                    ? Optional.of("its deletion would cascade to the rows on the winner that refer to it")
                    : Optional.empty();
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

    private boolean isHeld(Candidate candidate) {
        return any(candidate.early ? referencedNow : referenced, candidate.removes);
    }

    private static boolean any(DiskTable known, long[] hashes) {
        return Arrays.stream(hashes).anyMatch(known::contains);
    }

    private static void add(DiskTable known, long[] hashes) {
        Arrays.stream(hashes).forEach(known::put);
    }

    /** Computes the 64-bit hash FNV-1a (Fowler, Noll, Vo) of a table, its columns and their values. It is never 0, which {@link DiskTable} excludes. */
    private static long hash(String table, List<String> columns, List<String> values) {
        long hash = 0xcbf29ce484222325L;
        for (String text : List.of(table, String.join("\0", columns), String.join("\0", values))) {
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            hash = (hash ^ 0xffff) * 0x100000001b3L;
        }
        return hash == 0 ? 1 : hash;
    }
}
