package muster.postgres;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.call.TraceContext;
import muster.engine.cluster.Client;
import muster.engine.cluster.Store;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.salvage.RetainedRows;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.status.OperatorCommands;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.ServerShells;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL store: a primary and its streaming standbys.
 *
 * <p>The {@link muster.engine.call.LogPosition} of a write is the LSN after the write's own records and before its commit record, with
 * the timeline on which they were inserted. The position of a read is the LSN up to which a primary had inserted, or a standby had
 * replayed. A former primary that does not know that it was replaced answers like any other primary. The checks have to detect that.
 */
public final class PostgresStore implements Store {

    private final List<Member> members;
    private final PostgresAccess access;
    private final PostgresConnections connections;
    private final ServerStatusQuery statusQuery;
    private final ServerMetrics metrics;
    private final RetentionSettings retention;
    private @Nullable PrimaryResolver primaries;

    /**
     * @param members the servers
     * @param access the role and password to connect with
     */
    public PostgresStore(List<Member> members, PostgresAccess access) {
        this(members, access, RetentionSettings.BY_HAND);
    }

    /**
     * @param members the servers
     * @param access the role and password to connect with
     * @param retention settings that the servers do not report
     */
    public PostgresStore(List<Member> members, PostgresAccess access, RetentionSettings retention) {
        this.members = List.copyOf(members);
        this.access = access;
        this.retention = retention;
        this.connections = new PostgresConnections(access);
        this.statusQuery = new ServerStatusQuery(this.members, connections, retention);
        this.metrics = new ServerMetrics(connections);
    }

    @Override
    public String name() {
        return StoreKind.POSTGRES.id();
    }

    /** Returns the name of the schema that has a run's rows, in the tables {@code registers}, {@code accounts} and {@code writes}. */
    public static String schema(String run) {
        return RunSchema.of(run).name();
    }

    @Override
    public List<String> instrument() {
        List<String> lines = new ArrayList<>();
        lines.add("workload: pgjdbc, at most %d writes and %d reads in flight for each client and server, no retries"
                .formatted(PostgresClient.MOST_WRITES, PostgresClient.MOST_READS));
        lines.addAll(PrimaryResolver.instrument());
        lines.addAll(PostgresConnections.instrument());
        lines.add("no primary, no connection, or all busy for %d s: the call is not sent and is counted as refused"
                .formatted(PostgresClient.WAIT_LIMIT.toSeconds()));
        lines.add("call: the connection times out after %d s without data; the workload stops waiting earlier"
                .formatted(PostgresClient.SILENCE.toSeconds()));
        lines.add(
                "status: IDENTIFY_SYSTEM and one statement on a persistent replication connection to each server; repeated once if the connection broke");
        return List.copyOf(lines);
    }

    @Override
    public List<String> functionInstrument() {
        return Stream.concat(
                        Stream.of(
                                "workload: pgjdbc, one connection for each client; at its deadline a call closes the socket, and sends no cancel request"),
                        PostgresConnections.instrument().stream())
                .toList();
    }

    @Override
    public Client open(String run, Member member) {
        String traceparent = new TraceContext(run).traceparent(name(), member.name());
        return new PostgresClient(member, RunSchema.of(run), traceparent, connections, this::primaries);
    }

    private synchronized PrimaryResolver primaries() {
        if (primaries == null) {
            primaries = new PrimaryResolver(members, connections);
        }
        return primaries;
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        return statusQuery.inspect(member, zeroNanos, deadline);
    }

    /**
     * {@inheritDoc}
     *
     * <p>The metrics have the names and labels of {@code postgres_exporter}. If a server refuses the connection, the result is
     * {@code pg_up 0}, as from the exporter.
     */
    @Override
    public Optional<Map<String, Double>> metrics(Member member, Duration deadline) throws InterruptedException {
        return metrics.scrape(member, deadline);
    }

    /**
     * {@inheritDoc}
     *
     * <p>Standbys do not forward reads. Like a client at that member, this method therefore tries the member first, and then the others,
     * until a primary answers.
     */
    @Override
    public Outcome serve(Member member, Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        Outcome first = statusQuery.read(member, false, deadline);
        for (Member other : members) {
            Duration left = Duration.ofNanos(until - System.nanoTime());
            if (first.acknowledged() || !left.isPositive()) {
                return first;
            }
            if (!other.equals(member) && statusQuery.read(other, false, left) instanceof Outcome.Acked served) {
                return served;
            }
        }
        return first;
    }

    @Override
    public Optional<String> failoverGuarantee(Duration deadline) throws InterruptedException {
        try (PostgresInspector inspector = new PostgresInspector(
                new Endpoints(name(), members, null), access, retention, OperatorCommands.hosts(), ServerShells.NONE)) {
            return Optional.of(inspector.tolerates(deadline));
        }
    }

    @Override
    public Outcome serveLocally(Member member, Duration deadline) throws InterruptedException {
        return statusQuery.read(member, true, deadline);
    }

    /**
     * {@inheritDoc}
     *
     * @throws muster.engine.error.UserException if the run's schema already exists
     */
    @Override
    public void prepare(String run, Duration deadline) throws InterruptedException {
        place(run).prepare(deadline);
    }

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) throws InterruptedException {
        return place(run).readBack(deadline);
    }

    @Override
    public Optional<Salvage> salvage(Evidence evidence, Member retainedData, Path folder) throws InterruptedException {
        try {
            SalvageReport report =
                    new RetainedRows(members, access).salvage(retainedData, new RunAcknowledgements(evidence), folder);
            return Optional.of(new Salvage(
                    place(evidence.facts().run()).writesOn(retainedData),
                    report.rows(),
                    report.lost().stream().map(Unsalvageable::sentence).toList()));
        } catch (UserException e) {
            throw new ClusterException(PostgresError.LOST_ROWS_NOT_SAVED.with(retainedData.name(), e.getMessage()), e);
        }
    }

    @Override
    public Removal remove(String run, Duration deadline) throws InterruptedException {
        return place(run).remove(deadline);
    }

    private PostgresRunData place(String run) {
        return new PostgresRunData(members, connections, RunSchema.of(run));
    }

    @Override
    public void close() {
        synchronized (this) {
            if (primaries != null) {
                primaries.close();
            }
        }
        statusQuery.close();
        metrics.close();
    }
}
