package muster.kubernetes.api;

import java.time.Duration;
import java.util.List;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Client;
import muster.engine.cluster.Store;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/** An etcd store that supports only status queries, and returns the status that a test sets. */
final class FakeEtcd implements Store {

    private StatusSample.Response output =
            new StatusSample.RaftSample("a1", StatusSample.Role.LEADER, "n1", 4, 20, 20, "3.6.4", 4_096, List.of());

    void says(StatusSample.Response next) {
        output = next;
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<String> instrument() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Client open(String run, Member member) {
        throw new UnsupportedOperationException();
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) {
        long now = System.nanoTime() - zeroNanos;
        return new StatusSample(member.name(), now, now, output);
    }

    @Override
    public Outcome serve(Member member, Duration deadline) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Outcome serveLocally(Member member, Duration deadline) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void prepare(String run, Duration deadline) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Removal remove(String run, Duration deadline) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
}
