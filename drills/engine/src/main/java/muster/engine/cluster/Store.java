package muster.engine.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/**
 * The driver of one kind of store, such as etcd or PostgreSQL. Thread-safe.
 *
 * <p>Its workload touches only data that belongs to one run, and can delete all of it. A write does two things atomically: it sets the
 * register, and it records its own operation id with the value. So every acknowledged write can be searched for after recovery.
 *
 * <p>An insert is a write under an unused key; if the key exists, the store refuses the insert and changes nothing. A transfer atomically
 * moves an amount from one account to another, and records its own id like every write; its value is its text. A snapshot returns the text
 * of {@link muster.engine.call.Balances}, or nothing while there are no accounts. A store without accounts refuses transfers and
 * snapshots.
 */
public interface Store extends ClientSource, AutoCloseable {

    /** Describes for the report how its probes connect: timeouts and back-off, one per line. */
    List<String> instrument();

    /** The same for a run whose calls are functions. */
    default List<String> functionInstrument() {
        return instrument();
    }

    /**
     * Asks one member for its status, over a separate connection that is reused by later calls.
     *
     * @param zeroNanos {@link System#nanoTime()} at the run's time zero
     * @param deadline the timeout of the response
     * @return the member's status. An error is a kind of status; this method never throws for it
     * @throws InterruptedException if this thread is interrupted
     */
    StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException;

    /**
     * Reads the member's own metrics, with the names and labels of the usual exporter for this store.
     *
     * @return the value of each series, written as in {@link muster.engine.member.MetricScrape}; empty if the member did not answer in
     *     time. A store without metrics returns a map without series, and is not asked again
     * @throws InterruptedException if this thread is interrupted
     */
    default Optional<Map<String, Double>> metrics(Member member, Duration deadline) throws InterruptedException {
        return Optional.of(Map.of());
    }

    /**
     * Does one linearizable read at one member, which proves that a majority serves. The key need not exist.
     *
     * @return the outcome; errors are outcomes too
     * @throws InterruptedException if this thread is interrupted
     */
    Outcome serve(Member member, Duration deadline) throws InterruptedException;

    /**
     * Does one read of the member's local state, which may be stale.
     *
     * @return the outcome; errors are outcomes too
     * @throws InterruptedException if this thread is interrupted
     */
    Outcome serveLocally(Member member, Duration deadline) throws InterruptedException;

    /**
     * Says what the servers' settings guarantee if the primary is lost, in the words of {@code muster status}.
     *
     * @return empty for a store whose guarantee does not depend on settings
     * @throws InterruptedException if this thread is interrupted
     */
    default Optional<String> failoverGuarantee(Duration deadline) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Creates the table or other container for the run's keys.
     *
     * @throws muster.engine.error.ClusterException if the store refuses
     * @throws InterruptedException if this thread is interrupted
     */
    void prepare(String run, Duration deadline) throws InterruptedException;

    /**
     * Reads back every write of the run that the store still has, with linearizable reads.
     *
     * @throws muster.engine.error.ClusterException if no member serves the read
     * @throws InterruptedException if this thread is interrupted
     */
    List<RecoveredWrite> readBack(String run, Duration deadline) throws InterruptedException;

    /**
     * Exports the rows that exist only in a server's discarded data: after a failover, the data of the other server won, and these rows
     * never became part of the store's history. Changes nothing in the store.
     *
     * @param evidence the run's evidence so far; it shows which client received which acknowledgement
     * @param retainedData a server that runs on a copy of the discarded data
     * @param folder the folder to create for the export; it is not created if there is nothing to export
     * @return empty for a store whose servers never lose acknowledged writes to another server's data
     * @throws muster.engine.error.ClusterException if the rows cannot be determined or written. The caller must then not report any write
     *     as lost
     * @throws InterruptedException if this thread is interrupted
     */
    default Optional<Salvage> salvage(Evidence evidence, Member retainedData, Path folder) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Deletes everything that the run wrote, then counts what is left.
     *
     * @throws muster.engine.error.ClusterException if no member executes the deletion
     * @throws InterruptedException if this thread is interrupted
     */
    Removal remove(String run, Duration deadline) throws InterruptedException;

    /**
     * The result of a deletion.
     *
     * @param keys the number of deleted keys
     * @param left the number of keys that still existed afterwards
     */
    record Removal(long keys, long left) {}

    /**
     * The result of an export of discarded data.
     *
     * @param writes the run's writes in that data, including those that the store has as well
     * @param rows the number of exported rows, of all tables
     * @param lost what was committed there and could not be exported, one sentence each
     */
    record Salvage(List<RecoveredWrite> writes, long rows, List<String> lost) {
        public Salvage {
            writes = List.copyOf(writes);
            lost = List.copyOf(lost);
        }
    }

    @Override
    void close();
}
