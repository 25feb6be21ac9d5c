package muster.engine.workload;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import muster.engine.call.Operation;
import muster.engine.check.WorkloadCheck;
import muster.engine.cluster.Call;
import muster.engine.member.Member;

/**
 * A load of the reads and writes that every store's client knows, so it needs no binding. It is an open loop: each call is sent when it is
 * due, whether or not earlier ones have returned. A closed loop would wait for the first call that hangs, and would report the duration of
 * that call as the duration of the outage. Only the measurement of throughput uses one.
 */
public interface ReadWriteWorkload extends Workload {

    /** How often each member is asked for its local state, beside the drill's rate. */
    int LOCAL_READS_PER_SECOND = 5;

    /** Makes the calls of one run. Thread-safe. */
    interface Generator {
        /** Returns a client's next call. */
        Call next(long id, int client, RandomGenerator random);

        /** Returns the next read of a member's local state. */
        Call local(long id, RandomGenerator random);

        /** Called when a call's client stopped waiting. */
        default void ended(Operation op) {}
    }

    CallMix mix();

    /** What its reads and writes are about. */
    Set<CallCapability> data();

    /** Returns the generator for a new run. */
    Generator generator();

    @Override
    default Map<String, Binding> bindings() {
        return Map.of();
    }

    @Override
    default List<WorkloadCheck> checks() {
        return List.of();
    }

    @Override
    default Set<CallCapability> capabilities() {
        Set<CallCapability> all = EnumSet.of(CallCapability.LOCAL_READS, CallCapability.READ_BACK);
        all.addAll(data());
        if (mix().updatesPercent() > 0) {
            all.add(CallCapability.WRITES);
        }
        if (mix().readsPercent() + mix().swapsPercent() > 0) {
            all.add(CallCapability.READS);
        }
        return all;
    }

    @Override
    default boolean spansAllSteps() {
        return true;
    }

    @Override
    default void run(ProgramContext context) throws InterruptedException {
        Generator generator = generator();
        List<Member> members = context.members();
        List<GeneratedClient> clients = IntStream.range(0, context.clients())
                .mapToObj(client -> new GeneratedClient(
                        context,
                        context.connect(client, members.get(client % members.size())),
                        generator,
                        id -> generator.next(id, client, ThreadLocalRandom.current())))
                .toList();
        List<GeneratedClient> readers = IntStream.range(0, members.size())
                .mapToObj(member -> new GeneratedClient(
                        context,
                        context.connect(clients.size() + member, members.get(member)),
                        generator,
                        id -> generator.local(id, ThreadLocalRandom.current())))
                .toList();
        clients.forEach(client -> context.warmUp((double) context.ratePerSecond() / clients.size(), client::sendNow));
        readers.forEach(reader -> context.warmUp(LOCAL_READS_PER_SECOND, reader::sendNow));
        context.awaitWarmUp();
        int mostInFlight = Math.max(64, context.ratePerSecond() * 2);
        context.atRate(LOCAL_READS_PER_SECOND * readers.size(), mostInFlight, GeneratedClient.inTurn(readers));
        if (context.closedLoop()) {
            clients.forEach(client -> context.fork(client::sendBackToBack));
        } else {
            context.atRate(context.ratePerSecond(), mostInFlight, GeneratedClient.inTurn(clients));
        }
    }
}
