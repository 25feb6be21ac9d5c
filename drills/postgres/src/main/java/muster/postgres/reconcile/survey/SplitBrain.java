package muster.postgres.reconcile.survey;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.server.ReconcileServerState;
import muster.postgres.reconcile.server.ServerConnector;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.wal.TimelineHistory;

/** Finds the two primaries of a split brain by querying every server. */
public final class SplitBrain {

    private static final String SHOW = "muster status";

    /** The SQLSTATE if no connection was established, also after a timeout. */
    private static final String UNCONNECTED = "08001";

    private final List<Member> servers;
    private final PostgresConnections connections;

    /**
     * @param servers all servers of the cluster that may be primaries
     * @param access the credentials of a superuser
     */
    public SplitBrain(List<Member> servers, PostgresAccess access) {
        this.servers = List.copyOf(servers);
        this.connections = new PostgresConnections(access);
    }

    /**
     * Compares the two primaries, seen from the first of them in the site's order. Read-only.
     *
     * @param progress receives the progress
     * @return empty if there is no split brain
     * @throws UserException if there is a split brain that cannot be reconciled; the message has the reason
     * @throws ClusterException if a server fails during the comparison, or if one that may be a primary does not answer
     */
    public Optional<SplitBrainReport> inspect(Consumer<ComparisonProgress> progress) throws InterruptedException {
        Optional<ServerPair> pair = find();
        if (pair.isEmpty()) {
            return Optional.empty();
        }
        try (SplitBrainSurvey survey = SplitBrainSurvey.open(pair.get(), progress)) {
            return Optional.of(survey.findings());
        }
    }

    /** Describes in one sentence which servers are primaries or standbys, and which do not answer. */
    public String describe() {
        List<String> words = new ArrayList<>();
        for (Member server : servers) {
            try {
                ReconcileServerState serverState = ReconcileServerState.ask(connector(server));
                words.add("%s is a %s on timeline %d"
                        .formatted(
                                server.name(),
                                serverState.recovering() ? "standby" : "primary",
                                serverState.ancestry().timeline()));
            } catch (SQLException e) {
                words.add("%s does not answer: %s".formatted(server.name(), PostgresOutcomes.describe(e)));
            }
        }
        return String.join("; ", words);
    }

    /** Returns the two primaries; empty if there is no split brain. */
    public Optional<ServerPair> find() {
        List<ServerPair.ConnectedServer> connectedServers = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (Member server : servers) {
            ServerConnector connector = connector(server);
            try {
                connectedServers.add(new ServerPair.ConnectedServer(connector, askTwice(connector)));
            } catch (SQLException e) {
                if (PostgresOutcomes.silent(e)) {
                    silent.add(server.name());
                    continue;
                }
                String state = String.valueOf(e.getSQLState());
                if (!state.startsWith("08") && !state.startsWith("57P")) {
                    throw connector.explain(e);
                }
                // The server is down, so it is no primary.
            }
        }
        requireOneCluster(connectedServers);
        List<ServerPair.ConnectedServer> primaries = connectedServers.stream()
                .filter(connectedServer -> !connectedServer.state().recovering())
                .toList();
        if (primaries.size() < 2) {
            if (!silent.isEmpty()) {
                throw new ClusterException(PostgresError.SERVER_SILENT.with(String.join(" and ", silent)));
            }
            return Optional.empty();
        }
        if (primaries.size() > 2) {
            throw new UserException(
                    PostgresError.TOO_MANY_PRIMARIES.with(primaries.size(), names(primaries)),
                    "stop all but two of them, then muster reconcile");
        }
        return Optional.of(pair(primaries.getFirst(), primaries.getLast()));
    }

    /** The first TLS connection of a process may take longer than a login may. A primary must not be missed because of that. */
    private static ReconcileServerState askTwice(ServerConnector connector) throws SQLException {
        try {
            return ReconcileServerState.ask(connector);
        } catch (SQLException e) {
            if (UNCONNECTED.equals(e.getSQLState())) {
                return ReconcileServerState.ask(connector);
            }
            throw e;
        }
    }

    /** Returns the only primary. */
    public ServerPair.ConnectedServer primary() {
        List<ServerPair.ConnectedServer> primaries = new ArrayList<>();
        for (Member server : servers) {
            try {
                ServerConnector connector = connector(server);
                ServerPair.ConnectedServer connectedServer =
                        new ServerPair.ConnectedServer(connector, ReconcileServerState.ask(connector));
                if (!connectedServer.state().recovering()) {
                    primaries.add(connectedServer);
                }
            } catch (SQLException e) {
                // A server that does not answer accepts no writes from here. The error below lists it if there is no
                // primary.
            }
        }
        if (primaries.size() != 1) {
            throw new ClusterException(PostgresError.SPLIT_BRAIN_UNDECIDED.with(describe()));
        }
        return primaries.getFirst();
    }

    /** Asks a server for its current state. */
    public ServerPair.ConnectedServer connectedServer(Member server) {
        ServerConnector connector = connector(server);
        try {
            return new ServerPair.ConnectedServer(connector, ReconcileServerState.ask(connector));
        } catch (SQLException e) {
            throw connector.explain(e);
        }
    }

    /** Returns the server of this name. An unknown name is a usage error. */
    public Member server(String name) {
        return servers.stream()
                .filter(server -> server.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserException.usage(PostgresError.UNKNOWN_SERVER.with(name), SHOW));
    }

    public ServerConnector connector(Member server) {
        return new ServerConnector(server, connections);
    }

    /** Finds the point at which two servers diverged. It is an error if they have none. */
    public static ServerPair pair(ServerPair.ConnectedServer here, ServerPair.ConnectedServer there) {
        TimelineHistory.Fork fork = here.state()
                .ancestry()
                .forkFrom(there.state().ancestry())
                .orElseThrow(() -> new UserException(
                        PostgresError.PRIMARIES_ON_ONE_TIMELINE.with(
                                here.name(),
                                there.name(),
                                here.state().ancestry().timeline()),
                        "save what you need from one of them with pg_dump, then rebuild it with pg_basebackup"));
        return new ServerPair(here, there, fork);
    }

    private static void requireOneCluster(List<ServerPair.ConnectedServer> connectedServers) {
        for (ServerPair.ConnectedServer connectedServer : connectedServers) {
            ReconcileServerState first = connectedServers.getFirst().state();
            ReconcileServerState other = connectedServer.state();
            if (!first.systemIdentifier().equals(other.systemIdentifier())) {
                throw new UserException(
                        PostgresError.ANOTHER_CLUSTER.with(
                                first.name(), other.name(), first.systemIdentifier(), other.systemIdentifier()),
                        "name only servers of one cluster; a copy of another one must be rebuilt with pg_basebackup");
            }
            if (first.major() != other.major()) {
                throw new UserException(
                        PostgresError.DIFFERENT_VERSIONS.with(first.name(), first.major(), other.name(), other.major()),
                        "upgrade both to the same major version");
            }
        }
        for (ServerPair.ConnectedServer connectedServer : connectedServers) {
            if (!connectedServer.state().superuser()) {
                throw new UserException(
                        PostgresError.NO_SUPERUSER.with(connectedServer.name()),
                        "log in as a superuser: export PGUSER=postgres");
            }
        }
    }

    private static String names(List<ServerPair.ConnectedServer> connectedServers) {
        return connectedServers.stream().map(ServerPair.ConnectedServer::name).collect(Collectors.joining(", "));
    }
}
