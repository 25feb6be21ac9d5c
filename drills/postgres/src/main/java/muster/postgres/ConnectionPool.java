package muster.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool of one client's connections to one server. The pool opens connections on demand, and each connection serves one call at a
 * time. It discards idle connections that were opened before the server's generation changed.
 */
final class ConnectionPool implements AutoCloseable {

    /** Opens the pool's connections. */
    interface Opener {
        /**
         * Opens a connection and blocks until it is ready.
         *
         * @param generation the server's generation at this time; the connection remembers it
         * @throws SQLException if the connection cannot be opened
         */
        PooledConnection open(long generation) throws SQLException;
    }

    private final int most;
    private final Opener opener;
    private final LongSupplier generation;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition given = lock.newCondition();
    private final Deque<PooledConnection> idle = new ArrayDeque<>();
    private final Set<PooledConnection> busy = new HashSet<>();
    private int opening;
    private boolean closed;

    /**
     * @param most the maximum number of connections
     * @param opener opens a new connection
     * @param generation the server's current generation, which changes each time its connections break
     */
    ConnectionPool(int most, Opener opener, LongSupplier generation) {
        this.most = most;
        this.opener = opener;
        this.generation = generation;
    }

    /**
     * Takes a connection for one call: an idle one, a new one, or the first that another call returns within {@code patience}.
     *
     * @return null if all connections stay busy for that time, or if the pool is closed
     * @throws SQLException if a new connection cannot be opened
     * @throws InterruptedException if this thread is interrupted
     */
    @Nullable
    PooledConnection take(Duration waitLimit) throws SQLException, InterruptedException {
        long now = generation.getAsLong();
        lock.lock();
        try {
            long left = waitLimit.toNanos();
            while (!closed) {
                PooledConnection connection = idle.pollFirst();
                if (connection != null && connection.generation() == now) {
                    busy.add(connection);
                    return connection;
                }
                if (connection != null) {
                    connection.abandon();
                } else if (busy.size() + opening < most) {
                    break;
                } else if (left <= 0) {
                    return null;
                } else {
                    left = given.awaitNanos(left);
                }
            }
            if (closed) {
                return null;
            }
            opening++;
        } finally {
            lock.unlock();
        }
        return fresh(now);
    }

    private @Nullable PooledConnection fresh(long now) throws SQLException {
        PooledConnection connection = null;
        try {
            connection = opener.open(now);
        } finally {
            lock.lock();
            try {
                opening--;
                if (connection != null && !closed) {
                    busy.add(connection);
                } else {
                    given.signal();
                }
            } finally {
                lock.unlock();
            }
        }
        if (connection != null && !holds(connection)) {
            connection.abandon();
            return null;
        }
        return connection;
    }

    private boolean holds(PooledConnection connection) {
        lock.lock();
        try {
            return busy.contains(connection);
        } finally {
            lock.unlock();
        }
    }

    /** Returns a connection to the pool after a call. */
    void release(PooledConnection connection) {
        lock.lock();
        try {
            if (busy.remove(connection)) {
                idle.addFirst(connection);
                given.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Removes a broken connection from the pool and closes it. */
    void drop(PooledConnection connection) {
        lock.lock();
        try {
            busy.remove(connection);
            given.signal();
        } finally {
            lock.unlock();
        }
        connection.abandon();
    }

    /** Closes all connections. Calls in progress fail. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            idle.forEach(PooledConnection::abandon);
            busy.forEach(PooledConnection::abandon);
            idle.clear();
            busy.clear();
            given.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Describes why {@link #take} returned no connection. */
    String limit() {
        return "all %d connections are busy".formatted(most);
    }
}
