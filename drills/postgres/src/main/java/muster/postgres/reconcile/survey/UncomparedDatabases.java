package muster.postgres.reconcile.survey;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.wal.DivergedHistory;
import org.jspecify.annotations.Nullable;

/** Lists the databases that only one server has or that cannot be read on one of them, if the WAL does not prove them unchanged. */
final class UncomparedDatabases {

    /** Every cluster has these. Without the WAL, nothing suggests that they were changed. */
    private static final Set<String> TEMPLATES = Set.of("template0", "template1");

    private UncomparedDatabases() {}

    /** @param compared the databases that can be read on both servers */
    static List<Unsalvageable> of(ServerSnapshot here, ServerSnapshot there, List<String> compared) {
        TreeSet<String> names = new TreeSet<>(here.oids().keySet());
        names.addAll(there.oids().keySet());
        compared.forEach(names::remove);
        List<Unsalvageable> found = new ArrayList<>();
        for (String name : names) {
            List<String> state = new ArrayList<>();
            List<String> changedOn = new ArrayList<>();
            for (ServerSnapshot snapshot : List.of(here, there)) {
                state.add("%s: %s".formatted(snapshot.name(), describe(snapshot, name)));
                if (mayBeChanged(snapshot, name)) {
                    changedOn.add(snapshot.name());
                }
            }
            if (!changedOn.isEmpty()) {
                found.add(new Unsalvageable(
                        Unsalvageable.Kind.DATABASE, name, "all of it", true, String.join("; ", state), changedOn));
            }
        }
        return found;
    }

    private static boolean mayBeChanged(ServerSnapshot snapshot, String name) {
        Long oid = snapshot.oids().get(name);
        DivergedHistory diverged = snapshot.branch();
        if (oid == null) {
            return false;
        }
        return diverged == null
                ? !TEMPLATES.contains(name)
                : diverged.volume(oid).rows() > 0;
    }

    private static String describe(ServerSnapshot snapshot, String name) {
        Long oid = snapshot.oids().get(name);
        if (oid == null) {
            return "no such database";
        }
        @Nullable String reason = snapshot.unread(name);
        DivergedHistory diverged = snapshot.branch();
        String change = diverged == null ? "changes unknown" : describe(diverged.volume(oid));
        return reason == null ? change : "%s, %s".formatted(reason, change);
    }

    private static String describe(DivergedHistory.Volume volume) {
        return volume.rows() == 0
                ? "unchanged"
                : "%d changed rows in %d transactions".formatted(volume.rows(), volume.transactions());
    }
}
