package muster.sites;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.doctor.NewestSnapshot;
import muster.kubernetes.doctor.NodeCheckup;
import muster.kubernetes.site.SiteServer;
import muster.sites.error.SiteError;

/** Checks that the servers of a K3s cluster meet a drill's requirements. Read-only. */
final class DrillReadiness {

    private final String site;
    private final NodeAccess access;
    private final List<SiteServer> servers;

    DrillReadiness(String site, NodeAccess access, List<SiteServer> servers) {
        this.site = site;
        this.access = access;
        this.servers = List.copyOf(servers);
    }

    /**
     * Rejects a drill from which the cluster might not recover.
     *
     * @throws UserException if the login on a server is not root, if a server lacks a program, or if the drill causes quorum loss and there
     *     is no recent snapshot
     * @throws muster.engine.error.ClusterException if a server cannot be reached
     */
    void require(Drill drill) throws InterruptedException {
        Map<String, NodeCheckup> checkups = new TreeMap<>();
        for (SiteServer server : servers) {
            NodeCheckup checkup =
                    NodeCheckup.of(server.node(), access.shell(server.node()), server.data() + "/server/db");
            if (checkup.user() != 0) {
                throw new UserException(
                        SiteError.ROOT_NEEDED.with(server.node(), checkup.user()),
                        Suggestion.of("muster doctor --site %s", site));
            }
            if (!checkup.lacks().isEmpty()) {
                throw new UserException(
                        SiteError.PROGRAM_MISSING.with(server.node(), String.join(", ", checkup.lacks())),
                        Suggestion.of("muster doctor --site %s", site));
            }
            checkups.put(server.node(), checkup);
        }
        if (takesQuorum(drill)) {
            requireSnapshot(drill, NewestSnapshot.of(checkups, Instant.now()));
        }
    }

    private void requireSnapshot(Drill drill, Optional<NewestSnapshot> newest) {
        if (newest.isPresent() && newest.get().fresh()) {
            return;
        }
        throw new UserException(
                SiteError.NO_SNAPSHOT.with(
                        drill.name(),
                        site,
                        newest.map(snapshot -> ": " + snapshot.describe()).orElse("")),
                Suggestion.of(
                        "run on %s: k3s etcd-snapshot save", servers.getFirst().node()));
    }

    private static boolean takesQuorum(Drill drill) {
        return drill.timeline().stream()
                .filter(Step.Inject.class::isInstance)
                .map(step -> ((Step.Inject) step).target())
                .anyMatch(target -> target instanceof Target.QuorumOfMembers || target instanceof Target.Every);
    }
}
