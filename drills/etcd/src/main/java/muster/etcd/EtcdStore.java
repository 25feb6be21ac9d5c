package muster.etcd;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.call.TraceContext;
import muster.engine.cluster.Client;
import muster.engine.cluster.Store;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import org.jspecify.annotations.Nullable;

/**
 * An etcd cluster as a store. The workload and the preparation of a run use jetcd; the status and single reads use
 * gRPC directly, without jetcd's retries.
 *
 * <p>All keys start with {@code /muster/<run>/} and belong to a lease. If this process dies, they are deleted after
 * at most ten minutes.
 */
public final class EtcdStore implements Store {

    /**
     * Longer than etcd's own request timeout of 5 s + 2 x election timeout, which is 15 s with the timers of K3s.
     * etcd therefore times out first.
     */
    private static final Duration CALL_DEADLINE = Duration.ofSeconds(16);

    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final Duration REFRESH = Duration.ofMinutes(1);
    private static final Duration REFRESH_DEADLINE = Duration.ofSeconds(2);

    private final List<Member> members;
    private final @Nullable Credentials credentials;
    private final Duration callDeadline;
    private final MemberNames names = new MemberNames();
    private final MemberQuery query;
    private final Map<String, Long> leases = new ConcurrentHashMap<>();
    private final List<Thread> refreshing = new ArrayList<>();
    private @Nullable EtcdConnections connections;

    /**
     * Creates the store.
     *
     * @param members the voters
     * @param access how to connect to them
     * @throws muster.engine.error.UserException if a certificate or key is missing, unreadable, expired or of the
     *     wrong kind
     */
    public EtcdStore(List<Member> members, EtcdAccess access) {
        this(members, access, CALL_DEADLINE);
    }

    /**
     * Creates the store.
     *
     * @param callDeadline the deadline for every call
     */
    EtcdStore(List<Member> members, EtcdAccess access, Duration callDeadline) {
        this.callDeadline = callDeadline;
        this.members = List.copyOf(members);
        credentials = Credentials.of(access);
        query = new MemberQuery(credentials, names, access.login());
    }

    private EtcdStore(List<Member> members, Credentials credentials, MetricsAddress metrics) {
        this.callDeadline = CALL_DEADLINE;
        this.members = List.copyOf(members);
        this.credentials = credentials;
        query = new MemberQuery(credentials, names, metrics);
    }

    /**
     * Creates the store for members whose client port serves no HTTP, and so no metrics. Those of K3s are such: it
     * serves HTTP on a separate loopback port ({@code listen-client-http-urls}, etcd-io/etcd#15402).
     *
     * @param members the voters and learners
     * @param keys the certificates and the key for access to them
     * @throws muster.engine.error.UserException if a certificate or key is expired or of the wrong kind
     */
    public static EtcdStore withoutHttp(List<Member> members, EtcdKeys keys) {
        return withoutHttp(members, keys, _ -> Optional.empty());
    }

    /**
     * Creates the same store, which also reads the members' metrics.
     *
     * @param metrics where each member serves its metrics
     */
    public static EtcdStore withoutHttp(List<Member> members, EtcdKeys keys, MetricsAddress metrics) {
        return new EtcdStore(members, Credentials.of(keys), metrics);
    }

    @Override
    public String name() {
        return StoreKind.ETCD.id();
    }

    @Override
    public List<String> instrument() {
        List<String> lines = new ArrayList<>(EtcdConnections.instrument(callDeadline));
        lines.add(query.instrument());
        return List.copyOf(lines);
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException if this object did not prepare the run
     */
    @Override
    public Client open(String run, Member member) {
        long lease = lease(run);
        return new EtcdClient(connect(run, member), new RunKeys(run), lease, names);
    }

    private long lease(String run) {
        Long lease = leases.get(run);
        if (lease == null) {
            throw new IllegalStateException("run %s was not prepared".formatted(run));
        }
        return lease;
    }

    private io.etcd.jetcd.Client connect(String run, Member member) {
        return connections()
                .open(member.client(), new TracedCalls(new TraceContext(run).traceparent(name(), member.name())));
    }

    /**
     * Returns the member list of one member, including learners. The request needs no quorum, so that the list may
     * be stale.
     *
     * @return an empty list if the member does not respond
     * @throws InterruptedException if this thread is interrupted
     */
    public MemberList list(Member member, Duration deadline) throws InterruptedException {
        return query.list(member, deadline);
    }

    /** Returns our certificates; null for plain text. */
    @Nullable
    Credentials credentials() {
        return credentials;
    }

    /** Returns the queries that a status needs beyond those of {@link Store}. */
    MemberQuery query() {
        return query;
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        return query.inspect(member, zeroNanos, deadline);
    }

    @Override
    public Optional<Map<String, Double>> metrics(Member member, Duration deadline) throws InterruptedException {
        return query.metrics(member, deadline);
    }

    @Override
    public Outcome serve(Member member, Duration deadline) throws InterruptedException {
        return query.read(member, false, deadline);
    }

    @Override
    public Outcome serveLocally(Member member, Duration deadline) throws InterruptedException {
        return query.read(member, true, deadline);
    }

    /**
     * {@inheritDoc}
     *
     * @throws muster.engine.error.UserException if the run already has keys
     */
    @Override
    public void prepare(String run, Duration deadline) throws InterruptedException {
        long lease = place(run).prepare(LEASE, deadline);
        leases.put(run, lease);
        synchronized (refreshing) {
            refreshing.add(Thread.ofVirtual().name("lease").start(() -> refresh(run, lease)));
        }
    }

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) throws InterruptedException {
        return place(run).readBack(deadline);
    }

    @Override
    public Removal remove(String run, Duration deadline) throws InterruptedException {
        Removal removal = place(run).remove(leases.get(run), deadline);
        leases.remove(run);
        return removal;
    }

    @Override
    public void close() {
        synchronized (refreshing) {
            refreshing.forEach(Thread::interrupt);
        }
        synchronized (this) {
            if (connections != null) {
                connections.close();
            }
        }
        query.close();
    }

    /**
     * Renews the lease through any member. It is renewed every minute and lasts for ten, so that several attempts
     * may fail.
     */
    private void refresh(String run, long lease) {
        try {
            while (leases.containsKey(run)) {
                Thread.sleep(REFRESH);
                for (Member member : members) {
                    if (query.refresh(member, lease, REFRESH_DEADLINE)) {
                        break;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private EtcdRunData place(String run) {
        EtcdConnections kept = connections();
        return new EtcdRunData(members, member -> kept.shared(member.client()), names, new RunKeys(run));
    }

    private synchronized EtcdConnections connections() {
        if (connections == null) {
            connections = new EtcdConnections(credentials, callDeadline);
        }
        return connections;
    }
}
