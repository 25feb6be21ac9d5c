package muster.postgres.status;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.wal.LastCheckpoint;
import muster.postgres.wal.MissingWalException;
import muster.postgres.wal.SqlWalFiles;
import muster.postgres.wal.TimelineHistory;
import muster.postgres.wal.WalFiles;

/**
 * Searches the servers' WAL for the last checkpoint before a fork. Reads the WAL of each server once for each fork, because it can have
 * hundreds of megabytes between two checkpoints.
 */
final class ForkWalReader implements ForkWal.Source {

    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static final String SEGMENT_BYTES = "SELECT setting FROM pg_settings WHERE name = 'wal_segment_size'";

    private final Map<Member, Connection> connections;
    private final Map<Search, ForkWal> results = new HashMap<>();

    private record Search(Member server, TimelineHistory.Fork fork) {}

    /** @param connections the current connections to the servers that answer */
    ForkWalReader(Map<Member, Connection> connections) {
        this.connections = connections;
    }

    @Override
    public ForkWal find(ServerReply server, TimelineHistory.Fork fork) {
        RewindCheck rewind = server.requireFacts().rewind();
        if (rewind.removed(fork.lsn() - 1)) {
            return new ForkWal.Removed();
        }
        ForkWal result = results.computeIfAbsent(new Search(server.server(), fork), _ -> search(server, fork));
        return result instanceof ForkWal.Retained(LastCheckpoint checkpoint) && rewind.removed(checkpoint.lsn())
                ? new ForkWal.Removed()
                : result;
    }

    private ForkWal search(ServerReply server, TimelineHistory.Fork fork) {
        Connection connection = connections.get(server.server());
        if (connection == null) {
            return new ForkWal.Unknown("the connection has ended");
        }
        try {
            return new ForkWal.Retained(LastCheckpoint.before(
                    limited(new SqlWalFiles(connection)),
                    server.requireFacts().ancestry(),
                    segmentBytes(connection),
                    fork));
        } catch (MissingWalException _) {
            return new ForkWal.Removed();
        } catch (SQLException e) {
            return new ForkWal.Unknown(PostgresOutcomes.describe(e));
        } catch (ClusterException e) {
            return new ForkWal.Unknown(String.valueOf(e.getMessage()));
        }
    }

    private static WalFiles limited(WalFiles files) {
        long until = System.nanoTime() + LIMIT.toNanos();
        return (name, offset, length) -> {
            if (System.nanoTime() > until) {
                throw new SQLTimeoutException("its WAL cannot be read within %d s".formatted(LIMIT.toSeconds()));
            }
            return files.read(name, offset, length);
        };
    }

    private static int segmentBytes(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SEGMENT_BYTES)) {
            row.next();
            return row.getInt(1);
        }
    }
}
