package muster.sites;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.engine.member.Quorum;
import muster.engine.member.StoreKind;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.doctor.NewestSnapshot;
import muster.kubernetes.doctor.NodeCheckup;
import muster.kubernetes.site.SiteServer;
import muster.kubernetes.status.ServerFitness;
import muster.kubernetes.status.SiteSnapshot;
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
     * @throws UserException if the login on a server is not root, if a server lacks a program or is not supported, or if the drill causes quorum loss and there
     *     is no recent snapshot
     * @throws muster.engine.error.ClusterException if a server cannot be reached
     */
    void require(Drill drill) throws InterruptedException {
        Map<String, NodeCheckup> checkups = new TreeMap<>();
        for (SiteServer server : servers) {
            server.fitness().ifPresent(ServerFitness::requireSupported);
            NodeCheckup checkup = NodeCheckup.of(
                    server.node(),
                    access.shell(server.node()),
                    server.data() + "/server/db",
                    server.layout().snapshots());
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
            if (!drill.injects().isEmpty()) {
                server.fitness().ifPresent(ServerFitness::requireRecoveryTimer);
            }
            checkups.put(server.node(), checkup);
        }
        boolean etcd = servers.stream().map(SiteServer::survey).anyMatch(survey -> survey == null || survey.wal());
        if (etcd && takesQuorum(drill)) {
            requireSnapshot(drill, NewestSnapshot.of(checkups, Instant.now()));
        }
    }

    /** The API's clients, and the pods of a drill, are on the same nodes as the etcd members that it breaks. */
    static void requireBothRoles(Drill drill, SiteSnapshot snapshot) {
        if (drill.kind() == StoreKind.ETCD) {
            return;
        }
        snapshot.surveys().forEach((node, survey) -> {
            boolean apiMustFail = drill.kind() != StoreKind.POSTGRES;
            if ((apiMustFail && !survey.settings().runsEtcd())
                    || !survey.settings().runsApiServer()) {
                throw new UserException(
                        SiteError.SPLIT_ROLES.with(drill.name(), node),
                        Suggestion.of(
                                "choose a drill on etcd: muster plan etcd-leader-kill --site %s", snapshot.site()));
            }
        });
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
                servers.getFirst().layout().snapshotAdvice(servers.getFirst().node()));
    }

    /** The targets of a drill on PostgreSQL are pods. It never takes a node that the quorum needs. */
    private boolean takesQuorum(Drill drill) {
        Quorum whole = new Quorum(servers.size(), servers.size());
        return drill.kind() != StoreKind.POSTGRES && taken(drill.timeline(), Set.of(), whole) > whole.tolerates();
    }

    /**
     * Returns how many voters may be out at the same time. Different targets may turn out to be the same member.
     *
     * @param outer the targets of the faults around these steps
     */
    private static int taken(List<Step> steps, Set<Target> outer, Quorum whole) {
        int most = outer.stream().mapToInt(target -> size(target, whole)).sum();
        for (Step step : steps) {
            if (step instanceof Step.Inject inject) {
                Set<Target> targets = new HashSet<>(outer);
                if (inject.fault().takesVoter() || size(inject.target(), whole) > Math.max(1, whole.tolerates())) {
                    targets.add(inject.target());
                }
                most = Math.max(most, taken(inject.steps(), targets, whole));
            }
        }
        return most;
    }

    private static int size(Target target, Quorum whole) {
        return switch (target) {
            case Target.Every _ -> whole.voters();
            case Target.QuorumOfMembers _ -> whole.tolerates() + 1;
            case Target.Minority _ -> Math.max(1, whole.tolerates());
            case Target.Hit _ -> 0;
            case Target.Leader _,
                    Target.Follower _,
                    Target.Spared _,
                    Target.Nth _,
                    Target.Named _,
                    Target.OfApplication _ -> 1;
        };
    }
}
