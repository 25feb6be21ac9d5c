package muster.postgres.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;

/** Describes the status in sentences. */
final class PostgresStatusText {

    private final ClusterView cluster;
    private final List<PostgresFinding> findings;
    private final List<ServerReply> primaries;
    private final String promoter;

    /**
     * @param cluster the servers
     * @param findings the problems, the most severe first
     * @param promoter what promotes a standby after the primary is lost; empty if a person does
     */
    PostgresStatusText(ClusterView cluster, List<PostgresFinding> findings, String promoter) {
        this.promoter = promoter.isEmpty()
                        && findings.stream().anyMatch(finding -> finding.kind() == PostgresFinding.Kind.MANAGED)
                ? cluster.manager().orElseThrow().title() + ", unless it is paused,"
                : promoter;
        this.cluster = cluster;
        this.findings = findings;
        this.primaries = cluster.primaries();
    }

    String summary() {
        if (cluster.servers().isEmpty()) {
            return "only connection poolers answer";
        }
        if (cluster.servers().stream().noneMatch(ServerReply::answers)) {
            return cluster.servers().stream()
                            .anyMatch(server -> server.contact().up())
                    ? "no server reports its status"
                    : "no server answers";
        }
        String headline =
                findings.isEmpty() ? "healthy" : findings.getFirst().kind().headline();
        if (primaries.size() != 1) {
            return headline;
        }
        int standbys = cluster.servers().size() - 1;
        if (standbys == 0) {
            return "%s, %s".formatted(headline, notAsked() == 0 ? "no standby" : streamsElsewhere());
        }
        return "%s, %d of %d %s"
                .formatted(
                        headline,
                        cluster.followers().size(),
                        standbys,
                        standbys == 1 ? "standby follows" : "standbys follow");
    }

    private int notAsked() {
        return cluster.notAsked().values().stream().mapToInt(List::size).sum();
    }

    private String streamsElsewhere() {
        return notAsked() == 1
                ? "streams to 1 server that was not queried"
                : "streams to %d servers that were not queried".formatted(notAsked());
    }

    String streams() {
        List<String> parts = new ArrayList<>();
        for (ServerReply server : cluster.servers()) {
            Optional<ClusterView.Link> link = cluster.link(server);
            if (server.standby()) {
                parts.add(stream(server));
            } else if (link.isPresent()) {
                parts.add("%s from %s"
                        .formatted(server.name(), link.get().sender().name()));
            }
        }
        cluster.notAsked()
                .forEach((sender, standbys) -> standbys.forEach(standby -> parts.add("%s%s from %s, not asked"
                        .formatted(
                                standby.name(),
                                standby.address().isEmpty() ? "" : " at " + standby.address(),
                                sender))));
        for (ServerReply server : cluster.servers()) {
            otherReceivers(server)
                    .forEach(receiver -> parts.add("%s from %s".formatted(describe(receiver), server.name())));
        }
        return parts.isEmpty() ? "no standby answers" : String.join("; ", parts);
    }

    private static List<ServerFacts.Standby> otherReceivers(ServerReply server) {
        return server.answers()
                ? server.requireFacts().standbys().stream()
                        .filter(receiver -> receiver.kind() != ServerFacts.Receiver.STANDBY)
                        .toList()
                : List.of();
    }

    private static String describe(ServerFacts.Standby receiver) {
        return switch (receiver.kind()) {
            case STANDBY -> receiver.name();
            case SUBSCRIBER -> "the logical subscriber " + receiver.name();
            case ARCHIVER -> receiver.name() + ", which only stores WAL,";
        };
    }

    /** Returns the name of a receiver among the queried servers, or else its own. */
    private String name(ServerFacts.Standby receiver) {
        return cluster.servers().stream()
                .filter(server -> cluster.link(server)
                        .filter(link -> link.standby().equals(receiver))
                        .isPresent())
                .map(ServerReply::name)
                .findFirst()
                .orElse(receiver.name());
    }

    private String stream(ServerReply standby) {
        if (cluster.isFedFromArchive(standby)) {
            return "%s from the WAL archive, replayed %s"
                    .formatted(standby.name(), Lsn.format(standby.requireFacts().replayed()));
        }
        ServerFacts facts = standby.requireFacts();
        ReplayState.Stream stream = facts.replay().stream();
        String slot = facts.replay().slotWanted();
        return stream == null
                ? "%s %s; it has %s"
                        .formatted(
                                standby.name(),
                                facts.monitors() ? "does not stream" : "hides its stream from this role",
                                Lsn.format(facts.written()))
                : "%s from %s%s, received %s"
                        .formatted(
                                standby.name(),
                                cluster.sender(standby).map(ServerReply::name).orElse(stream.sender()),
                                slot.isEmpty() ? " without a slot" : " by slot " + slot,
                                Lsn.format(facts.written()));
    }

    String commits() {
        if (primaries.isEmpty()) {
            return "none: no primary answers";
        }
        return primaries.stream()
                .map(primary ->
                        commits(primary) + (primary.requireFacts().commits().flushes() ? "" : "; fsync is off"))
                .collect(Collectors.joining("; "));
    }

