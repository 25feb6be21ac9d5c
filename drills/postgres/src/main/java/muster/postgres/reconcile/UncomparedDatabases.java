package muster.postgres.reconcile;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
            for (ServerSnapshot view : List.of(here, there)) {
                state.add("%s: %s".formatted(view.name(), describe(view, name)));
                if (mayBeChanged(view, name)) {
                    changedOn.add(view.name());
                }
            }
            if (!changedOn.isEmpty()) {
                found.add(new Unsalvageable(
                        Unsalvageable.Kind.DATABASE, name, "all of it", true, String.join("; ", state), changedOn));
            }
        }
        return found;
    }

    private static boolean mayBeChanged(ServerSnapshot view, String name) {
        Long oid = view.oids().get(name);
        DivergedHistory branch = view.branch();
        if (oid == null) {
            return false;
        }
        return branch == null ? !TEMPLATES.contains(name) : branch.volume(oid).rows() > 0;
    }

    private static String describe(ServerSnapshot view, String name) {
        Long oid = view.oids().get(name);
        if (oid == null) {
            return "no such database";
        }
        @Nullable String reason = view.unread(name);
        DivergedHistory branch = view.branch();
        String change = branch == null ? "changes unknown" : describe(branch.volume(oid));
        return reason == null ? change : "%s, %s".formatted(reason, change);
    }

    private static String describe(DivergedHistory.Volume volume) {
        return volume.rows() == 0
                ? "unchanged"
                : "%d changed rows in %d transactions".formatted(volume.rows(), volume.transactions());
    }
}
