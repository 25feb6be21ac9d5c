package muster.engine.run;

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
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import muster.engine.cluster.ProgramStore;
import muster.engine.cluster.Store;
import muster.engine.cluster.StoreSession;
import muster.engine.drill.Workload;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.EngineError;
import muster.engine.history.LeadershipView;
import muster.engine.history.Member;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ClientProgram;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import org.jspecify.annotations.Nullable;

/** Runs all variants of a client program at the same time, each task on a virtual thread. The first error of a task fails the run. */
final class ProgramLoad implements RunningLoad {

    /** For the set-up, and for the last iterations and the final reads. */
    private static final Duration PHASE_LIMIT = Duration.ofMinutes(1);

    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(10);

    private final ClientProgram program;
    private final Workload workload;
    private final Store store;
    private final List<Member> members;
    private final RunRecording recording;
    private final LiveStats liveStats;
    private final CallRecorder recorder;
    private final List<VariantContext> contexts;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Queue<StoreSession> sessions = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private int provocations;
    private volatile ProgramContext.@Nullable Provocation provocation;
    private volatile boolean running = true;
    private volatile boolean cancelled;

    ProgramLoad(
            ClientProgram program,
            Workload workload,
            Store store,
            List<Member> members,
            RunRecording recording,
            LiveStats liveStats) {
        this.program = program;
        this.workload = workload;
        this.store = store;
        this.members = members;
        this.recording = recording;
        this.liveStats = liveStats;
        this.recorder = new CallRecorder(recording.history(), recording.clock(), liveStats);
        this.contexts = program.variants().stream().map(VariantContext::new).toList();
    }

    @Override
    public void start() {
        // The program starts with the first steady step, because earlier steps may prepare the servers for it.
    }

    @Override
    public boolean warm() {
        return true;
    }

    @Override
    public void steadyBegins() throws InterruptedException {
        contexts.forEach(context -> spawn(() -> program.setUp(context)));
        awaitTasks("its set-up");
        contexts.forEach(context -> spawn(() -> program.run(context)));
    }

    @Override
    public void steadyEnds() throws InterruptedException {
        running = false;
        awaitTasks("its final reads");
        sessions.forEach(StoreSession::close);
    }

    @Override
    public void provoke(@Nullable Duration length) {
        provocation = length == null ? null : new ProgramContext.Provocation(++provocations, length);
    }

    @Override
    public long shed() {
        return 0;
    }

    @Override
    public void check() {
        switch (failure.get()) {
            case null -> {}
            case UncheckedIOException unwritable -> throw unwritable;
            case CodedException refusal -> throw refusal;
            case Throwable defect ->
                throw new ClusterException(EngineError.CLIENT_PROGRAM_FAILED.with(program.kind(), defect), defect);
        }
    }

    /** After {@link #steadyEnds} no task is left. Otherwise the run ended early, and makes no final reads. */
    @Override
    public void drain() {
        running = false;
        cancelled = true;
        while (!threads.isEmpty()) {
            threads.forEach(Thread::interrupt);
            sessions.forEach(StoreSession::close);
            LockSupport.parkNanos(POLL.toNanos());
        }
        sessions.forEach(StoreSession::close);
    }

    @Override
    public void close() {
        drain();
    }

    private void awaitTasks(String phase) throws InterruptedException {
        long limit = recording.clock().getAsLong() + PHASE_LIMIT.toNanos();
        while (!threads.isEmpty()) {
            check();
            if (recording.clock().getAsLong() > limit) {
                throw new ClusterException(
                        EngineError.CLIENT_PROGRAM_TOO_SLOW.with(program.kind(), phase, PHASE_LIMIT.toSeconds()));
            }
            Thread.sleep(POLL);
        }
        check();
    }

    @CanIgnoreReturnValue
    private Thread spawn(ProgramContext.Task task) {
        Thread thread = Thread.ofVirtual().name("client").unstarted(() -> {
            try {
                task.run();
            } catch (InterruptedException | RuntimeException | Error e) {
                // A cancelled task fails in whatever call it was.
                if (!cancelled) {
                    failure.compareAndSet(null, e);
                }
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        threads.add(thread);
        thread.start();
        return thread;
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
            return workload.clients();
        }

        @Override
        public int ratePerSecond() {
            return workload.ratePerSecond();
        }

        @Override
        public Duration deadline() {
            return workload.deadline();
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
            StoreSession session = store.session(recording.run(), variant.name(), member);
            sessions.add(session);
            Binding binding = Objects.requireNonNull(program.bindings().get(store.name()), store.name());
            return new RecordedCaller(
                    recorder,
                    new CallRecorder.Origin(variant, client, member.name(), null),
                    session,
                    binding,
                    deadline());
        }

        @Override
        public OpenOperation begin(int client, String function, Object... values) {
            return recorder.open(
                    new CallRecorder.Origin(variant, client, OpenOperation.ENDPOINT, null), function, values);
        }

        @Override
        public void parallel(List<Task> tasks) throws InterruptedException {
            for (Thread thread : tasks.stream().map(ProgramLoad.this::spawn).toList()) {
                thread.join();
            }
        }

        @Override
        public void fork(Task task) {
            spawn(task);
        }

        @Override
        public boolean running() {
            return running;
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
            return recording.clock().getAsLong();
        }
    }
}
