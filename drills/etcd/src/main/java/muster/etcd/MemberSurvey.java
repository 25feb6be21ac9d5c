package muster.etcd;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import muster.engine.error.UserException;
import muster.engine.history.Member;
import muster.engine.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Asks all addresses in parallel for all that a status needs. The deadline counts for the members, not for this process: in a new process, name
 * lookups, the loading of classes and the first TLS handshake take longer than a healthy member. So it starts when the first member has
 * answered. If none does, all are given up after {@link #START}.
 */
final class MemberSurvey {

    /** How long a new process may take until a first member has answered. */
    private static final Duration START = Duration.ofSeconds(5);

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
        if (!started) {
            lookUp();
            query.warmUp();
        }
        logIn(limit);
        List<MemberAnswer> answers = confirmed(ask(limit, deadline), deadline);
        started |= answers.stream().anyMatch(answer -> answer.status() != null);
        return answers;
    }

    private void logIn(Duration limit) throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Member>> logins = addresses.stream()
                    .map(member -> threads.submit(() -> {
                        query.logIn(member, limit);
                        return member;
                    }))
                    .toList();
            for (Future<Member> login : logins) {
                login.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UserException rejected
                    ? rejected
                    : new IllegalStateException("a login must not fail", e.getCause());
        }
    }

    private List<MemberAnswer> ask(Duration limit, Duration deadline) throws InterruptedException {
        CountDownLatch replies = new CountDownLatch(addresses.size());
        CompletableFuture<Boolean> first = new CompletableFuture<>();
        List<MemberAnswer> answers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<StatusReply>> statuses = new ArrayList<>();
            List<Future<MemberAnswer>> asked = new ArrayList<>();
            for (Member member : addresses) {
                long before = System.nanoTime();
                Future<StatusReply> status = threads.submit(() -> {
                    try {
                        StatusReply reply = query.status(member, limit);
                        if (reply instanceof StatusReply.Reported) {
                            first.complete(true);
                        }
                        return reply;
                    } finally {
                        replies.countDown();
                    }
                });
                statuses.add(status);
                asked.add(threads.submit(() -> answer(member, status, before, deadline)));
            }
            var _ = threads.submit(() -> {
                replies.await();
                return first.complete(false);
            });
            if (!limit.equals(deadline) && first.join() && !replies.await(deadline.toNanos(), TimeUnit.NANOSECONDS)) {
                statuses.forEach(status -> status.cancel(true));
            }
            for (Future<MemberAnswer> answer : asked) {
                answers.add(answer.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("asking a member must not fail", e.getCause());
        }
        return answers;
    }

    private MemberAnswer answer(Member member, Future<StatusReply> status, long before, Duration deadline)
            throws InterruptedException, ExecutionException {
        StatusReply reply;
        try {
            reply = status.get();
        } catch (CancellationException e) {
            return MemberAnswer.failed(member, ConnectionErrors.silent(deadline), System.nanoTime() - before);
        }
        long took = System.nanoTime() - before;
        return switch (reply) {
            case StatusReply.Failed failed
            when MemberAnswer.denies(failed.why()) -> queryDetails(member, failed, took, deadline);
            case StatusReply.Failed failed -> MemberAnswer.failed(member, failed.why(), took);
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
