package muster.engine.check.session;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import muster.checker.search.IndexSort;
import muster.engine.call.Operation;
import muster.engine.check.register.WrittenValues;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * Checks the four session guarantees in O(n log n) for a fixed number of servers.
 *
 * <p>A session is a client. Within a session, one call precedes another if it returned before the other was sent. One value only counts as
 * older than another if {@link WrittenValues} proves it in real time, so concurrent writes never cause a violation. Therefore every
 * reported violation is real, but there may be others that cannot be proved.
 *
 * <p>A server is known to have a write once it has answered a read with it. From then on it must also show everything that this write
 * depends on. A server that loses a write again therefore violates the guarantees of the clients that relied on it.
 */
public final class Sessions {

    private final OperationList history;
    private final WrittenValues values;
    private final SessionCalls packed;

    /** The acknowledged calls of each client, sorted by time of return. */
    private final Map<Integer, int[]> clients = new HashMap<>();

    private final Map<Guarantee, Tally> tallies = new EnumMap<>(Guarantee.class);

    private static final class Tally {
        private long judged;
        private long broken;
        private GuaranteeResult.@Nullable Violation first;
        private long firstNanos = Long.MAX_VALUE;
    }

    /** The latest write of one client that a server is known to have, and the read that proves it. */
    private record ObservedWrite(int write, int read) {}

    private Sessions(OperationList history, WrittenValues values) {
        this.history = history;
        this.values = values;
        packed = new SessionCalls(history, values);
        for (Guarantee guarantee : Guarantee.values()) {
            tallies.put(guarantee, new Tally());
        }
    }

    /**
     * Returns the result for each guarantee, in the order of the enum; empty if a value was written twice, because then nothing can be
     * decided.
     */
    public static Optional<List<GuaranteeResult>> decide(List<Operation> history) {
        OperationList all = OperationList.of(history);
        OperationList calls = all.where(index -> all.kind(index).onRegister());
        WrittenValues values = new WrittenValues(calls);
        if (values.repeated()) {
            return Optional.empty();
        }
        Sessions sessions = new Sessions(calls, values);
        sessions.judge();
        return Optional.of(Arrays.stream(Guarantee.values()).map(sessions::kept).toList());
    }

    private void judge() {
        int[] calls =
                IntStream.range(0, history.size()).filter(history::acknowledged).toArray();
        int[] returned = ordered(calls, packed::returnNanos);
        group(returned, history::client).forEach(clients::put);
        int[] reads = ordered(
                Arrays.stream(calls).filter(index -> !history.mutates(index)).toArray(), packed::sentNanos);
        group(reads, history::client).forEach(this::own);
        group(reads, history::server).values().forEach(this::shown);
    }

    private static <K> Map<K, int[]> group(int[] places, IntFunction<K> name) {
        Map<K, IntStream.Builder> builders = new HashMap<>();
        for (int index : places) {
            builders.computeIfAbsent(name.apply(index), _ -> IntStream.builder())
                    .add(index);
        }
        Map<K, int[]> groups = new HashMap<>();
        builders.forEach((key, members) -> groups.put(key, members.build().toArray()));
        return groups;
    }

    private GuaranteeResult kept(Guarantee guarantee) {
        Tally tally = Objects.requireNonNull(tallies.get(guarantee));
        return new GuaranteeResult(guarantee, tally.judged, tally.broken, tally.first);
    }

    /** Checks the reads of one client against its own earlier calls. The reads must be sorted by time of sending. */
    private void own(int client, int[] reads) {
        Session session = new Session(packed, Objects.requireNonNull(clients.get(client)));
        NewestValues newest = new NewestValues(packed);
        for (int read : reads) {
            session.until(packed.sentNanos(read), newest::take);
            int wrote = newest.write(packed.keyNumber(read));
            if (wrote != NewestValues.NONE) {
                judge(
                        Guarantee.READ_YOUR_WRITES,
                        read,
                        wrote,
                        () -> SessionViolationText.ownWrite(proof(read), history.get(wrote), history.get(read)));
            }
            int saw = newest.read(packed.keyNumber(read));
            if (saw != NewestValues.NONE) {
                judge(
                        Guarantee.MONOTONIC_READS,
                        read,
                        saw,
                        () -> SessionViolationText.ownRead(
                                proof(read), history.get(values.write(saw)), history.get(saw), history.get(read)));
            }
        }
    }

    /**
     * Checks the reads of one server against the writes that it has shown before. The reads must be sorted by time of sending. A server
     * that shows a write must also have everything that the write's client had written and read before sending it.
     */
    private void shown(int[] reads) {
        int[] returned = ordered(reads, packed::returnNanos);
        Map<Integer, Session> sessions = new HashMap<>();
        Map<Integer, ObservedWrite> latest = new HashMap<>();
        NewestValues newest = new NewestValues(packed);
        int next = 0;
        for (int read : reads) {
            for (; next < returned.length && packed.returnNanos(returned[next]) < packed.sentNanos(read); next++) {
                ObservedWrite observed = new ObservedWrite(values.write(returned[next]), returned[next]);
                if (observed.write() == NewestValues.NONE) {
                    continue;
                }
                int client = history.client(observed.write());
                ObservedWrite before = latest.get(client);
                if (before == null || packed.sentNanos(observed.write()) > packed.sentNanos(before.write())) {
                    latest.put(client, observed);
                    // A client without acknowledged calls has no dependencies.
                    sessions.computeIfAbsent(
                                    client, fresh -> new Session(packed, clients.getOrDefault(fresh, new int[0])))
                            .until(packed.sentNanos(observed.write()), newest::take);
                }
            }
            followed(Guarantee.MONOTONIC_WRITES, read, newest.write(packed.keyNumber(read)), latest);
            followed(Guarantee.WRITES_FOLLOW_READS, read, newest.read(packed.keyNumber(read)), latest);
        }
    }

    private void followed(Guarantee guarantee, int read, int known, Map<Integer, ObservedWrite> latest) {
        if (known == NewestValues.NONE) {
            return;
        }
        judge(guarantee, read, known, () -> {
            ObservedWrite observed = Objects.requireNonNull(latest.get(history.client(known)));
            return SessionViolationText.shown(
                    history.get(known), history.get(observed.write()), history.get(observed.read()), history.get(read));
        });
    }

    private int[] ordered(int[] places, IntToLongFunction nanos) {
        int[] order = IndexSort.of(places.length, index -> nanos.applyAsLong(places[index]));
        return Arrays.stream(order).map(index -> places[index]).toArray();
    }

    private void judge(Guarantee guarantee, int read, int known, Supplier<GuaranteeResult.Violation> violationSource) {
        Tally tally = Objects.requireNonNull(tallies.get(guarantee));
        tally.judged++;
        if (!packed.older(read, known)) {
            return;
        }
        tally.broken++;
        if (packed.sentNanos(read) < tally.firstNanos) {
            tally.firstNanos = packed.sentNanos(read);
            tally.first = violationSource.get();
        }
    }

    /** Returns the call that proves since when the returned value existed; null if the read returned no value. */
    private @Nullable Operation proof(int read) {
        return history.valueNumber(read) == 0 ? null : history.get(values.proof(read));
    }
}
