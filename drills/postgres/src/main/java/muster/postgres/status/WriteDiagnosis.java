package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;
import muster.engine.storage.ByteSize;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds what refuses or blocks the writes of a primary's clients, and what will if nobody acts.
 *
 * @param cluster the servers
 * @param commands the commands to suggest
 * @param findings receives the problems
 */
record WriteDiagnosis(ClusterView cluster, OperatorCommands commands, FindingList findings) {

    /** The longest normal wait of a commit for a synchronous standby. A longer wait means that the standby does not confirm. */
    private static final double COMMIT_WAIT_LIMIT_SECONDS = 1;

    /** The share of the connections from which on they are worth a word. */
    private static final double NEAR = 0.9;

    /** The name of a standby that has neither {@code application_name} nor {@code cluster_name}. */
    private static final String UNNAMED = "walreceiver";

    private static final String SESSIONS = "SELECT usename, application_name, state, count(*) FROM pg_stat_activity"
            + " WHERE backend_type = 'client backend' GROUP BY 1, 2, 3 ORDER BY 4 DESC";

    void check(ServerReply primary) {
        waits(primary);
        if (cluster.primaries().size() == 1) {
            readOnly(primary);
        }
        connections(primary);
        archive(primary);
    }

    private void waits(ServerReply primary) {
        ServerFacts facts = primary.requireFacts();
        ServerFacts.Commits commits = facts.commits();
        SynchronousStandbys wanted = commits.wanted();
        int connected = facts.waitedFor().size();
        boolean tooFew = connected < wanted.count();
        String message;
        if (commits.waiters() > 0 && (tooFew || commits.longestWaitSeconds() > COMMIT_WAIT_LIMIT_SECONDS)) {
            message = "%d %s at %s, the longest for %.1f s, for a standby that %s"
                    .formatted(
                            commits.waiters(),
                            commits.waiters() == 1 ? "commit waits" : "commits wait",
                            primary.name(),
                            commits.longestWaitSeconds(),
                            tooFew ? "is not connected under its name" : "does not confirm");
        } else if (commits.synchronous() && tooFew && facts.monitors()) {
            message = "every commit at %s will wait: %s"
                    .formatted(
                            primary.name(),
                            connected == 0
                                    ? "no synchronous standby is connected"
                                    : "it needs %d synchronous standbys, and has %d"
                                            .formatted(wanted.count(), connected));
        } else {
            return;
        }
        message += " (synchronous_standby_names is %s)".formatted(commits.synchronousNames());
        ServerSteps steps = new ServerSteps(commands, primary);
        Optional<ServerReply> missing = cluster.servers().stream()
                .filter(server -> server.standby() || server.contact() == Reachability.NO_ANSWER)
                .filter(server -> cluster.link(server).isEmpty() && !cluster.isFedFromArchive(server))
                .findFirst();
        List<ServerFacts.Standby> unlisted = facts.standbys().stream()
                .filter(standby ->
                        tooFew && standby.kind() == ServerFacts.Receiver.STANDBY && !wanted.admits(standby.name()))
                .toList();
        if (missing.isPresent()) {
            message += "; %s does not follow".formatted(missing.get().name());
        }
        if (!unlisted.isEmpty()) {
            message += "; %s, which the setting does not have"
                    .formatted(unlisted.stream()
                            .map(standby -> "%s streams under the name %s"
                                    .formatted(
                                            receiver(standby)
                                                    .map(ServerReply::name)
                                                    .orElse("a standby"),
                                            standby.name()))
                            .collect(Collectors.joining(" and ")));
        }
        Advice advice;
        if (commands.managerOverview().isPresent()) {
            advice = Advice.of(commands.managerOverview().get());
        } else if (missing.isEmpty() && connected + unlisted.size() >= wanted.count() && tooFew) {
            advice = Advice.of(correctNames(steps, wanted, unlisted));
        } else {
            // A standby that was queried has its own finding, whose step ends the wait without a loss of safety.
            advice = Advice.afterCheck(
                    steps.showReceivers(),
                    "%s cannot be brought back in time"
                            .formatted(missing.map(ServerReply::name).orElse("the standby")),
                    waitForFewer(steps, wanted, tooFew ? connected : wanted.count() - 1));
        }
        findings.add(Kind.COMMITS_WAIT, message, advice);
    }

    private Optional<ServerReply> receiver(ServerFacts.Standby standby) {
        return cluster.servers().stream()
                .filter(server -> cluster.link(server)
                        .filter(link -> link.standby().equals(standby))
                        .isPresent())
                .findFirst();
    }

    /** Gives a standby without a name the one that the setting lacks. Otherwise adds the names of the standbys to the setting. */
    private Suggestion correctNames(
            ServerSteps primary, SynchronousStandbys wanted, List<ServerFacts.Standby> unlisted) {
        List<String> absent = wanted.candidates().stream()
                .filter(name -> primary.server().requireFacts().standbys().stream()
                        .noneMatch(standby -> standby.name().equalsIgnoreCase(name)))
                .toList();
        boolean plain = unlisted.size() == 1
                && unlisted.getFirst().name().equals(UNNAMED)
                && absent.size() == 1
                && absent.getFirst().matches("[\\w.-]+");
        return receiver(unlisted.getFirst())
                .filter(standby -> plain && standby.answers())
                .flatMap(standby -> Optional.ofNullable(
                                standby.requireFacts().replay().upstream())
                        .flatMap(upstream -> commands.generatedSql(
                                standby.server(),
                                standby.requireFacts().identity().superuser(),
                                AdminSql.streamAs(absent.getFirst(), upstream.separator()))))
                .orElseGet(() -> primary.sql(
                        AdminSql.alsoWaitFor(
                                wanted,
                                unlisted.stream().map(ServerFacts.Standby::name).toList()),
                        AdminSql.RELOAD));
    }

