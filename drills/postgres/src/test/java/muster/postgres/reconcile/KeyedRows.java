package muster.postgres.reconcile;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All rows of one database, read by plain SQL and without the classes under test.
 *
 * @param tables the text of each row by its key, by table
 * @param keyless the rows of tables without a primary key or a unique index that can stand for one, by table
 */
record KeyedRows(Map<String, Map<String, String>> tables, Map<String, List<String>> keyless) {

    /** Equal numbers can have different texts. */
    private static final String TABLES = """
            SELECT c.oid::regclass::text, (SELECT string_agg(
                       CASE a.atttypid WHEN 'numeric'::regtype THEN format('trim_scale(%I)', a.attname) ELSE quote_ident(a.attname) END,
                       ', ' ORDER BY array_position(i.indkey::int2[], a.attnum))
                   FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])
                   WHERE i.indexrelid = (SELECT u.indexrelid FROM pg_index u
                       WHERE u.indrelid = c.oid AND u.indisunique AND u.indpred IS NULL AND u.indexprs IS NULL
                           AND (SELECT bool_and(attnotnull) FROM pg_attribute
                               WHERE attrelid = c.oid AND attnum = ANY ((u.indkey::int2[])[0:u.indnkeyatts - 1]))
                       ORDER BY u.indisprimary DESC LIMIT 1))
            FROM pg_class c WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.oid::bigint >= 16384
            """;

    static KeyedRows read(Connection connection) throws SQLException {
        KeyedRows rows = new KeyedRows(new TreeMap<>(), new TreeMap<>());
        Map<String, @Nullable String> keys = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery(TABLES)) {
                while (row.next()) {
                    keys.put(row.getString(1), row.getString(2));
                }
            }
            for (Map.Entry<String, @Nullable String> table : keys.entrySet()) {
                String key = table.getValue();
                String query = "SELECT %s, whole_row::text FROM %s whole_row ORDER BY 2"
                        .formatted(key == null ? "''" : "ROW(%s)::text".formatted(key), table.getKey());
                try (ResultSet row = statement.executeQuery(query)) {
                    while (row.next()) {
                        if (key == null) {
                            rows.keyless
                                    .computeIfAbsent(table.getKey(), _ -> new ArrayList<>())
                                    .add(row.getString(2));
                        } else {
                            rows.tables
                                    .computeIfAbsent(table.getKey(), _ -> new TreeMap<>())
                                    .put(row.getString(1), row.getString(2));
                        }
                    }
                }
            }
        }
        return rows;
    }

    /** Returns the table and the key of each row that the other ones lack. */
    Set<List<String>> missingIn(KeyedRows others) {
        return tables.entrySet().stream()
                .flatMap(table -> table.getValue().keySet().stream()
                        .filter(key -> !others.of(table.getKey()).containsKey(key))
                        .map(key -> List.of(table.getKey(), key)))
                .collect(Collectors.toSet());
    }

    /** Returns these rows without some, which are named as by {@link #missingIn}. */
    KeyedRows without(Set<List<String>> rows) {
        Map<String, Map<String, String>> left = new TreeMap<>();
        tables.forEach((table, all) -> {
            Map<String, String> some = new TreeMap<>(all);
            some.keySet().removeIf(key -> rows.contains(List.of(table, key)));
            left.put(table, some);
        });
        return new KeyedRows(left, keyless);
    }

    /**
     * Checks the winner's rows after salvage.sql. A row that the winner had changed or deleted must be as the winner left it. A row that only the
     * loser had changed may have either version.
     */
    List<String> faultsAfterSalvage(KeyedRows fork, KeyedRows loser, KeyedRows winner) {
        return faults(fork, loser, winner, (base, lost, kept, now) -> {
            if (!Objects.equals(base, kept) || Objects.equals(base, lost)) {
                return Objects.equals(kept, now);
            }
            return Objects.equals(lost, now) || Objects.equals(base, now);
        });
    }

    /**
     * Checks the winner's rows after conflicts.sql, too. It must have every row that the loser changed. Where the loser deleted a row, or wrote it
     * again without a change, the winner's row may remain.
     */
    List<String> faultsAfterConflicts(KeyedRows fork, KeyedRows loser, KeyedRows winner) {
        return faults(fork, loser, winner, (base, lost, kept, now) -> {
            boolean changed = !Objects.equals(base, lost);
            boolean mayRemain = !changed || (lost == null && !Objects.equals(base, kept));
            boolean mayBeOverruled = changed || !Objects.equals(base, kept);
            return (mayRemain && Objects.equals(kept, now)) || (mayBeOverruled && Objects.equals(lost, now));
        });
    }

    private interface Rule {
        boolean holds(@Nullable String base, @Nullable String lost, @Nullable String kept, @Nullable String now);
    }

    private List<String> faults(KeyedRows fork, KeyedRows loser, KeyedRows winner, Rule rule) {
        List<String> faults = new ArrayList<>();
        Set<String> names = new TreeSet<>(loser.tables.keySet());
        names.addAll(winner.tables.keySet());
        names.addAll(tables.keySet());
        for (String table : names) {
            Set<String> keys = new TreeSet<>();
            List.of(fork, loser, winner, this)
                    .forEach(each -> keys.addAll(each.of(table).keySet()));
            for (String key : keys) {
                @Nullable String base = fork.of(table).get(key);
                @Nullable String lost = loser.of(table).get(key);
                @Nullable String kept = winner.of(table).get(key);
                @Nullable String now = of(table).get(key);
                if (!rule.holds(base, lost, kept, now)) {
                    faults.add(
                            "%s %s: fork %s, loser %s, winner %s, now %s".formatted(table, key, base, lost, kept, now));
                }
            }
        }
        if (!keyless.equals(winner.keyless)) {
            faults.add("a table without a key was changed");
        }
        return faults;
    }

    private Map<String, String> of(String table) {
        return tables.getOrDefault(table, Map.of());
    }
}