    private String commits(ServerReply primary) {
        ServerFacts facts = primary.requireFacts();
        ServerFacts.Commits commits = facts.commits();
        if (commits.level().equals("off")) {
            return "at %s do not wait (synchronous_commit is off)".formatted(primary.name());
        }
        if (!commits.synchronous()) {
            return "at %s %s (%s)"
                    .formatted(
                            primary.name(),
                            commits.flushes() ? "wait only for its local disk" : "do not wait",
                            commits.synchronousNames().isEmpty()
                                    ? "synchronous_standby_names is empty"
                                    : "synchronous_commit is " + commits.level());
        }
        return "at %s wait for %s (%s); %s"
                .formatted(
                        primary.name(),
                        awaited(facts),
                        "synchronous_commit is " + commits.level(),
                        commits.waiters() == 0
                                ? "none waits now"
                                : "%d wait now, the longest for %.1f s"
                                        .formatted(commits.waiters(), commits.longestWaitSeconds()));
    }

    private String awaited(ServerFacts facts) {
        SynchronousStandbys wanted = facts.commits().wanted();
        List<String> connected = facts.waitedFor().stream().map(this::name).toList();
        if (connected.size() < wanted.count()) {
            return facts.commits().synchronousNames();
        }
        String names = String.join(", ", connected);
        return connected.size() == wanted.count() ? names : "any %d of %s".formatted(wanted.count(), names);
    }

    String tolerates() {
        if (primaries.size() != 1) {
            if (primaries.isEmpty() && !cluster.lacksPrimary()) {
                return "unknown: no primary could be checked";
            }
            return primaries.isEmpty()
                    ? "not applicable: there is no primary" + (promoter.isEmpty() ? "; promote a standby first" : "")
                    : "no loss: each primary has data that no other server has";
        }
        String primary = primaries.getFirst().name();
        List<String> names = cluster.followers().stream().map(ServerReply::name).toList();
        if (names.isEmpty()) {
            return toleranceWithoutStandby(primaries.getFirst());
        }
        ServerFacts facts = primaries.getFirst().requireFacts();
        String standbys = String.join(" or ", names);
        String promoted = promoter.isEmpty()
                ? "the loss of %s, if %s is promoted by hand".formatted(primary, standbys)
                : "the loss of %s: %s promotes %s by itself".formatted(primary, promoter, standbys);
        if (cluster.followers().stream().allMatch(cluster::isFedFromArchive)) {
            return promoted + "; it is fed from the archive, so a failover loses the commits that are not archived yet";
        }
        List<String> waitedFor = facts.waitedFor().stream()
                .filter(receiver -> receiver.kind() == ServerFacts.Receiver.STANDBY)
                .map(this::name)
                .toList();
        SynchronousStandbys wanted = facts.commits().wanted();
        if (!facts.commits().synchronous()) {
            return promoted + "; commits do not wait for a standby, so a failover can lose the latest commits";
        }
        if (waitedFor.isEmpty()) {
            return "%s; commits wait for %s, not for %s, so a failover can lose the latest commits"
                    .formatted(promoted, awaited(facts), standbys);
        }
        if (!promoter.isEmpty()) {
            // The promoter selects the standby by its own rules. Patroni selects one that commits wait for.
            promoted = "the loss of %s: %s promotes a standby by itself".formatted(primary, promoter);
        }
        if (facts.waitedFor().size() > wanted.count()) {
            return "%s; each commit is on any %d of %s, so only the one with the most WAL has every acknowledged commit: compare them first"
                    .formatted(
                            promoted,
                            wanted.count(),
                            facts.waitedFor().stream().map(this::name).collect(Collectors.joining(", ")));
        }
        boolean all = waitedFor.containsAll(names);
        return "%s; %s every acknowledged commit%s"
                .formatted(
                        promoted,
                        all ? "it has" : String.join(", ", waitedFor) + " alone has",
                        names.size() == 1 ? "; if %s is lost, commits wait".formatted(names.getFirst()) : "");
    }

    private String toleranceWithoutStandby(ServerReply primary) {
        if (notAsked() > 0) {
            return "the loss of %s only if another server is promoted: it %s"
                    .formatted(primary.name(), streamsElsewhere());
        }
        boolean hidden = !primary.requireFacts().monitors()
                || cluster.servers().stream()
                        .anyMatch(
                                server -> !server.answers() && server.contact().up());
        if (!hidden && !otherReceivers(primary).isEmpty()) {
            return "no loss: %s has no standby; %s cannot be promoted"
                    .formatted(
                            primary.name(),
                            otherReceivers(primary).stream()
                                    .map(PostgresStatusText::describe)
                                    .collect(Collectors.joining(" and ")));
        }
        if (!hidden && cluster.servers().size() > 1) {
            return "no loss: no standby follows %s".formatted(primary.name());
        }
        return hidden
                ? "unknown: not every server could be checked"
                : "no loss: %s is the only server, and its data has no replica".formatted(primary.name());
    }

    Optional<String> fork() {
        return cluster.fork().map(fork -> describe(fork, primaries));
    }

    private static String describe(TimelineHistory.Fork fork, List<ServerReply> primaries) {
        return primaries.stream()
                .filter(reply -> reply.requireFacts().timeline() != fork.timeline())
                .map(reply -> "timeline %d left timeline %d at %s"
                        .formatted(reply.requireFacts().timeline(), fork.timeline(), Lsn.format(fork.lsn())))
                .collect(Collectors.joining("; "));
    }
}