    private static DestructiveStep waitForFewer(ServerSteps primary, SynchronousStandbys wanted, int fewer) {
        return new DestructiveStep(
                primary.sql(AdminSql.set(SynchronousStandbys.SETTING, wanted.with(fewer)), AdminSql.RELOAD),
                fewer == 0
                        ? "a failover can lose acknowledged commits, until you set it again"
                        : "the standbys that have each commit fall from %d to %d, until you set it again"
                                .formatted(wanted.count(), fewer));
    }

    /** The statement itself selects only sessions that have nothing to lose. */
    static Advice endIdleSessions(OperatorCommands commands, ServerReply server, String role) {
        return Advice.proven(
                new DestructiveStep(
                        commands.sqlWithoutConnection(
                                server.server(),
                                role,
                                List.of(
                                        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE %s ORDER BY state_change LIMIT 5"
                                                .formatted(ServerLimits.IDLE))),
                        "their clients must connect again"),
                "the step ends only sessions that are idle and hold no lock");
    }

    private void readOnly(ServerReply primary) {
        ServerFacts facts = primary.requireFacts();
        String database = facts.limits().readOnlyDatabase();
        if (!facts.readOnly()) {
            return;
        }
        String message = "%s refuses writes: default_transaction_read_only is on%s"
                .formatted(primary.name(), database.isEmpty() ? "" : " for the database " + database);
        // This is also how a former primary is fenced.
        if (cluster.servers().stream().anyMatch(server -> !server.answers())) {
            findings.add(
                    PostgresFinding.Kind.READ_ONLY,
                    message + "; leave it so until every server answers, because another one may be the primary");
        } else {
            findings.add(
                    PostgresFinding.Kind.READ_ONLY,
                    message + "; turn it off, unless this server was fenced because another one is the primary",
                    database.isEmpty()
                            ? sql(primary, AdminSql.set(AdminSql.READ_ONLY, "off"), AdminSql.RELOAD)
                            : sql(primary, AdminSql.WRITE_IN_THIS_SESSION, AdminSql.allowWrites(database)));
        }
    }

    private void connections(ServerReply primary) {
        ServerLimits.Connections connections = primary.requireFacts().limits().connections();
        String figures = "%d of %d connections for ordinary roles are in use (max_connections is %d)"
                .formatted(
                        Math.min(connections.used(), connections.ordinary()),
                        connections.ordinary(),
                        connections.most());
        String role = primary.requireFacts().identity().superuser();
        Suggestion sessions = commands.sqlWithoutConnection(primary.server(), role, List.of(SESSIONS));
        if (connections.used() >= connections.ordinary()) {
            findings.add(
                    Kind.NO_CONNECTION,
                    "%s refuses new clients: %s".formatted(primary.name(), figures),
                    connections.idle() > 0
                            ? endIdleSessions(commands, primary, role)
                            : Advice.afterCheck(
                                    sessions,
                                    "their clients cannot be stopped",
                                    new DestructiveStep(
                                            commands.sqlWithoutConnection(
                                                    primary.server(),
                                                    role,
                                                    List.of(
                                                            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' ORDER BY state = 'active', state_change LIMIT 5")),
                                            "five sessions end, and their uncommitted work is lost")));
        } else if (connections.used() >= NEAR * connections.ordinary()) {
            findings.add(Kind.NEAR_LIMIT, "%s: %s".formatted(primary.name(), figures), sessions);
        }
        for (ServerRisks.ConnectionQuota quota : primary.risks().quotas()) {
            findings.add(
                    Kind.NO_CONNECTION,
                    "%s refuses new clients of the %s %s: its connection limit of %d is used up"
                            .formatted(primary.name(), quota.role() ? "role" : "database", quota.name(), quota.limit()),
                    sql(primary, AdminSql.limitConnections(quota.role(), quota.name(), 2L * quota.limit())));
        }
    }

    private void archive(ServerReply primary) {
        ServerFacts facts = primary.requireFacts();
        ServerLimits.Archive archive = facts.limits().archive();
        if (archive.waitingBytes() > 0
                && (archive.fails() || archive.unset() || archive.waitingBytes() > archive.usualBytes())) {
            findings.add(
                    PostgresFinding.Kind.NOT_ARCHIVED,
                    "%s keeps %s of WAL that it %s (max_wal_size is %s); this grows until the disk is full"
                            .formatted(
                                    primary.name(),
                                    ByteSize.describe(archive.waitingBytes()),
                                    archive.unset()
                                            ? "cannot archive: archive_command is empty"
                                            : archive.fails()
                                                    ? "cannot archive: the last attempt failed"
                                                    : "has not archived yet",
                                    ByteSize.describe(archive.usualBytes())),
                    archive.unset()
                            ? Suggestion.of("set archive_command at %s, and reload it", primary.name())
                            : new ServerSteps(commands, primary).log());
        }
    }

    private Suggestion sql(ServerReply server, String... statements) {
        return new ServerSteps(commands, server).sql(statements);
    }
}
