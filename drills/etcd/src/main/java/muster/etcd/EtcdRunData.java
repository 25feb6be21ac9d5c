package muster.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Response;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.history.RecoveredWrites;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one run. They are prepared, read back and deleted through any member: each one is tried in turn until
 * the deadline. All steps are idempotent, because a member may have executed a step without responding.
 */
final class EtcdRunData {

    private static final int PAGE = 1000;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration TURN = Duration.ofSeconds(3);
    private static final Duration LEAST = Duration.ofMillis(100);

    private final List<Member> members;
    private final Function<Member, Client> clients;
    private final MemberNames names;
    private final RunKeys keys;

    EtcdRunData(List<Member> members, Function<Member, Client> clients, MemberNames names, RunKeys keys) {
        this.members = members;
        this.clients = clients;
        this.names = names;
        this.keys = keys;
    }

    /**
     * Checks that the run has no keys yet, and grants the lease for its keys.
     *
     * @return the id of the lease
     */
    long prepare(Duration timeToLive, Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        long there = count(until);
        if (there > 0) {
            throw new UserException(
                    EtcdError.RUN_DATA_EXISTS.with(there, text(keys.all())),
                    Suggestion.of("etcdctl del --prefix %s", text(keys.all())));
        }
        return any(
                "granted a lease",
                until,
                client -> client.getLeaseClient().grant(timeToLive.toSeconds()).thenApply(granted -> granted.getID()));
    }

    /** Returns all writes in the store, as of a single revision. */
    List<RecoveredWrite> readBack(Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        RecoveredWrites.Collector found = new RecoveredWrites.Collector();
        ByteSequence end = io.etcd.jetcd.options.OptionsUtil.prefixEndOf(keys.writes());
        ByteSequence from = keys.writes();
        long revision = 0;
        while (true) {
            GetOption page = GetOption.builder()
                    .withRange(end)
                    .withLimit(PAGE)
                    .withRevision(revision)
                    .build();
            ByteSequence start = from;
            GetResponse answer = any(
                    "served the read-back",
                    until,
                    client -> client.getKVClient().get(start, page));
            if (revision == 0) {
                revision = answer.getHeader().getRevision();
            }
            for (KeyValue kept : answer.getKvs()) {
                found.add(found(kept, answer.getHeader()));
            }
            if (!answer.isMore()) {
                return found.list();
            }
            from = answer.getKvs().getLast().getKey().concat(ByteSequence.from(new byte[] {0}));
        }
    }

    private RecoveredWrite found(KeyValue kept, Response.Header header) {
        return new RecoveredWrite(
                keys.op(kept.getKey()),
                kept.getValue().toString(StandardCharsets.UTF_8),
                kept.getVersion(),
                new LogPosition(names.of(header.getMemberId()), header.getRaftTerm(), kept.getModRevision()));
    }

    /**
     * Deletes all keys, revokes the lease if there is one, and counts the remaining keys.
     *
     * @param lease the lease from {@link #prepare}; null if another process prepared the run
     */
    Store.Removal remove(@Nullable Long lease, Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        long there = count(until);
        DeleteOption all = DeleteOption.builder().isPrefix(true).build();
        any("deleted the run's keys", until, client -> client.getKVClient().delete(keys.all(), all));
        if (lease != null) {
            any("revoked the run's lease", until, client -> revoke(client, lease));
        }
        return new Store.Removal(there, count(until));
    }

    /** Treats a lease that no longer exists as revoked. */
    private static CompletableFuture<Boolean> revoke(Client client, long lease) {
        return client.getLeaseClient().revoke(lease).handle((answer, error) -> {
            if (error == null) {
                return true;
            }
            if (EtcdOutcomes.of(error) instanceof Outcome.Refused refused
                    && refused.why().contains("requested lease not found")) {
                return false;
            }
            throw new java.util.concurrent.CompletionException(error);
        });
    }

    private long count(long untilNanos) throws InterruptedException {
        GetOption count = GetOption.builder().isPrefix(true).withCountOnly(true).build();
        return any("served a read", untilNanos, client -> client.getKVClient().get(keys.all(), count))
                .getCount();
    }

    private <T> T any(String what, long untilNanos, Function<Client, CompletableFuture<T>> request)
            throws InterruptedException {
        List<String> errors = new ArrayList<>();
        while (true) {
            errors.clear();
            for (Member member : members) {
                long left = untilNanos - System.nanoTime();
                CompletableFuture<T> answer = request.apply(clients.apply(member));
                try {
                    return answer.get(Math.clamp(left, LEAST.toNanos(), TURN.toNanos()), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    errors.add(member.name() + ": no answer in time");
                } catch (ExecutionException e) {
                    errors.add("%s: %s".formatted(member.name(), why(EtcdOutcomes.of(e))));
                }
            }
            if (System.nanoTime() >= untilNanos) {
                throw new ClusterException(EtcdError.MEMBER_UNREACHABLE.with(what, String.join("; ", errors)));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private static String why(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Refused refused -> refused.why();
            case Outcome.Unknown unknown -> unknown.why();
            case Outcome.Acked _, Outcome.AckedLocally _ ->
                throw new IllegalStateException("a success cannot be mapped from an error");
        };
    }

    private static String text(ByteSequence key) {
        return key.toString(StandardCharsets.UTF_8);
    }
}
