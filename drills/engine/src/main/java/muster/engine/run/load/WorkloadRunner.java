package muster.engine.run.load;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import muster.engine.cluster.ClientSource;
import muster.engine.cluster.ProgramStore;
import muster.engine.drill.LoadSettings;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.EngineError;
import muster.engine.history.HistoryLog;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.RunClock;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.Workload;
import org.jspecify.annotations.Nullable;

/** Runs all variants of a workload at the same time, each task on a virtual thread. The first error of a task fails the run. */
public final class WorkloadRunner implements AutoCloseable {

    /** For the set-up, and for the last iterations and the final reads. */
    private static final Duration PHASE_LIMIT = Duration.ofMinutes(1);

    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(5);

    private final LoadSettings settings;
    private final Workload workload;
    private final ClientSource store;
    private final String run;
    private final List<Member> members;
    private final RunClock clock;
    private final LiveStats liveStats;
    private final CallRecorder recorder;
    private final ClientWarmUp warmUp;
    private final List<VariantContext> contexts;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Queue<RecordedCaller.Connection> connections = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicLong shed = new AtomicLong();
    private int provocations;
    private volatile ProgramContext.@Nullable Provocation provocation;
    private volatile boolean warm;
    private volatile boolean running = true;
    private volatile boolean cancelled;

    public WorkloadRunner(
            LoadSettings settings,
            ClientSource store,
            String run,
            List<Member> members,
            HistoryLog history,
            RunClock clock,
            LiveStats liveStats) {
        this.settings = settings;
        this.workload = settings.workload();
        this.store = store;
        this.run = run;
        this.members = members;
        this.clock = clock;
        this.liveStats = liveStats;
        this.recorder = new CallRecorder(history, clock, liveStats, this::fail);
        this.warmUp = new ClientWarmUp(clock, () -> !running());
        this.contexts = workload.variants().stream().map(VariantContext::new).toList();
    }

    /** Called before the first step. */
    public void start() {
        if (workload.spansAllSteps()) {
            contexts.forEach(context -> spawn(() -> {
                workload.setUp(context);
                workload.run(context);
            }));
        }
    }

    /** True once the steps may begin. */
    public boolean warm() {
        return warm || !workload.spansAllSteps();
    }

    /** Called before the first steady step. */
    public void steadyBegins() throws InterruptedException {
        if (!workload.spansAllSteps()) {
            contexts.forEach(context -> spawn(() -> workload.setUp(context)));
            awaitTasks("its set-up");
            contexts.forEach(context -> spawn(() -> workload.run(context)));
        }
    }

    /** Called after the last steady step. */
    public void steadyEnds() throws InterruptedException {
        if (!workload.spansAllSteps()) {
            running = false;
            awaitTasks("its final reads");
            close();
        }
    }

    /** Called at the start of a {@code provoke} step, and with null at its end. */
    public void provoke(@Nullable Duration length) {
        provocation = length == null ? null : new ProgramContext.Provocation(++provocations, length);
    }

    /** True if its calls are functions, and so neither reads nor writes. */
    public boolean callsFunctions() {
        return !workload.bindings().isEmpty();
    }

    /** The number of calls that were due but not sent. */
    public long shed() {
        return shed.get();
    }

    /**
     * Throws what has stopped the clients.
     *
     * @throws UncheckedIOException if the history could not be written
     * @throws CodedException if the clients cannot go on
     */
    public void check() {
        switch (failure.get()) {
            case null -> {}
            case UncheckedIOException unwritable -> throw unwritable;
            case CodedException refusal -> throw refusal;
            case Throwable defect ->
                throw new ClusterException(EngineError.CLIENT_PROGRAM_FAILED.with(workload.kind(), defect), defect);
        }
    }

