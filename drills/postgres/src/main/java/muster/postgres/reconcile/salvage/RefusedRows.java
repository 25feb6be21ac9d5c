package muster.postgres.reconcile.salvage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rows of a {@code salvage.sql} that a server refused, and the rows that their transactions wrote beside them. */
final class RefusedRows {

    private static final String TRANSACTIONS = "-- transaction ";

    /** The reasons by the first line of each row. */
    private final Map<Integer, String> reasons = new HashMap<>();

    /** The transactions that cannot arrive whole. */
    private final Map<String, String> broken = new HashMap<>();

    private RefusedRows() {}

    /** Returns a row's statement after a comment with the transactions that must arrive whole, if it has any. */
    static String label(long[] transactions, String statement) {
        return transactions.length == 0
                ? statement
                : Arrays.stream(transactions)
                                .distinct()
                                .mapToObj(Long::toString)
                                .collect(Collectors.joining(" ", TRANSACTIONS, "\n"))
                        + statement;
    }

    /** @param errors the server's errors by the line of the file */
    static RefusedRows of(Path file, NavigableMap<Integer, String> errors) throws IOException {
        RefusedRows refused = new RefusedRows();
        int known = -1;
        while (known != refused.broken.size()) {
            known = refused.broken.size();
            try (SalvageScript script = new SalvageScript(file)) {
                for (SalvageScript.Part part = script.next(); part != null; part = script.next()) {
                    if (part.row()) {
                        refused.check(part, errors);
                    }
                }
            }
        }
        return refused;
    }

    private void check(SalvageScript.Part row, NavigableMap<Integer, String> errors) {
        String label = row.text().split("\n", 3)[1];
        List<String> transactions = label.startsWith(TRANSACTIONS)
                ? List.of(label.substring(TRANSACTIONS.length()).split(" "))
                : List.of();
        errors.subMap(row.first(), row.last() + 1).values().stream()
                .findFirst()
                .or(() -> transactions.stream()
                        .filter(broken::containsKey)
                        .findFirst()
                        .map(broken::get))
                .ifPresent(reason -> {
                    reasons.put(row.first(), reason);
                    transactions.forEach(xid -> broken.putIfAbsent(
                            xid, "its transaction %s also wrote a row that is not in salvage.sql".formatted(xid)));
                });
    }

    /** Returns why a row cannot stay in the file; empty if it can, or if the part is no row. */
    Optional<String> reason(SalvageScript.Part part) {
        return Optional.ofNullable(reasons.get(part.first()));
    }
}
