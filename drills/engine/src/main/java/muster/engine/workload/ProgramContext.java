package muster.engine.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.engine.member.Member;

/** What the client program of one variant can do. Thread-safe. */
public interface ProgramContext {

    /** Blocking code of a client. */
    @FunctionalInterface
    interface Task {
        void run() throws InterruptedException;
    }

    /**
     * A {@code provoke} step in progress.
     *
     * @param number its number in the run, from 1
     * @param length how long it lasts
     */
    record Provocation(int number, Duration length) {}

    /** Makes the task of one turn of {@link #atRate}. It runs on the scheduler's thread, so it must not wait. */
    @FunctionalInterface
    interface Arrival {
        Task due(long turn, long dueNanos);
    }

    Variant variant();

    /** The drill's number of clients for each variant. */
    int clients();

    /** The drill's number of iterations per second, of all clients of one variant together. */
    int ratePerSecond();

    /** True if each client is to send its next call as soon as the last one has ended. */
    boolean closedLoop();

    /** How long a client waits for a response. */
    Duration deadline();

    /** The store's members, in the site's order. */
    List<Member> members();

    /**
     * Returns the leader or primary, and waits a few seconds for one.
     *
     * @throws muster.engine.error.ClusterException if the members agree on none
     */
    Member leader() throws InterruptedException;

    /**
     * Opens a connection that records its calls. It is closed at the end of the run at the latest.
     *
     * @param client the client's number in the history. Numbers from {@link #clients} on are for observers and for faults
     */
    Caller connect(int client, Member member);

    /** Records the start of an operation that is no request itself, but can consist of some: a transfer with its attempts, or a pause. */
    OpenOperation begin(int client, String function, Object... values);

    /** Returns the id for a call of {@link Caller#send}. */
    long nextCallId();

    /**
     * Starts to send the calls of one client back to back, until as many have succeeded in a row as it will send in its first seconds.
     *
     * @param call sends one call, waits for its end, and returns true if it succeeded
     */
    void warmUp(double callsPerSecond, BooleanSupplier call);

    /** Waits for the end of each {@link #warmUp}, and then lets the steps begin. */
    void awaitWarmUp();

    /**
     * Starts an open loop, and returns. While {@link #running}, each task starts when it is due, whatever became of the earlier ones.
     *
     * @param mostInFlight with this many tasks of all loops in progress, a turn is counted as shed, and never made up for
     */
    void atRate(int perSecond, int mostInFlight, Arrival arrival);

    /** Runs tasks at the same time, and waits for all. If one throws, the run fails. */
    void parallel(List<Task> tasks) throws InterruptedException;

    /** Starts a task without waiting for it. The run waits for its end. If it throws, the run fails. */
    void fork(Task task);

    /** True until the clients are to stop: see {@link Workload#spansAllSteps}. */
    boolean running();

    /** True if the members are the user's own program, and it has failed: further calls would show nothing. */
    boolean hopeless();

    /** Returns the {@code provoke} step in progress; empty if there is none. */
    Optional<Provocation> provocation();

    /** Nanoseconds since the run's time zero. */
    long nowNanos();

    /** Returns one task for each of the drill's clients, in a list that can take further ones. */
    default List<Task> eachClient(IntFunction<Task> client) {
        return IntStream.range(0, clients()).mapToObj(client).collect(Collectors.toCollection(ArrayList::new));
    }

    /** Waits for a client's next iteration: for a random time, so that all clients together would reach the rate if calls took no time. */
    default void pace() throws InterruptedException {
        Thread.sleep(
                Duration.ofNanos(ThreadLocalRandom.current().nextLong(2_000_000_000L * clients() / ratePerSecond())));
    }

    /** Waits while a condition is true, but not beyond the end of {@link #running}. */
    default void waitWhile(BooleanSupplier condition) throws InterruptedException {
        while (running() && condition.getAsBoolean()) {
            Thread.sleep(Duration.ofMillis(10));
        }
    }
}
