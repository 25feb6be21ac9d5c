package muster.backups;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads every table and B-tree index of a restored PostgreSQL server, and then runs the user's queries. */
final class RestoredDatabases {
    private static final int FIRST_WITH_AMCHECK = 14;
    private static final String INVENTORY = """
        SELECT 'extension ' || extname FROM pg_extension WHERE extname NOT IN (SELECT name FROM pg_available_extensions);
        SELECT CASE WHEN amname = 'btree' THEN 'btree ' ELSE 'other ' END || amname
          FROM pg_class c JOIN pg_am a ON a.oid = relam JOIN pg_index ON indexrelid = c.oid
          WHERE relkind = 'i' AND indisvalid AND c.oid >= 16384 AND relpersistence <> 't' AND relnamespace <> 'pg_toast'::regnamespace;
        """;
    private static final String ROWS = """
        SELECT format('SELECT count(*) FROM ONLY %s', oid::regclass) FROM pg_class
          WHERE relkind = 'r' AND oid >= 16384 AND relpersistence <> 't'
            AND oid NOT IN (SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e') \\gexec
        """;

    private final TrialRestore trial;
    private final RestoreResults results;
    private final PostgresCopy server;

    RestoredDatabases(TrialRestore trial, PostgresCopy server) {
        this.trial = trial;
        this.server = server;
        results = trial.results();
    }

    void check() throws IOException {
        Map<String, Integer> tables = new LinkedHashMap<>();
        List<String> indexes = new ArrayList<>();
        long rows = 0;
        // A limit of -2 marks a database whose DROP was interrupted.
        for (String database : server.query(
                "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND datname <> 'template1' ORDER BY 1")) {
            trial.show(() -> "database " + database);
            List<String> inventory = server.query(database, INVENTORY);
            List<String> absent = of("extension", inventory);
            if (!absent.isEmpty()) {
                throw server.programs().missingExtension(absent.getFirst());
            }
            indexes.addAll(inventory);
            amcheck(database);
            List<String> counts = server.query(database, ROWS);
            tables.put(database, counts.size());
            rows += counts.stream().mapToLong(Long::parseLong).sum();
        }
        judge(tables.values().stream().mapToLong(Integer::longValue).sum(), rows, indexes);
        if (trial.queries().isPresent()) {
            trial.check(RestoreResults.Aspect.QUERIES);
            String largest = tables.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .orElse("template1");
            trial.queries()
                    .get()
                    .run(trial, server, largest, tables.keySet().equals(Set.of(PostgresCopy.FIRST_DATABASE)));
        }
    }

    private void judge(long tables, long rows, List<String> indexes) {
        String counted = results.count(tables, "table") + ", " + results.count(rows, "row");
        int btrees = of("btree", indexes).size();
        List<String> others = of("other", indexes);
        if (rows == 0) {
            results.add(
                    RestoreResults.Aspect.DATA_INTACT,
                    RestoreProblem.undecided(
                            BackupError.NO_DATA.with(tables == 0 ? "tables" : "rows"),
                            "see whether the job names the right database, without --schema-only or --globals-only"));
        } else if (server.programs().major() < FIRST_WITH_AMCHECK) {
            results.holds(
                    RestoreResults.Aspect.DATA_INTACT,
                    counted + "; no index checked, since this version has no pg_amcheck");
        } else {
            results.holds(
                    RestoreResults.Aspect.DATA_INTACT,
                    "%s, %d B-tree %s%s"
                            .formatted(
                                    counted,
                                    btrees,
                                    btrees == 1 ? "index" : "indexes",
                                    others.isEmpty()
                                            ? ""
                                            : "; %d not checked (%s)"
                                                    .formatted(
                                                            others.size(), String.join(", ", new TreeSet<>(others)))));
        }
    }

    private static List<String> of(String kind, List<String> inventory) {
        return inventory.stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> line.substring(kind.length() + 1))
                .toList();
    }

    private void amcheck(String database) throws IOException {
        if (server.programs().major() < FIRST_WITH_AMCHECK) {
            return;
        }
        SandboxProcess amcheck = server.client(
                "pg_amcheck",
                database,
                List.of("--install-missing", "--heapallindexed", "--on-error-stop", "--jobs=2"));
        Set<String> corrupt = new TreeSet<>();
        for (String line = amcheck.readLine(); line != null; line = amcheck.readLine()) {
            PostgresMessages.requireMachineFit(List.of(line), server.programs());
            PostgresMessages.find("^(?:heap|btree) ((?:table|index) \".*\")[,:]", line)
                    .ifPresent(corrupt::add);
        }
        SandboxProcess.Ended ended = amcheck.finish();
        if (ended.ok()) {
            return;
        }
        PostgresMessages.requireMachineFit(ended.errors(), server.programs());
        if (!corrupt.isEmpty()
                && corrupt.stream().allMatch(name -> name.startsWith("index"))
                && ended.errors().stream().anyMatch(line -> line.contains("version mismatch"))) {
            throw RestoreProblem.undecided(
                    BackupError.COLLATION_DIFFERS.with(RestoreResults.some(corrupt)),
                    "verify on the server's operating system");
        }
        throw RestoreProblem.broken(
                BackupError.DATA_CORRUPT.with(corrupt.isEmpty() ? ended.reason() : RestoreResults.some(corrupt)),
                "keep your older backups, and check the live server: pg_amcheck --all --install-missing --heapallindexed");
    }
}