    /** Stops sending, and waits for the calls in flight. Clients that {@link #steadyEnds} should have ended make no final reads. */
    public void drain() {
        running = false;
        long limit = clock.getAsLong() + settings.deadline().plusSeconds(1).toNanos();
        while (workload.spansAllSteps() && !threads.isEmpty() && clock.getAsLong() < limit) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        cancelled = true;
        while (!threads.isEmpty()) {
            threads.forEach(Thread::interrupt);
            connections.forEach(RecordedCaller.Connection::close);
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    @Override
    public void close() {
        drain();
        connections.forEach(RecordedCaller.Connection::close);
    }

    private boolean running() {
        return running && failure.get() == null;
    }

    private void fail(Throwable error) {
        // A cancelled task fails in whatever call it was.
        if (!cancelled) {
            failure.compareAndSet(null, error);
        }
    }

    private void awaitTasks(String phase) throws InterruptedException {
        long limit = clock.getAsLong() + PHASE_LIMIT.toNanos();
        while (!threads.isEmpty()) {
            check();
            if (clock.getAsLong() > limit) {
                throw new ClusterException(
                        EngineError.CLIENT_PROGRAM_TOO_SLOW.with(workload.kind(), phase, PHASE_LIMIT.toSeconds()));
            }
            Thread.sleep(POLL);
        }
        check();
    }

    @CanIgnoreReturnValue
    private Thread spawn(ProgramContext.Task task) {
        return spawn(Thread.ofVirtual().name("client"), task);
    }

    @CanIgnoreReturnValue
    private Thread spawn(Thread.Builder kind, ProgramContext.Task task) {
        Thread thread = kind.unstarted(() -> {
            try {
                task.run();
            } catch (InterruptedException | RuntimeException | Error e) {
                fail(e);
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        threads.add(thread);
        thread.start();
        return thread;
    }

    private void schedule(int perSecond, int mostInFlight, ProgramContext.Arrival arrival) {
        long periodNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        long start = clock.getAsLong();
        for (long turn = 0; running(); turn++) {
            long due = start + turn * periodNanos;
            for (long left = due - clock.getAsLong(); left > 0 && !cancelled; left = due - clock.getAsLong()) {
                LockSupport.parkNanos(left);
            }
            if (!running()) {
                return;
            }
            if (inFlight.incrementAndGet() > mostInFlight) {
                inFlight.decrementAndGet();
                shed.incrementAndGet();
                continue;
            }
            ProgramContext.Task task = arrival.due(turn, due);
            spawn(() -> {
                try {
                    task.run();
                } finally {
                    inFlight.decrementAndGet();
                }
            });
        }
    }

    private final class VariantContext implements ProgramContext {
        private final Variant variant;

        VariantContext(Variant variant) {
            // The name becomes a part of keys and of the names of tables.
            if (!variant.name().matches("[a-z][a-z0-9-]{0,19}")) {
                throw new IllegalArgumentException("not the name of a variant: " + variant.name());
            }
            this.variant = variant;
        }

        @Override
        public Variant variant() {
            return variant;
        }

        @Override
        public int clients() {
            return settings.clients();
        }

        @Override
        public int ratePerSecond() {
            return settings.ratePerSecond();
        }

        @Override
        public boolean closedLoop() {
            return settings.closedLoop();
        }

        @Override
        public Duration deadline() {
            return settings.deadline();
        }

        @Override
        public List<Member> members() {
            return members;
        }

        @Override
        public Member leader() throws InterruptedException {
            long limit = nowNanos() + LEADER_LIMIT.toNanos();
            while (nowNanos() < limit) {
                if (liveStats.view().leadership() instanceof LeadershipView.AgreedLeader agreed) {
                    return members.stream()
                            .filter(member -> member.name().equals(agreed.leader()))
                            .findFirst()
                            .orElseThrow();
                }
                Thread.sleep(POLL);
            }
            throw new ClusterException(EngineError.NO_LEADER.with());
        }

        @Override
        public Caller connect(int client, Member member) {
            RecordedCaller.Connection connection = new RecordedCaller.Connection(() -> store.open(run, member));
            connections.add(connection);
            return new RecordedCaller(
                    recorder,
                    new CallRecorder.Origin(variant, client, member.name()),
                    connection,
                    () -> Objects.requireNonNull(workload.bindings().get(store.name()), store.name()),
                    deadline());
        }

        @Override
        public OpenOperation begin(int client, String function, Object... values) {
            return recorder.open(new CallRecorder.Origin(variant, client, OpenOperation.ENDPOINT), function, values);
        }

        @Override
        public long nextCallId() {
            return recorder.nextId();
        }

        @Override
        public void warmUp(double callsPerSecond, BooleanSupplier call) {
            warmUp.start(ClientWarmUp.calls(callsPerSecond), () -> {
                try {
                    return call.getAsBoolean();
                } catch (RuntimeException e) {
                    fail(e);
                    return false;
                }
            });
        }

        @Override
        public void awaitWarmUp() {
            warmUp.join();
            warm = true;
        }

        @Override
        public void atRate(int perSecond, int mostInFlight, Arrival arrival) {
            // A virtual thread would wait for a carrier behind the calls that it has started.
            spawn(Thread.ofPlatform().daemon().name("load"), () -> schedule(perSecond, mostInFlight, arrival));
        }

        @Override
        public void parallel(List<Task> tasks) throws InterruptedException {
            for (Thread thread : tasks.stream().map(WorkloadRunner.this::spawn).toList()) {
                thread.join();
            }
        }

        @Override
        public void fork(Task task) {
            spawn(task);
        }

        @Override
        public boolean running() {
            return WorkloadRunner.this.running();
        }

        @Override
        public boolean hopeless() {
            return store instanceof ProgramStore own && own.failed();
        }

        @Override
        public Optional<Provocation> provocation() {
            return Optional.ofNullable(provocation);
        }

        @Override
        public long nowNanos() {
            return clock.getAsLong();
        }
    }
}
