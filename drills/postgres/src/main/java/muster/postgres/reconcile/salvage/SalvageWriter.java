package muster.postgres.reconcile.salvage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.json.Json;
import muster.engine.storage.Folders;
import muster.postgres.reconcile.conflict.IndirectConflicts;
import muster.postgres.reconcile.server.ServerConnector;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.ForeignKeyGraph;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.RowVersion;
import muster.postgres.reconcile.table.SqlText;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.wal.Lsn;
import org.jspecify.annotations.Nullable;

/**
 * Writes every row to disk that a rewind of the losing server would discard. For each database, {@code salvage.sql} has the rows that the
 * winner did not change and that mean the same there, and {@code conflicts.sql} has the others. There is also a CSV file for each table.
 */
final class SalvageWriter {

    private static final String MANIFEST = "manifest.json";

    /** The folder for the results of the comparison while the files are written. */
    private static final String COMPARED = "compared";

    private final SplitBrainSurvey survey;
    private final AcknowledgementLookup acknowledgements;
    private final List<Unsalvageable> lost;
    private final List<SalvageReport.SavedFile> files = new ArrayList<>();
    private long rows;
    private long conflicts;
    private long acknowledgedRows;

    SalvageWriter(SplitBrainSurvey survey, AcknowledgementLookup acknowledgements, List<Unsalvageable> earlier)
            throws InterruptedException {
        this.survey = survey;
        this.acknowledgements = acknowledgements;
        // Rows of a commit that waits for a synchronous standby are salvaged after the server has been stopped.
        this.lost = new ArrayList<>(survey.lostHere());
        lost.removeIf(each -> each.kind() == Unsalvageable.Kind.WAITING_COMMIT);
        // After the server was stopped, its unlogged tables cannot be read any more.
        if (survey.here().state().recovering()) {
            earlier.stream()
                    .filter(each -> each.kind() == Unsalvageable.Kind.UNLOGGED_TABLE)
                    .forEach(lost::add);
        }
    }

    /** Writes the files to {@code part}, which the caller renames to {@code folder}. */
    SalvageReport write(Path folder, Path part, String winner) throws IOException, InterruptedException {
        Path compared = Files.createDirectory(part.resolve(COMPARED));
        for (String database : survey.databases()) {
            survey.enter(database);
            try (IndirectConflicts contested = IndirectConflicts.of(survey, database, compared, lost)) {
                saveDatabase(database, contested, part, compared);
            }
        }
        Folders.delete(compared);
        ServerSnapshot loser = survey.here();
        SalvageReport report = new SalvageReport(
                folder.toString(),
                loser.name(),
                winner,
                Lsn.format(loser.seenTo()),
                rows,
                conflicts,
                acknowledgedRows,
                files,
                lost);
        try (DurableFile manifest = new DurableFile(part.resolve(MANIFEST))) {
            manifest.line(Json.writeIndented(report));
            manifest.finish(part);
        }
        try (Stream<Path> all = Files.walk(part)) {
            for (Path each : all.filter(Files::isDirectory).toList()) {
                SalvageFolder.sync(each);
            }
        }
        return report;
    }

