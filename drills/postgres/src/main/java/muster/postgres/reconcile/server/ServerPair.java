package muster.postgres.reconcile.server;

import muster.postgres.wal.TimelineHistory;

/**
 * Two servers of one cluster whose histories diverged.
 *
 * @param here the server from which changes are seen
 * @param there the other server
 * @param fork the point at which they diverged
 */
public record ServerPair(ConnectedServer here, ConnectedServer there, TimelineHistory.Fork fork) {

    /**
     * One of the two servers.
     *
     * @param connector connects to it
     * @param state the state that it reported
     */
    public record ConnectedServer(ServerConnector connector, ReconcileServerState state) {
        public String name() {
            return state.name();
        }
    }

    /** Returns the same pair, seen from the given server. */
    public ServerPair from(String name) {
        return here.name().equals(name) ? this : new ServerPair(there, here, fork);
    }
}
