package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.Suggestion;
import muster.engine.history.ByteSize;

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

    /** PostgreSQL assigns no more transaction IDs a few million before 2^31. */
    private static final long LAST_XID_AGE = 2_144_000_000L;

    /** The default of {@code vacuum_failsafe_age}, from which on PostgreSQL itself treats the age as an emergency. */
    private static final long FAILSAFE_XID_AGE = 1_600_000_000L;

    void check(ServerReply primary) {
        waits(primary);
        if (cluster.primaries().size() == 1) {
            readOnly(primary);
        }
        connections(primary);
        archive(primary);
        transactionIds(primary);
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
                            tooFew ? "is not there" : "does not confirm");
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
        Optional<ServerReply> missing = cluster.servers().stream()
                .filter(server -> server.standby() || server.contact() == Reachability.NO_ANSWER)
                .filter(server -> cluster.link(server).isEmpty() && !cluster.isFedFromArchive(server))
                .findFirst();
        if (missing.isPresent()) {
            // The standby's own finding has the step that ends the wait without a loss of safety.
            findings.add(
                    PostgresFinding.Kind.COMMITS_WAIT,
                    "%s; %s does not follow".formatted(message, missing.get().name()));
        } else {
            String fewer = wanted.with(tooFew ? connected : 0);
            findings.add(
                    PostgresFinding.Kind.COMMITS_WAIT,
                    message,
                    commands.managerOverview().orElseGet(() -> sql(primary, AdminSql.waitFor(fewer), AdminSql.RELOAD)));
        }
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
        if (connections.used() >= connections.ordinary()) {
            findings.add(
                    PostgresFinding.Kind.NO_CONNECTION,
                    "%s refuses new clients: %s".formatted(primary.name(), figures),
                    commands.sqlWithoutConnection(
                            primary.server(),
                            primary.requireFacts().identity().superuser(),
                            List.of(AdminSql.END_IDLE_SESSIONS)));
        } else if (connections.used() >= NEAR * connections.ordinary()) {
            findings.add(PostgresFinding.Kind.NEAR_LIMIT, "%s: %s".formatted(primary.name(), figures));
        }
    }

    private void archive(ServerReply primary) {
        ServerFacts facts = primary.requireFacts();
        ServerLimits.Archive archive = facts.limits().archive();
        if (archive.waitingBytes() > 0 && (archive.fails() || archive.waitingBytes() > archive.usualBytes())) {
            findings.add(
                    PostgresFinding.Kind.NOT_ARCHIVED,
                    "%s keeps %s of WAL that it %s (max_wal_size is %s); this grows until the disk is full"
                            .formatted(
                                    primary.name(),
                                    ByteSize.describe(archive.waitingBytes()),
                                    archive.fails()
                                            ? "cannot archive: archive_command fails or is empty"
                                            : "has not archived yet",
                                    ByteSize.describe(archive.usualBytes())),
                    commands.log(primary.server(), facts.identity().log()));
        }
    }

    private void transactionIds(ServerReply primary) {
        ServerLimits.TransactionAge oldest = primary.requireFacts().limits().oldest();
        if (oldest.age() > Math.min(FAILSAFE_XID_AGE, 2 * oldest.freezeAge())) {
            findings.add(
                    oldest.age() > FAILSAFE_XID_AGE ? PostgresFinding.Kind.WRAPAROUND : PostgresFinding.Kind.NEAR_LIMIT,
                    ("%s: the database %s has a transaction ID age of %d, and writes stop at about %d; end old transactions,"
                                    + " prepared transactions and unused slots, then VACUUM it")
                            .formatted(primary.name(), oldest.database(), oldest.age(), LAST_XID_AGE));
        }
    }

    private Suggestion sql(ServerReply server, String... statements) {
        return commands.sql(server.server(), server.requireFacts().identity().superuser(), List.of(statements));
    }
}
