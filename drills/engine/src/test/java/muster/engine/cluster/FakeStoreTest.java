package muster.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.shape.QuantityFormat;
import org.junit.jupiter.api.Test;

/** The fake store keeps the contract of every store, and breaks it only in the way that a test requests. */
final class FakeStoreTest extends StoreContract {

    private static final Duration LIMIT = Duration.ofSeconds(1);

    private final FakeStore store = new FakeStore(3);

    @Override
    protected Store store() {
        return store;
    }

    @Override
    protected List<Member> members() {
        return store.members();
    }

    private CompletableFuture<Outcome> write(Client client, long op) {
        return client.send(new Call(op, Operation.Kind.WRITE, "k", "v" + op, null), QuantityFormat.DEADLINE_LIMIT);
    }

    @Test
    void shutGate_blocksOrRefusesWrites() {
        store.prepare("gate", LIMIT);
        Client client = store.open("gate", members().getFirst());
        long shut = store.shut(FakeStore.WhileShut.HANGS);
        CompletableFuture<Outcome> hanging = write(client, 0);
        assertThat(hanging).isNotDone();
        assertThat(store.serve(members().getFirst(), LIMIT)).isInstanceOf(Outcome.Unknown.class);
        assertThat(store.serveLocally(members().getFirst(), LIMIT).acknowledged())
                .isTrue();
        store.shut(FakeStore.WhileShut.REFUSED);
        assertThat(write(client, 1)).isCompletedWithValueMatching(Outcome.Refused.class::isInstance);
        assertThat(store.open()).isGreaterThanOrEqualTo(shut);
        assertThat(write(client, 2)).isCompletedWithValueMatching(Outcome::acknowledged);
        client.close();
        assertThat(hanging).isCompletedWithValueMatching(Outcome.Unknown.class::isInstance);
        assertThat(store.readBack("gate", LIMIT)).extracting(RecoveredWrite::op).containsExactly(2L);
    }

    @Test
    void forgottenWrite_isAcknowledgedButNotApplied() {
        store.prepare("liar", LIMIT);
        store.forget(op -> op == 1);
        try (Client client = store.open("liar", members().getFirst())) {
            for (long op = 0; op < 3; op++) {
                assertThat(write(client, op)).isCompletedWithValueMatching(Outcome::acknowledged);
            }
        }
        assertThat(store.readBack("liar", LIMIT)).extracting(RecoveredWrite::op).containsExactly(0L, 2L);
    }

    @Test
    void answerAfter_delaysAnswer() throws Exception {
        store.prepare("slow", LIMIT);
        store.answerAfter(Duration.ofMillis(50));
        try (Client client = store.open("slow", members().getFirst())) {
            long before = System.nanoTime();
            CompletableFuture<Outcome> answer = write(client, 0);
            assertThat(answer).isNotDone();
            assertThat(answer.get(5, TimeUnit.SECONDS).acknowledged()).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
        }
    }

    @Test
    void members_reportStatusSetByTest() {
        Member second = members().get(1);
        store.kill("m2");
        assertThat(store.inspect(second, 0, LIMIT).response()).isInstanceOf(StatusSample.ConnectionRefused.class);
        assertThat(store.serve(second, LIMIT)).isInstanceOf(Outcome.Refused.class);
        store.start("m2");
        store.lead("m2");
        assertThat(store.inspect(second, 0, LIMIT).response())
                .isInstanceOfSatisfying(StatusSample.RaftSample.class, sample -> {
                    assertThat(sample.role()).isEqualTo(StatusSample.Role.LEADER);
                    assertThat(sample.term()).isEqualTo(3);
                });
        store.lead(null);
        assertThat(store.inspect(second, 0, LIMIT).response())
                .isInstanceOfSatisfying(
                        StatusSample.RaftSample.class,
                        sample -> assertThat(sample.leader()).isNull());
        store.say("m2", new StatusSample.TimedOut("no answer"));
        assertThat(store.inspect(second, 0, LIMIT).response()).isEqualTo(new StatusSample.TimedOut("no answer"));
    }
}
