package muster.engine.cluster;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import muster.engine.call.Balances;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.call.Transfer;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory store that a test controls: its gate opens and shuts at known times, members fail, leaders change, answers are slow or wrong.
 * With its initial settings it passes {@link StoreContract}.
 *
 * <p>A shut gate blocks every operation that needs consensus. Status requests and local reads still work, as in etcd without a quorum.
 */
public final class FakeStore implements Store {

    /** What happens to an operation that arrives while the gate is shut. It never takes effect. */
    public enum WhileShut {
        /** There is no answer. The outcome is unknown when the client is closed. */
        HANGS,
        /** Refused at once. */
        REFUSED
    }

    private record Run(
            Map<String, String> registers,
            Map<String, String> before,
            SortedMap<String, Long> accounts,
            Map<Long, RecoveredWrite> writes) {
        Run() {
            this(new HashMap<>(), new HashMap<>(), new TreeMap<>(), new TreeMap<>());
        }
    }

    private final String name;
    private volatile long lookNanos;
    private volatile List<String> lost = List.of();
    private final List<Member> members;
    private final Map<String, Run> runs = new HashMap<>();
    private boolean keeps;
    private final Set<String> dead = new HashSet<>();
    private final Map<String, StatusSample.Response> sayings = new HashMap<>();
    private @Nullable WhileShut session;
    private LongPredicate forgotten = op -> false;
    private LongPredicate stale = op -> false;
    private LongPredicate halved = op -> false;
    private Duration latency = Duration.ZERO;
    private @Nullable String leader = "m1";
    private long term = 2;
    private long revision = 1;

    /** @param size the number of members: {@code m1}, {@code m2}, …; {@code m1} leads in term 2 */
    public FakeStore(int size) {
        this("fake", size);
    }

    /** A store with this name. */
    public FakeStore(String name, int size) {
        this.name = name;
        members = IntStream.rangeClosed(1, size)
                .mapToObj(i -> new Member("m" + i, "n" + i, URI.create("http://198.18.1." + i + ":2379")))
                .toList();
    }

    /** All members, including those that are down. */
    public List<Member> members() {
        return members;
    }

    /**
     * Shuts the gate.
     *
     * @return {@link System#nanoTime()} when it was shut: no call took effect between it and the next {@link #open()}
     */
    public synchronized long shut(WhileShut calls) {
        session = calls;
        return System.nanoTime();
    }

    /**
     * Opens the gate.
     *
     * @return {@link System#nanoTime()} just before calls could take effect again
     */
    public synchronized long open() {
        long now = System.nanoTime();
        session = null;
        return now;
    }

    /** Makes the store acknowledge but not apply the writes whose {@link Call#op()} matches. */
    public synchronized void forget(LongPredicate ops) {
        forgotten = ops;
    }

    /** Makes the store debit but not credit the transfers whose {@link Call#op()} matches. */
    public synchronized void halve(LongPredicate ops) {
        halved = ops;
    }

    /** Makes the reads whose {@link Call#op()} matches return the value before the latest write, as a deposed leader would. */
    public synchronized void answerStale(LongPredicate ops) {
        stale = ops;
    }

    /** Delays every answer by this time after its operation took effect. */
    public synchronized void answerAfter(Duration wait) {
        latency = wait;
    }

    /** Makes every running member report a new leader in the next term; null for none. */
    public synchronized void lead(@Nullable String member) {
        leader = member;
        term++;
    }

    /** Makes a member refuse connections. The leader does not change. */
    public synchronized void kill(String member) {
        dead.add(member);
    }

    /** Restarts a member. */
    public synchronized void start(String member) {
        dead.remove(member);
    }

    /** Makes a member report this instead of its real status; null restores the real status. */
    public synchronized void say(String member, StatusSample.@Nullable Response response) {
        if (response == null) {
            sayings.remove(member);
        } else {
            sayings.put(member, response);
        }
    }

    /** Answers each request with its scope, text and parameters, and refuses the text {@code refuse}. */
    @Override
    public String name() {
        return name;
    }

    @Override
    public List<String> instrument() {
        return List.of("a store in this process's memory");
    }

    @Override
    public synchronized Client open(String run, Member member) {
        if (!runs.containsKey(run)) {
            throw new IllegalStateException("run %s was not prepared".formatted(run));
        }
        return new FakeClient(this, run, member);
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) {
        long asked = System.nanoTime() - zeroNanos;
        LockSupport.parkNanos(lookNanos);
        if (Thread.currentThread().isInterrupted()) {
            // Like a database driver, whose socket is closed by an interrupt.
            return new StatusSample(
                    member.name(),
                    asked,
                    System.nanoTime() - zeroNanos,
                    new StatusSample.InvalidResponse("was interrupted"));
        }
        return inspect(member, zeroNanos, asked);
    }

    /** Makes every status request take this long. */
    public void slowToSay(Duration length) {
        lookNanos = length.toNanos();
    }

    private synchronized StatusSample inspect(Member member, long zeroNanos, long asked) {
        StatusSample.Response response = dead.contains(member.name())
                ? new StatusSample.ConnectionRefused("refused the connection")
                : sayings.getOrDefault(member.name(), state(member.name()));
        return new StatusSample(member.name(), asked, System.nanoTime() - zeroNanos, response);
    }

    private StatusSample.RaftSample state(String member) {
        StatusSample.Role role = leader == null
                ? StatusSample.Role.NO_LEADER
                : member.equals(leader) ? StatusSample.Role.LEADER : StatusSample.Role.FOLLOWER;
        return new StatusSample.RaftSample(
                member + "-id", role, leader, term, revision + 1, revision + 1, "0.0.0", 4096, List.of());
    }