    private void saveDatabase(String database, IndirectConflicts contestedRows, Path part, Path compared)
            throws IOException {
        Path place = part.resolve(SalvageFileName.of(database));

        ForeignKeyGraph references = survey.references(database);
        WinnerConstraints constraints = survey.constraints(database);
        lost.addAll(survey.unreadTables(database).stream()
                .filter(table -> table.lostWith(survey.here().name()))
                .toList());
        SalvageProcedures procedures = new SalvageProcedures(constraints, contestedRows.lostTables());
        SalvageFrame frame = new SalvageFrame(constraints, procedures, contestedRows.lostTables());
        List<TableSaving> saved = new ArrayList<>();
        try (DurableFile safe = new DurableFile(place.resolve("salvage.sql"));
                DurableFile contested = new DurableFile(place.resolve("conflicts.sql"));
                DurableFile check = new DurableFile(place.resolve("check.sql"))) {
            check.line(SqlText.comment("Prints each row of salvage.sql that %s does not have as %s had it."
                    .formatted(survey.there().name(), survey.here().name())));
            check.line("\\set QUIET on");
            check.line("\\pset format unaligned");
            check.line("\\pset tuples_only on");
            check.line(ServerConnector.SETTINGS + " SET client_encoding = 'UTF8';");
            preface(safe, "Rows of %1$s that %2$s did not change", "salvage.sql", database);
            preface(
                    contested,
                    "Rows of %1$s that %2$s changed too, or that may mean something else there,",
                    "conflicts.sql",
                    database);
            contested.line(SqlText.comment(
                    "A statement may overwrite a row of %s, or refer to a wrong one. Review them one by one."
                            .formatted(survey.there().name())));
            frame.begin(safe);
            frame.begin(contested);
            safe.line(SalvageScript.ROWS);
            contested.line(SalvageScript.ROWS);
            for (ComparedTable table : references.order(survey.tables(database))) {
                SqlText sql = new SqlText(table, constraints.identities(table));

                saved.add(new TableSaving(
                        table, sql, procedures, contestedRows, new Scripts(safe, contested, check), compared));
            }
            // Rows that refer to others are deleted before those, and inserted after them.
            for (TableSaving saving : saved.reversed()) {
                saving.saveDeletions(true);
            }
            for (TableSaving saving : saved) {
                saving.save(place);
            }
            for (TableSaving saving : saved.reversed()) {
                saving.saveDeletions(false);
            }
            for (String statement : survey.sequenceStatements(database)) {
                safe.line(statement);
            }
            advanceSequences(safe, constraints, contestedRows.lostTables());
            frame.finish(safe);
            frame.finish(contested);
            safe.line("COMMIT;");
            contested.line("COMMIT;");
            files.add(safe.finish(part));
            files.add(contested.finish(part));
            files.add(check.finish(part));
        }
    }

    /** Moves the sequences past the values that were inserted. */
    private static void advanceSequences(DurableFile safe, WinnerConstraints constraints, Set<String> tables)
            throws IOException {
        for (String table : tables) {
            for (WinnerConstraints.Sequence sequence : constraints.sequences(table)) {
                safe.line(
                        "SELECT pg_catalog.setval(%1$s, greatest(s.last_value, t.highest)) FROM %2$s s, (SELECT max(%3$s) AS highest FROM %4$s) t WHERE t.highest >= s.last_value;"
                                .formatted(
                                        SqlText.literal(sequence.name()), sequence.name(), sequence.column(), table));
            }
        }
    }

