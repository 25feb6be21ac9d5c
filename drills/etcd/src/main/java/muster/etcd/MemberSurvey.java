package muster.etcd;

import io.grpc.ConnectivityState;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import muster.engine.call.Outcome;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * Asks all addresses in parallel for all that a status needs. The deadline counts for the members, not for this process: in a new process, name
 * lookups, the loading of classes and the first TLS handshake take longer than a healthy member. So the connections are made first, and only
 * the time in which this process waits for a server counts.
 */
final class MemberSurvey {

    /** How long the members may take until the first one is connected, and for their first response. */
    private static final Duration START = Duration.ofSeconds(5);

    private static final Duration TICK = Duration.ofMillis(10);

    private final List<Member> addresses;
    private final MemberQuery query;
    private boolean started;

    MemberSurvey(List<Member> addresses, MemberQuery query) {
        this.addresses = List.copyOf(addresses);
        this.query = query;
    }

    /**
     * Returns one answer per address, in the same order.
     *
     * @param deadline how long a member may take for each response
     * @throws InterruptedException if this thread is interrupted
     */
    List<MemberAnswer> ask(Duration deadline) throws InterruptedException {
        Duration limit = started || deadline.compareTo(START) > 0 ? deadline : START;
        Map<Member, MemberAnswer> unconnected = Map.of();
        if (!started) {
            lookUp();
            query.warmUp();
            unconnected = connect(limit, deadline);
        }
        List<Future<MemberAnswer>> asked = new ArrayList<>();
        List<MemberAnswer> answers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Member member : addresses) {
                MemberAnswer silent = unconnected.get(member);
                asked.add(threads.submit(() -> silent == null ? answer(member, limit, deadline) : silent));
            }
            for (Future<MemberAnswer> answer : asked) {
                answers.add(answer.get());
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UserException rejected
                    ? rejected
                    : new IllegalStateException("asking a member must not fail", e.getCause());
        }
        started |= answers.stream().anyMatch(answer -> answer.status() != null);
        return confirmed(answers, deadline);
    }

    /**
     * Connects to all addresses, and returns the answers of those that stay silent.
     *
     * @param limit how long all may take, if none connects
     * @param deadline how long the others may take after the first
     */
    private Map<Member, MemberAnswer> connect(Duration limit, Duration deadline) throws InterruptedException {
        long before = System.nanoTime();
        Duration allowed = limit;
        Duration waited = Duration.ZERO;
        boolean connected = false;
        while (true) {
            query.awaitOwnWork();
            List<Member> pending = new ArrayList<>();
            for (Member member : addresses) {
                ConnectivityState state = query.connect(member);
                if (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
                    pending.add(member);
                } else if (state == ConnectivityState.READY && !connected) {
                    connected = true;
                    allowed = deadline;
                    waited = Duration.ZERO;
                }
            }
            if (pending.isEmpty() || waited.compareTo(allowed) >= 0) {
                Map<Member, MemberAnswer> silent = new HashMap<>();
                for (Member member : pending) {
                    silent.put(
                            member,
                            MemberAnswer.failed(member, ConnectionErrors.silent(allowed), System.nanoTime() - before));
                }
                return silent;
            }
            Thread.sleep(TICK);
            waited = waited.plus(TICK);
        }
    }

    private MemberAnswer answer(Member member, Duration limit, Duration deadline) throws InterruptedException {
        // A login checks a password hash, which takes longer than a deadline on a busy server.
        query.logIn(member, limit);
        long before = System.nanoTime();
        StatusReply reply = query.status(member, limit);
        if (!started && reply instanceof StatusReply.Reported) {
            // The first response loads classes, which says nothing about the member.
            before = System.nanoTime();
            reply = query.status(member, limit);
        }
        long took = System.nanoTime() - before;
        return switch (reply) {
            case StatusReply.Failed failed
            when MemberAnswer.denies(failed.why()) -> queryDetails(member, failed, took, deadline);
            case StatusReply.Failed failed -> MemberAnswer.failed(member, failed, took);
            case StatusReply.Reported(EtcdMemberStatus reported)
            when reported.kine() -> MemberAnswer.failed(member, EtcdMemberStatus.KINE, took);
            case StatusReply.Reported reported -> queryDetails(member, reported, took, deadline);
        };
    }

    private MemberAnswer queryDetails(Member member, StatusReply reply, long took, Duration deadline)
            throws InterruptedException {
        // The list is read after the linearizable read, so that it has every member of which the cluster knew then.
        Outcome read = query.read(member, false, deadline);
        MemberList list = query.list(member, deadline);
        // Without its list, a member of a large cluster would weigh less than a lone member of another one.
        return new MemberAnswer(member, reply, list.isEmpty() ? query.list(member, deadline) : list, read, took, false);
    }

    /**
     * Asks again if two members have the same applied index and different revisions. A member reports both at slightly different times, so that
     * only two equal answers in a row show that they belong together.
     */
    private List<MemberAnswer> confirmed(List<MemberAnswer> answers, Duration deadline) throws InterruptedException {
        boolean suspicious = answers.stream()
                .flatMap(one -> answers.stream().map(other -> differ(one.status(), other.status())))
                .anyMatch(differs -> differs);
        if (!suspicious) {
            return answers;
        }
        List<MemberAnswer> confirmed = new ArrayList<>();
        for (MemberAnswer answer : answers) {
            EtcdMemberStatus status = answer.status();
            boolean settled = status != null
                    && query.status(answer.asked(), deadline) instanceof StatusReply.Reported(EtcdMemberStatus again)
                    && again.applied() == status.applied()
                    && again.revision() == status.revision();
            confirmed.add(new MemberAnswer(
                    answer.asked(), answer.reply(), answer.list(), answer.read(), answer.tookNanos(), settled));
        }
        return confirmed;
    }

    private static boolean differ(@Nullable EtcdMemberStatus one, @Nullable EtcdMemberStatus other) {
        return one != null
                && other != null
                && one.cluster() == other.cluster()
                && one.applied() == other.applied()
                && one.revision() != other.revision();
    }

    /** Looks up the hosts' names. The JVM remembers them. An unknown name is reported by the request to that member. */
    private void lookUp() throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Stream<Future<Boolean>> asked = addresses.stream()
                    .map(member -> EtcdAddress.of(member.client()).host())
                    .distinct()
                    .map(host -> threads.submit(() -> known(host)));
            for (Future<Boolean> each : asked.toList()) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a lookup must not fail", Objects.requireNonNull(e.getCause()));
        }
    }

    private static boolean known(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
