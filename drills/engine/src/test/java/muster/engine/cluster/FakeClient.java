package muster.engine.cluster;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.member.Member;

/** A client of one member of a {@link FakeStore}. */
final class FakeClient implements Client {

    private final FakeStore store;
    private final String run;
    private final Member member;
    private final Queue<CompletableFuture<Outcome>> answers = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    FakeClient(FakeStore store, String run, Member member) {
        this.store = store;
        this.run = run;
        this.member = member;
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration deadline) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        if (closed) {
            answer.complete(Outcome.Refused.notSent("its client is closed"));
            return answer;
        }
        Request request = call.request();
        if (request != null) {
            return CompletableFuture.completedFuture(
                    request.text().equals("refuse")
                            ? new Outcome.Refused("as asked")
                            : new Outcome.Acked(
                                    "%s %s %s".formatted(call.key(), request.text(), request.parameters()),
                                    new LogPosition(member.name(), 1, 1)));
        }
        store.accept(run, member, call, answer);
        if (!answer.isDone()) {
            answers.add(answer);
        }
        return answer;
    }

    @Override
    public void close() {
        closed = true;
        answers.forEach(answer -> answer.complete(new Outcome.Unknown("its client was closed")));
    }
}
