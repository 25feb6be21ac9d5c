package muster.sites.recovery;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.MemberReport;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryPrecheck;
import muster.kubernetes.recover.ServerDiscovery;
import muster.kubernetes.recover.SurvivorSelection;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/** Decides from which server a cluster without quorum is rebuilt. Changes nothing. */
public final class QuorumRecoveryPlanner {

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * What the operator has decided.
     *
     * @param survivor the server to rebuild from; null for the one with the latest data
     * @param lost the servers that are permanently lost
     * @param snapshot the file on that server to restore; null to use its data
     */
    public record Choices(
            @Nullable String survivor,
            List<String> lost,
            @Nullable String snapshot) {}

    private final RecoverableCluster cluster;
    private final NodeAccess access;
    private final Choices choices;
    private final ServerDiscovery.DiscoveredCluster found;

    /**
     * Finds the cluster's servers.
     *
     * @throws UserException if there are none, or if a lost server is not one of them
     */
    public QuorumRecoveryPlanner(RecoverableCluster cluster, NodeAccess access, Choices choices)
            throws InterruptedException {
        this.cluster = cluster;
        this.access = access;
        this.choices = choices;
        this.found = cluster.servers(access);
        List<String> nodes =
                found.servers().stream().map(RecoverableServer::node).toList();
        for (String node : choices.lost()) {
            if (!nodes.contains(node)) {
                throw UserException.usage(
                        SiteError.UNKNOWN_LOST_SERVER.with(node),
                        Suggestion.of("give --lost one of these: %s", Suggestion.list(nodes)));
            }
        }
    }

    /**
     * Queries the servers now, and returns the first entry of the recovery's journal.
     *
     * @throws UserException if the cluster has a quorum, cannot be recovered safely, or is being recovered already
     */
    public RecoveryEntry.Started plan() throws InterruptedException {
        List<MemberReport> reports = new EtcdRecovery(access).survey(found.servers());
        requireNoOtherRecovery(reports);
        MemberReport chosen = new SurvivorSelection(cluster.name(), reports)
                .choose(choices.survivor(), Set.copyOf(choices.lost()), choices.snapshot() != null);
        found.requireEveryVoter();
        List<RecoverableServer> servers = found.servers().stream()
                .filter(server -> !choices.lost().contains(server.node()))
                .toList();
        if (choices.lost().contains(chosen.node())) {
            throw UserException.usage(
                    SiteError.SURVIVOR_IS_LOST.with(chosen.node()),
                    "name another --survivor, or leave out that --lost");
        }
        String snapshot =
                RecoveryPrecheck.require(access, servers, chosen, Objects.requireNonNullElse(choices.snapshot(), ""));
        Instant now = Instant.now();
        return new RecoveryEntry.Started(
                NAME.format(now), cluster.name(), now, chosen.node(), snapshot, servers, reports, cluster.ssh(found));
    }

    /** The same servers may be recovered already under another name: as a site, or by the names of the servers. */
    private void requireNoOtherRecovery(List<MemberReport> reports) {
        List<RecoveryEntry.Started> open = OpenRecovery.all(cluster.context()).stream()
                .filter(started ->
                        reports.stream().anyMatch(report -> started.id().equals(report.reservedBy())))
                .toList();
        if (!open.isEmpty()) {
            throw OpenRecovery.refusal(open);
        }
    }
}
