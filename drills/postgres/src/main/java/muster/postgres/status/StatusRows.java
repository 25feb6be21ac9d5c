package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import muster.engine.storage.ByteSize;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;
import org.jspecify.annotations.Nullable;

/** Makes one row of the status for each queried address. */
final class StatusRows {

    private final ClusterView cluster;
    private final List<ServerReply> primaries;
    private final Optional<TimelineHistory.Fork> fork;

    StatusRows(ClusterView cluster) {
        this.cluster = cluster;
        this.primaries = cluster.primaries();
        this.fork = cluster.fork();
    }

    PostgresStatus.Row row(ServerReply reply) {
        ServerFacts facts = reply.facts();
        String sameAs = cluster.duplicates().get(reply.name());
        if (facts == null) {
            return new PostgresStatus.Row(
                    reply.name(),
                    reply.server().client().toString(),
                    false,
                    reply.requireFailure().message(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    List.of(),
                    null,
                    reply.tookNanos(),
                    reply.ageNanos(),
                    reply.contact(),
                    sameAs);
        }
        Optional<TimelineHistory.Fork> left = facts.recovering() ? cluster.divergence(reply) : fork;
        ServerFacts.Standby standby =
                cluster.link(reply).map(ClusterView.Link::standby).orElse(null);
        ServerFacts primary = primaries.size() == 1 ? primaries.getFirst().requireFacts() : null;
        Long lag = primary == null || !facts.recovering() || left.isPresent()
                ? null
                : Long.valueOf(Math.max(0, primary.written() - facts.replayed()));
        return new PostgresStatus.Row(
                reply.name(),
                reply.server().client().toString(),
                true,
                cluster.subscribers().containsKey(reply.name())
                        ? "subscriber"
                        : facts.recovering() ? "standby" : "primary",
                facts.identity().system(),
                facts.timeline(),
                Lsn.format(facts.recovering() ? facts.replayed() : facts.written()),
                facts.recovering() ? Lsn.format(facts.written()) : null,
                lag,
                standby == null ? null : seconds(standby, lag),
                standby == null ? null : standby.wordSeconds(),
                left.map(at -> facts.written() - at.lsn()).orElse(null),
                standby == null ? null : standby.syncState(),
                sender(reply, facts),
                facts.clients(),
                facts.slots().stream().map(StatusRows::describe).toList(),
                facts.version(),
                reply.tookNanos(),
                reply.ageNanos(),
                reply.contact(),
                sameAs);
    }

    private @Nullable String sender(ServerReply reply, ServerFacts facts) {
        ReplayState.Stream stream = facts.replay().stream();
        return stream == null
                ? null
                : cluster.sender(reply).map(ServerReply::name).orElse(stream.sender());
    }

    /**
     * Returns the lag in seconds. PostgreSQL reports no time lag for an idle standby; if such a standby has replayed everything, its lag is
     * 0.
     */
    private static @Nullable Double seconds(ServerFacts.Standby standby, @Nullable Long lagBytes) {
        return standby.lagSeconds() == null && lagBytes != null && lagBytes == 0
                ? Double.valueOf(0)
                : standby.lagSeconds();
    }

    private static String describe(ServerFacts.Slot slot) {
        return "%s (%s, WAL %s%s)"
                .formatted(
                        slot.name(),
                        slot.active() ? "in use" : "not in use",
                        slot.walStatus() == null ? "not kept yet" : slot.walStatus(),
                        slot.excessive() ? ", keeps " + ByteSize.describe(slot.retained()) : "");
    }
}
