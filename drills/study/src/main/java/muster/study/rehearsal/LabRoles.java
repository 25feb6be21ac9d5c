package muster.study.rehearsal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.engine.drill.RunbookStep.Where;
import muster.lab.Lab;
import muster.lab.LabStatus;
import muster.pages.runbook.PageCommand;

/**
 * The servers that have the roles of a page for the lab. There, m1 is the etcd member in question and m2 a healthy one, p1 is the PostgreSQL
 * primary and p2 its standby.
 */
public final class LabRoles {

    private LabRoles() {}

    /** Returns the roles in a healthy lab. */
    public static Map<String, String> now(Lab lab, PageCommandRunner runner) throws InterruptedException {
        boolean postgres =
                lab.status().members().stream().map(LabStatus.MemberState::name).anyMatch("p1"::equals);
        PageCommand ask = new PageCommand(0, "", Where.PRIMARY, false, "psql -XAtc 'SELECT pg_is_in_recovery()'");
        boolean swapped = postgres && runner.run(ask, Map.of()).out().strip().equals("t");
        return swapped ? Map.of("p1", "p2", "p2", "p1") : Map.of();
    }

    /** Returns the roles after a fault has hit these members. */
    public static Map<String, String> hit(Map<String, String> before, List<String> members) {
        Map<String, String> roles = new LinkedHashMap<>(before);
        List<String> etcd = List.of("m1", "m2", "m3");
        List<String> hit = etcd.stream().filter(members::contains).toList();
        List<String> healthy =
                etcd.stream().filter(each -> !members.contains(each)).toList();
        if (!hit.isEmpty() && !healthy.isEmpty()) {
            roles.put("m1", hit.getFirst());
            roles.put("m2", healthy.getFirst());
            roles.put("m3", hit.size() > 1 ? hit.getLast() : healthy.getLast());
        }
        return roles;
    }
}
