package muster.engine.run.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.engine.cluster.Store;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/** Asks all members for their status once, in parallel. */
public final class StatusProbe {

    private StatusProbe() {}

    /**
     * Returns the status of the members.
     *
     * @param zeroNanos {@link System#nanoTime()} at the time zero of the samples
     * @param deadline the timeout of each request
     * @throws InterruptedException if this thread is interrupted
     */
    public static LeadershipView pollAll(Store store, List<Member> members, long zeroNanos, Duration deadline)
            throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<StatusSample>> asked = new ArrayList<>();
            for (Member member : members) {
                asked.add(threads.submit(() -> store.inspect(member, zeroNanos, deadline)));
            }
            List<StatusSample> samples = new ArrayList<>();
            for (Future<StatusSample> answer : asked) {
                samples.add(answer.get());
            }
            return new LeadershipView(samples);
        } catch (ExecutionException e) {
            throw new IllegalStateException("polling a member must not fail", e.getCause());
        }
    }
}
