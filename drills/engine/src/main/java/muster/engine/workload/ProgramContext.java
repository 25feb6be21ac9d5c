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
import muster.engine.history.Member;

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

    Variant variant();

    /** The drill's number of clients for each variant. */
    int clients();

    /** The drill's number of iterations per second, of all clients of one variant together. */
    int ratePerSecond();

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

    /** Runs tasks at the same time, and waits for all. If one throws, the run fails. */
    void parallel(List<Task> tasks) throws InterruptedException;

    /** Starts a task without waiting for it. The run waits for its end. If it throws, the run fails. */
    void fork(Task task);

    /** True until the last steady step has ended. */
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
