package muster.postgres.reconcile.server;

import java.sql.SQLException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Sends a query to two servers at the same time. */
public final class ParallelQuery {

    private ParallelQuery() {}

    /** A query of one server. */
    @FunctionalInterface
    public interface Query<T> {
        T ask() throws SQLException;
    }

    /** The results of both servers. */
    public record Answers<T>(T here, T there) {}

    /** Returns when both queries have ended, also if one fails. Their connections can then be used again. */
    public static <T> Answers<T> ask(Query<T> here, Query<T> there) throws SQLException {
        FutureTask<T> other = new FutureTask<>(there::ask);
        Thread.ofVirtual().start(other);
        T own;
        try {
            own = here.ask();
        } catch (SQLException e) {
            try {
                await(other);
            } catch (SQLException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
        return new Answers<>(own, await(other));
    }

    private static <T> T await(FutureTask<T> task) throws SQLException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    switch (e.getCause()) {
                        case SQLException failed -> throw failed;
                        case RuntimeException failed -> throw failed;
                        case null, default -> throw new IllegalStateException(e);
                    }
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
