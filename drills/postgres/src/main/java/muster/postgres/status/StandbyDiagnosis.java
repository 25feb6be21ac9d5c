package muster.postgres.status;

import java.net.URI;
import java.util.Optional;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import muster.engine.storage.ByteSize;
import muster.postgres.status.PostgresFinding.Kind;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;

/**
 * Finds standbys that do not follow the primary, and standbys whose replay does not progress.
 *
 * @param cluster the servers
 * @param commands the commands to suggest
 * @param wal finds the WAL that pg_rewind needs
 * @param findings receives the problems
 */
record StandbyDiagnosis(ClusterView cluster, OperatorCommands commands, ForkWal.Source wal, FindingList findings) {

    void check() {
        for (ServerReply standby : cluster.standbys()) {
            ServerFacts facts = standby.requireFacts();
            if (facts.monitors()) {
                stream(standby, facts);
            }
            replay(standby, facts);
            behind(standby, facts);
        }
    }

    private void behind(ServerReply standby, ServerFacts facts) {
        Optional<ServerReply> sender = cluster.link(standby).map(ClusterView.Link::sender);
        if (sender.isEmpty() || cluster.divergence(standby).isPresent()) {
            return;
        }
        long missing = sender.get().requireFacts().written() - facts.written();
        long unreplayed = facts.written() - facts.replayed();
        long far = SlotDiagnosis.far(sender.get());
        ReplayState replay = facts.replay();
        // With a slot, the finding about the slot has these bytes.
        if (missing > far && replay.slotWanted().isEmpty()) {
            findings.add(
                    Kind.FAR_BEHIND,
                    "%s is connected, but has not received the last %s of WAL, which a failover would lose"
                            .formatted(standby.name(), ByteSize.describe(missing)),
                    new ServerSteps(commands, sender.get()).showReceivers());
        } else if (unreplayed > far && replay.pause() == null && replay.stall() == null && replay.delaySeconds() == 0) {
            findings.add(
                    Kind.FAR_BEHIND,
                    "%s has yet to replay %s of WAL, for which a promotion would wait"
                            .formatted(standby.name(), ByteSize.describe(unreplayed)),
                    new ServerSteps(commands, sender.get()).showReceivers());
        }
    }

    private void stream(ServerReply standby, ServerFacts facts) {
        Optional<ServerReply> primary = cluster.primaryOf(facts);
        Optional<TimelineHistory.Fork> fork = cluster.divergence(standby);
        ReplayState.Stream stream = facts.replay().stream();
        if (fork.isPresent() && primary.isPresent()) {
            if (stream == null
                    || stream.timeline() < primary.get().requireFacts().timeline()) {
                diverged(standby, primary.get(), fork.get());
            }
        } else if (stream == null) {
            silent(standby, facts, primary);
        } else if (primary.isPresent()
                && stream.timeline() < primary.get().requireFacts().timeline()) {
            findings.add(
                    PostgresFinding.Kind.ZOMBIE_STANDBY,
                    "%s streams timeline %d from %s, and the primary %s is on %d: it gets none of its writes"
                            .formatted(
                                    standby.name(),
                                    stream.timeline(),
                                    stream.sender(),
                                    primary.get().name(),
                                    primary.get().requireFacts().timeline()),
                    follow(standby, primary.get()));
        }
    }

    private void diverged(ServerReply standby, ServerReply primary, TimelineHistory.Fork fork) {
        ServerFacts facts = standby.requireFacts();
        RejoinPlan rejoin = RejoinPlan.of(standby, primary, fork, wal);
        findings.add(
                PostgresFinding.Kind.DIVERGED_STANDBY,
                "%s has %s of WAL past %s, which the primary %s does not have: it serves diverged data, and can follow only after %s"
                        .formatted(
                                standby.name(),
                                ByteSize.describe(facts.written() - fork.lsn()),
                                fork,
                                primary.name(),
                                rejoin.describe()),
                rejoin.step(standby, primary, commands, new ServerSteps(commands, standby).commitsSince(fork)));
    }

