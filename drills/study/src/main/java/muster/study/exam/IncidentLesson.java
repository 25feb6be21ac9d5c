package muster.study.exam;

import java.util.List;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Lane;

/**
 * What an incident of a practice teaches.
 *
 * @param text the lesson
 * @param drill the drill whose runbook is for this failure
 */
public record IncidentLesson(String text, String drill) {

    /** Returns the lesson of an incident, by the store and the first role that its member has in the report of the practice. */
    public static IncidentLesson of(Incident incident, Findings findings) {
        String store = findings.facts().store();
        List<Lane> lanes = findings.lanes();
        for (Findings.SecondaryFindings other : findings.secondary()) {
            if (other.lanes().stream().anyMatch(lane -> lane.member().equals(incident.member()))) {
                store = other.store();
                lanes = other.lanes();
            }
        }
        boolean led = lanes.stream()
                .filter(lane -> lane.member().equals(incident.member()))
                .flatMap(lane -> lane.stretches().stream())
                .map(Findings.RolePeriod::state)
                .filter(state -> state.equals("leader") || state.equals("follower"))
                .limit(1)
                .anyMatch("leader"::equals);
        return of(incident.kind(), StoreKind.of(store) == StoreKind.POSTGRES, led);
    }

    /** @param led true if the member was the leader or the primary */
    static IncidentLesson of(Incident.Kind kind, boolean postgres, boolean led) {
        return switch (kind) {
            case ENDED -> postgres ? endedServer(led) : endedMember(led);
            case SUSPENDED ->
                new IncidentLesson(
                        "A suspended process accepts connections and answers nothing, so clients wait instead of failing. A timeout"
                                + " cannot tell it from a slow or a dead one, and it may resume at any time"
                                + (postgres && led ? ": fence a primary before you promote its standby." : "."),
                        postgres ? (led ? "postgres-zombie-primary" : "postgres-slow-standby") : "etcd-leader-pause");
            case REPLAY_PAUSED ->
                new IncidentLesson(
                        "A standby can stream without lag and still return old data, because it has not applied what it received."
                                + " Compare the replayed position with the primary's, not only the received one.",
                        "postgres-cascading-lag");
            case SECOND_PRIMARY ->
                new IncidentLesson(
                        "A promotion does not stop the old primary. Both acknowledge writes, and each looks healthy alone. Ask every"
                                + " server for its role and timeline, and save the losing side's rows before you rewind it.",
                        "postgres-split-brain");
            case CUT_OFF ->
                new IncidentLesson(
                        "A member that is cut off still answers its port and serves stale local reads, but commits nothing without a"
                                + " majority. Ask each member whom it follows; a running process proves nothing.",
                        "etcd-leader-isolate");
        };
    }

    private static IncidentLesson endedMember(boolean led) {
        return led
                ? new IncidentLesson(
                        "When the leader dies, a majority elects another one by itself, and writes resume. The repair is still urgent:"
                                + " until the member is back, the cluster tolerates one failure less.",
                        "etcd-leader-kill")
                : new IncidentLesson(
                        "A dead follower costs the other members' clients nothing, so only monitoring finds it. Until it is back, the"
                                + " cluster tolerates one failure less.",
                        "etcd-follower-kill");
    }

    private static IncidentLesson endedServer(boolean led) {
        return led
                ? new IncidentLesson(
                        "PostgreSQL elects nobody: writes fail until the primary is back or a standby is promoted. A restart loses"
                                + " nothing; a promotion can lose what an asynchronous standby had not received.",
                        "postgres-failover")
                : new IncidentLesson(
                        "With asynchronous replication, the primary goes on without its standby, and its clients notice nothing."
                                + " Meanwhile there is no server to fail over to, and a replication slot retains WAL on the primary.",
                        "postgres-replica-rebuild");
    }
}
