package muster.postgres.reconcile.standby;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import muster.engine.member.Member;
import muster.postgres.connection.ConnectionString;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.server.ReconcileServerState;
import muster.postgres.reconcile.server.ServerConnector;
import muster.postgres.reconcile.table.SqlText;

/**
 * The primary that new standbys stream from, queried as a superuser.
 *
 * <p>Each method throws {@link muster.engine.error.ClusterException} if the server does not answer, and
 * {@link muster.engine.error.UserException} if it refuses the role.
 */
public final class StandbySource {

    private final ServerConnector connector;

    /**
     * @param server the primary
     * @param access the credentials of a superuser
     */
    public StandbySource(Member server, PostgresAccess access) {
        this.connector = new ServerConnector(server, new PostgresConnections(access));
    }

    /** Returns the current timeline. The control file would still have the old one after a promotion. */
    public int timeline() {
        try {
            return ReconcileServerState.ask(connector).ancestry().timeline();
        } catch (SQLException e) {
            throw connector.explain(e);
        }
    }

    /** Returns the login of this object, for programs that connect to the same server from another host. */
    public ConnectionString login() {
        return connector.connections().login(connector.server().client());
    }

    /** Returns the path of {@code pg_hba.conf}. */
    public String accessFile() {
        return value("SELECT pg_catalog.current_setting('hba_file')");
    }

    /** Returns whether a role exists and may replicate. */
    public boolean mayReplicate(String role) {
        return value("SELECT count(*) FROM pg_catalog.pg_roles WHERE rolname = %s AND (rolreplication OR rolsuper)"
                        .formatted(SqlText.literal(role)))
                .equals("1");
    }

    /** Creates a physical replication slot, unless it exists. */
    public void createSlot(String name) {
        value("""
                SELECT count(pg_catalog.pg_create_physical_replication_slot(name)) FROM (VALUES (%s)) AS missing (name)
                WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_replication_slots WHERE slot_name = name)
                """.formatted(SqlText.literal(name)));
    }

    /** Runs CHECKPOINT. Rewound data is consistent only at the end of the WAL that its source had written, and an idle source has not flushed that. */
    public void checkpoint() {
        try (Connection connection = connector.open();
                Statement statement = connection.createStatement()) {
            statement.execute("CHECKPOINT");
        } catch (SQLException e) {
            throw connector.explain(e);
        }
    }

    private String value(String query) {
        try (Connection connection = connector.open();
                Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, query)) {
            return row.getString(1);
        } catch (SQLException e) {
            throw connector.explain(e);
        }
    }
}
