package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.wal.DivergedHistory;

/** Lists what a rewind takes from the consumers of logical decoding: replication slots, and messages that are only in the WAL. */
final class LogicalDecoding {

    private static final String SLOTS = """
            SELECT slot_name, database, plugin FROM pg_catalog.pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary
            """;

    private LogicalDecoding() {}

    /** @param entry a database of both servers that was entered */
    static List<Unsalvageable> of(ServerSnapshot here, ServerSnapshot there, String entry) throws SQLException {
        List<Unsalvageable> found = new ArrayList<>();
        Map<String, String> ours = slots(here.in(entry));
        Map<String, String> theirs = slots(there.in(entry));
        found.addAll(onlyOn(here, ours, theirs));
        found.addAll(onlyOn(there, theirs, ours));
        for (ServerSnapshot snapshot : List.of(here, there)) {
            DivergedHistory diverged = snapshot.branch();
            DivergedHistory.Messages messages =
                    diverged == null ? new DivergedHistory.Messages(0, 0) : diverged.messages();
            if (messages.count() > 0) {
                found.add(new Unsalvageable(
                        Unsalvageable.Kind.LOGICAL_MESSAGES,
                        "",
                        "%d of %s".formatted(messages.count(), snapshot.name()),
                        true,
                        "%d bytes, from pg_logical_emit_message()".formatted(messages.bytes()),
                        List.of(snapshot.name())));
            }
        }
        return found;
    }

    private static List<Unsalvageable> onlyOn(
            ServerSnapshot snapshot, Map<String, String> slots, Map<String, String> others) {
        return slots.entrySet().stream()
                .filter(slot -> !others.containsKey(slot.getKey()))
                .map(slot -> new Unsalvageable(
                        Unsalvageable.Kind.LOGICAL_SLOT,
                        "",
                        slot.getKey(),
                        true,
                        "only on %s, %s".formatted(snapshot.name(), slot.getValue()),
                        List.of(snapshot.name())))
                .toList();
    }

    private static Map<String, String> slots(Connection connection) throws SQLException {
        Map<String, String> slots = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SLOTS)) {
            while (row.next()) {
                slots.put(row.getString(1), "for the database %s by %s".formatted(row.getString(2), row.getString(3)));
            }
        }
        return slots;
    }
}