    private void preface(DurableFile file, String title, String name, String database) throws IOException {
        String winner = survey.there().name();
        List<String> words = new ArrayList<>();
        words.add(title.formatted(survey.here().name(), winner)
                + " when both were compared, at %s.".formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
        words.add("Run it on %s: psql -X -f %s DATABASE".formatted(winner, name));
        words.add("At the first error, it rolls back and exits with code 3.");
        words.add("After it, check.sql prints the rows that are not as they were on %s."
                .formatted(survey.here().name()));
        words.add("");
        words.add("Triggers do not fire for these rows. Tables with triggers are locked against writes until it ends.");
        words.add("Each row is written with the rights of its table's owner, and must still be as it was.");
        words.add("It cannot tell whether equal keys from the sequences of both servers are the same record.");
        words.add(SalvageReport.LIMITS);
        List<Unsalvageable> missing = lost.stream()
                .filter(each -> each.database().isEmpty() || each.database().equals(database))
                .toList();
        words.add(
                missing.isEmpty()
                        ? "Every commit in the WAL of %s is accounted for."
                                .formatted(survey.here().name())
                        : "Committed on %s, and NOT in these files:"
                                .formatted(survey.here().name()));
        missing.forEach(each -> words.add("  - " + each.sentence()));
        for (String line : words) {
            file.line(SqlText.comment(line).stripTrailing());
        }
        if (name.equals("salvage.sql")) {
            file.line(SalvageTrial.NOT_TRIED);
        }
        file.line(SalvageProcedures.STOP);
        file.line(ServerConnector.SETTINGS + " SET client_encoding = 'UTF8';");
        file.line("BEGIN;");
    }

    /** The scripts of one database. */
    private record Scripts(DurableFile safe, DurableFile contested, DurableFile check) {}

    private interface RowWriter {
        void write(RowDifference difference) throws IOException;
    }

    /** Writes the rows of one table, one by one. */
    private final class TableSaving {

        private final ComparedTable table;
        private final SqlText sql;
        private final SalvageProcedures procedures;
        private final IndirectConflicts contestedRows;
        private final Scripts scripts;
        private final Path compared;
        private @Nullable DurableFile csv;
        private boolean deletes;

        TableSaving(
                ComparedTable table,
                SqlText sql,
                SalvageProcedures procedures,
                IndirectConflicts contestedRows,
                Scripts scripts,
                Path compared) {
            this.table = table;
            this.sql = sql;
            this.procedures = procedures;
            this.contestedRows = contestedRows;
            this.scripts = scripts;
            this.compared = compared;
        }

        void save(Path place) throws IOException {
            Path file = place.resolve(SalvageFileName.of(table.schema(), table.name()) + ".csv");
            try {
                each(difference -> row(difference, file));
                if (csv != null) {
                    files.add(csv.finish(
                            Objects.requireNonNull(place.toAbsolutePath().getParent())));
                }
            } finally {
                if (csv != null) {
                    csv.close();
                }
            }
        }

        private void each(RowWriter writer) throws IOException {
            survey.compareOnce(table, compared, difference -> {
                try {
                    writer.write(difference);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }

        /** Writes the uncontested deletions that precede all other rows, or those that follow them. */
        void saveDeletions(boolean first) throws IOException {
            if (!first && !deletes) {
                return;
            }
            each(difference -> {
                if (difference.change() == RowChange.DELETED_HERE
                        && contestedRows.isDeletedFirst(table, difference) == first
                        && contestedRows.reason(table, difference).isEmpty()) {
                    salvage(difference);
                }
            });
        }

        private void row(RowDifference difference, Path file) throws IOException {
            if (!difference.change().lostByRewindHere()) {
                return;
            }
            DurableFile lines = csv;
            CsvText text = new CsvText(table);
            if (lines == null) {
                lines = new DurableFile(file);
                csv = lines;
                lines.line(text.header());
            }
            Optional<String> who = difference.here() == null
                    ? Optional.empty()
                    : acknowledgements.of(table.title(), named(difference.here()));
            lines.row(text.of(difference, who.orElse("")));
            rows++;
            acknowledgedRows += who.isPresent() ? 1 : 0;
            Optional<String> reason = contestedRows.reason(table, difference);
            if (reason.isPresent()) {
                conflicts++;
                // The winner already has the values of an equal write, so there is nothing to execute.
                String statement = difference.change() == RowChange.EQUAL_ON_BOTH
                        ? SqlText.comment(sql.insert(Objects.requireNonNull(difference.here())))
                        : procedures.call(table, sql.of(difference));
                scripts.contested().row("%s\n%s".formatted(SqlText.comment(reason.get()), statement));
            } else if (difference.here() == null) {
                deletes = true;
            } else {
                salvage(difference);
            }
        }

        private void salvage(RowDifference difference) throws IOException {
            // The winner goes on writing, so its rows may begin to refer to this one before the file is applied.
            String change = difference.here() == null
                    ? sql.deleteIf(
                            difference, survey.references(table.database()).guards(table))
                    : sql.of(difference);
            String statement = RefusedRows.label(contestedRows.wholeTransactions(difference), change);
            scripts.safe().row(procedures.call(table, statement));
            scripts.check().line(sql.check(difference));
        }

        private Map<String, @Nullable String> named(RowVersion version) {
            Map<String, @Nullable String> values = new HashMap<>();
            for (int i = 0; i < table.columns().size(); i++) {
                values.put(table.columns().get(i).name(), version.values().get(i));
            }
            return values;
        }
    }
}