    @Override
    public synchronized Outcome serve(Member member, Duration deadline) {
        if (dead.contains(member.name())) {
            return new Outcome.Refused("refused the connection");
        }
        return session == null
                ? new Outcome.Acked(null, stamp(member))
                : new Outcome.Unknown("no answer within %d ms".formatted(deadline.toMillis()));
    }

    @Override
    public synchronized Outcome serveLocally(Member member, Duration deadline) {
        return dead.contains(member.name())
                ? new Outcome.Refused("refused the connection")
                : new Outcome.Acked(null, stamp(member));
    }

    @Override
    public synchronized void prepare(String run, Duration deadline) {
        mustServe();
        Run there = runs.get(run);
        if (there != null && !there.writes().isEmpty()) {
            throw new UserException(
                    FakeError.FAILED.with("run %s is there already".formatted(run)), "choose another name");
        }
        runs.put(run, new Run());
    }

    @Override
    public synchronized List<RecoveredWrite> readBack(String run, Duration deadline) {
        mustServe();
        Run there = runs.get(run);
        return there == null ? List.of() : new ArrayList<>(there.writes().values());
    }

    /** Makes the store delete nothing and report what is left. */
    public synchronized void keepEverything() {
        keeps = true;
    }

    /** Gives every copy of a member's data a committed change that cannot be exported. */
    public void losesCommits(String text) {
        lost = List.of(text);
    }

    @Override
    public Optional<Salvage> salvage(Evidence evidence, Member retainedData, Path folder) {
        return Optional.of(new Salvage(List.of(), 0, lost));
    }

    @Override
    public synchronized Removal remove(String run, Duration deadline) {
        mustServe();
        if (keeps) {
            return new Removal(0, runs.size());
        }
        Run there = runs.remove(run);
        return new Removal(
                there == null
                        ? 0
                        : there.registers().size()
                                + there.accounts().size()
                                + there.writes().size(),
                0);
    }

    private void mustServe() {
        if (session != null || dead.size() == members.size()) {
            throw new ClusterException(FakeError.FAILED.with("no member serves"));
        }
    }

    @Override
    public void close() {}

    /** Applies an operation and completes its answer. Without an answer, the future stays incomplete. */
    synchronized void accept(String run, Member member, Call call, CompletableFuture<Outcome> answer) {
        if (dead.contains(member.name())) {
            answer.complete(new Outcome.Refused("refused the connection"));
            return;
        }
        if (session != null && !call.kind().local()) {
            switch (session) {
                case HANGS -> {}
                case REFUSED -> answer.complete(new Outcome.Refused("the gate is shut"));
            }
            return;
        }
        Run there = runs.get(run);
        Outcome outcome = there == null ? new Outcome.Refused("no such run") : apply(there, member, call);
        if (latency.isZero()) {
            answer.complete(outcome);
            return;
        }
        answer.completeOnTimeout(outcome, latency.toNanos(), TimeUnit.NANOSECONDS);
    }

    private Outcome apply(Run run, Member member, Call call) {
        @Nullable String stands = run.registers().get(call.key());
        return switch (call.kind()) {
            case READ, LOCAL_READ ->
                new Outcome.Acked(stale.test(call.op()) ? run.before().get(call.key()) : stands, stamp(member));
            case WRITE -> write(run, member, call);
            case COMPARE_AND_SET ->
                Objects.equals(stands, call.expected())
                        ? write(run, member, call)
                        : new Outcome.Acked(stands, stamp(member));
            case INSERT ->
                stands == null
                        ? write(run, member, call)
                        : new Outcome.Refused("%s already exists".formatted(call.key()));
            case FUNCTION -> throw new IllegalArgumentException("a function needs a session");
            case TRANSFER -> transfer(run, member, call);
            case SNAPSHOT, LOCAL_SNAPSHOT ->
                new Outcome.Acked(run.accounts().isEmpty() ? null : new Balances(run.accounts()).text(), stamp(member));
        };
    }

    private Outcome transfer(Run run, Member member, Call call) {
        Transfer transfer =
                Transfer.parse(Objects.requireNonNull(call.argument())).orElseThrow();
        boolean kept = !forgotten.test(call.op());
        if (kept) {
            run.accounts().merge(transfer.from(), -transfer.amount(), Long::sum);
            if (!halved.test(call.op())) {
                run.accounts().merge(transfer.to(), transfer.amount(), Long::sum);
            }
        }
        return acknowledge(run, member, call, kept);
    }

    private Outcome write(Run run, Member member, Call call) {
        String value = Objects.requireNonNull(call.argument());
        boolean kept = !forgotten.test(call.op());
        if (kept) {
            @Nullable String previous = run.registers().put(call.key(), value);
            if (previous != null) {
                run.before().put(call.key(), previous);
            }
        }
        return acknowledge(run, member, call, kept);
    }

    private Outcome acknowledge(Run run, Member member, Call call, boolean kept) {
        String value = Objects.requireNonNull(call.argument());
        revision++;
        if (kept) {
            run.writes()
                    .merge(
                            call.op(),
                            new RecoveredWrite(call.op(), value, 1, stamp(member)),
                            (old, fresh) -> new RecoveredWrite(call.op(), value, old.copies() + 1, fresh.stamp()));
        }
        return new Outcome.Acked(value, stamp(member));
    }

    private LogPosition stamp(Member member) {
        return new LogPosition(member.name(), term, revision);
    }
}