    private void silent(ServerReply standby, ServerFacts facts, Optional<ServerReply> primary) {
        ReplayState replay = facts.replay();
        if (cluster.lacksPrimary()
                || cluster.awaitsPrimary()
                || cluster.link(standby).isPresent()) {
            return;
        }
        Optional<Long> oldest = cluster.removedBefore(standby);
        if (oldest.isPresent()) {
            findings.add(
                    PostgresFinding.Kind.WAL_REMOVED,
                    "%s can never catch up: it has WAL up to %s, and the oldest that %s still has begins at %s"
                            .formatted(
                                    standby.name(),
                                    Lsn.format(facts.written()),
                                    primary.orElseThrow().name(),
                                    Lsn.format(oldest.get())),
                    commands.rejoin(Rejoin.of(
                            standby,
                            primary.orElseThrow(),
                            Rejoin.Way.COPY,
                            "its data is replaced",
                            step -> Advice.proven(step, "it has no WAL of its own, so a new copy loses no commit"))));
            return;
        }
        if (cluster.isFedFromArchive(standby)) {
            findings.add(
                    PostgresFinding.Kind.REPLAY_DELAYED,
                    "%s replays WAL from its archive, not from a stream".formatted(standby.name()));
            return;
        }
        String message = "%s is in recovery on timeline %d and does not stream: its data is as old as %s"
                .formatted(standby.name(), facts.timeline(), Lsn.format(facts.replayed()));
        if (primary.isPresent() && !replay.configured()) {
            findings.add(
                    PostgresFinding.Kind.ZOMBIE_STANDBY,
                    message + " (primary_conninfo is empty)",
                    follow(standby, primary.get()));
        } else if (primary.isPresent() && followsSilentServer(replay)) {
            findings.add(
                    PostgresFinding.Kind.ZOMBIE_STANDBY,
                    message + " (its upstream server does not answer)",
                    follow(standby, primary.get()));
        } else if (cluster.sender(standby)
                .filter(sender -> SlotDiagnosis.lacks(sender, replay.slotWanted()))
                .isPresent()) {
            findings.add(PostgresFinding.Kind.ZOMBIE_STANDBY, message);
        } else {
            findings.add(
                    PostgresFinding.Kind.ZOMBIE_STANDBY,
                    message
                            + ". Likely causes: the password of its replication role, pg_hba.conf of its upstream server, the address in primary_conninfo, TLS, or the network. Its log tells which",
                    new ServerSteps(commands, standby).log());
        }
    }

    /** After a failover, the other standbys still ask the former primary. */
    private boolean followsSilentServer(ReplayState replay) {
        ReplayState.Upstream upstream = replay.upstream();
        return commands instanceof HostCommands
                && upstream != null
                && cluster.servers().stream()
                        .anyMatch(server -> server.contact() == Reachability.NO_ANSWER
                                && server.name().equals(upstream.sender()));
    }

    private void replay(ServerReply standby, ServerFacts facts) {
        ReplayState replay = facts.replay();
        String behind = ByteSize.describe(facts.written() - facts.replayed());
        ReplayState.Pause pause = replay.pause();
        if (pause != null) {
            new PauseDiagnosis(cluster, commands, findings)
                    .explain(
                            standby,
                            pause,
                            "%s has paused its replay: its reads become stale, %s behind what it received"
                                    .formatted(standby.name(), behind));
        } else if (replay.delaySeconds() > 0) {
            findings.add(
                    PostgresFinding.Kind.REPLAY_DELAYED,
                    "%s replays %.0f s late on purpose (recovery_min_apply_delay)"
                            .formatted(standby.name(), replay.delaySeconds()));
        }
        ReplayState.Stall stall = replay.stall();
        if (stall != null) {
            Integer blocker = stall.blocker();
            findings.add(
                    PostgresFinding.Kind.REPLAY_STALLED,
                    "%s received %s that it does not replay%s%s"
                            .formatted(
                                    standby.name(),
                                    behind,
                                    stall.waitsFor().isEmpty() ? "" : ": it waits for " + stall.waitsFor(),
                                    blocker == null ? "" : ", held by the session with process " + blocker),
                    blocker == null
                            ? Advice.of(new ServerSteps(commands, standby).log())
                            : new ServerSteps(commands, standby).endSession(blocker.toString()));
        }
    }

    private Suggestion follow(ServerReply standby, ServerReply primary) {
        URI address = primary.server().client();
        String role = primary.requireFacts().identity().superuser();
        return commands.managerOverview()
                .or(() -> Optional.ofNullable(standby.requireFacts().replay().upstream())
                        .flatMap(upstream -> commands.generatedSql(
                                standby.server(), role, AdminSql.followWithItsLogin(address, upstream.separator()))))
                .orElseGet(() -> sql(standby, AdminSql.follow(address, role), AdminSql.RELOAD));
    }

    private Suggestion sql(ServerReply server, String... statements) {
        return new ServerSteps(commands, server).sql(statements);
    }
}
