package muster.engine.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.HistoryBuilder;
import org.junit.jupiter.api.Test;

/** Each guarantee with a history that breaks only this one, and with histories that almost break it. */
class SessionsTest {

    private static GuaranteeResult kept(HistoryBuilder builder, Guarantee guarantee) {
        return Sessions.decide(builder.list()).orElseThrow().stream()
                .filter(kept -> kept.guarantee() == guarantee)
                .findFirst()
                .orElseThrow();
    }

    private static Set<Guarantee> broken(HistoryBuilder builder) {
        return Sessions.decide(builder.list()).orElseThrow().stream()
                .filter(kept -> kept.broken() > 0)
                .map(GuaranteeResult::guarantee)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Guarantee.class)));
    }

    private static void breaks(HistoryBuilder builder, Guarantee guarantee, String sentence, long... witness) {
        assertThat(broken(builder)).containsExactly(guarantee);
        GuaranteeResult.Violation breach =
                Objects.requireNonNull(kept(builder, guarantee).first());
        assertThat(breach.sentence()).isEqualTo(sentence);
        assertThat(breach.witness())
                .extracting(Operation::id)
                .containsExactly(Arrays.stream(witness).boxed().toArray(Long[]::new));
    }

    @Test
    void laggingStandby_breaksReadYourWrites() {
        breaks(
                new HistoryBuilder()
                        .write(1, "k", "a", 0)
                        .write(2, "k", "b", 10)
                        .read(2, "k", "a", "p2", 20),
                Guarantee.READ_YOUR_WRITES,
                "Client 2 read a of k from p2 9.0 ms after its own write of b was acknowledged, which is newer.",
                0,
                1,
                2);
        breaks(
                new HistoryBuilder().write(2, "k", "b", 10).read(2, "k", null, "p2", 20),
                Guarantee.READ_YOUR_WRITES,
                "Client 2 read nothing of k from p2 9.0 ms after its own write of b was acknowledged, which is newer.",
                0,
                1);
    }

    @Test
    void foreignOrUnansweredWrite_mayBeMissing() {
        assertThat(broken(new HistoryBuilder().write(1, "k", "b", 10).read(2, "k", null, "p2", 20)))
                .isEmpty();
        assertThat(broken(new HistoryBuilder()
                        .add(2, Operation.Kind.WRITE, "k", "b", "p1", 10, 11, new Outcome.Unknown("no answer"))
                        .read(2, "k", null, "p2", 20)))
                .isEmpty();
    }

    @Test
    void readSentBeforeWriteReturned_mayMissIt() {
        HistoryBuilder builder = new HistoryBuilder()
                .add(2, Operation.Kind.WRITE, "k", "b", "p1", 10, 30, HistoryBuilder.acked("b", "p1"));
        assertThat(broken(builder.read(2, "k", null, "p2", 20))).isEmpty();
        assertThat(kept(builder, Guarantee.READ_YOUR_WRITES).judged()).isZero();
    }

    @Test
    void concurrentWrites_mayBeReadInEitherOrder() {
        HistoryBuilder builder = new HistoryBuilder()
                .add(1, Operation.Kind.WRITE, "k", "a", "p1", 0, 20, HistoryBuilder.acked("a", "p1"))
                .write(2, "k", "b", 10)
                .read(2, "k", "a", "p2", 30);
        assertThat(broken(builder)).isEmpty();
        assertThat(kept(builder, Guarantee.READ_YOUR_WRITES).judged()).isOne();
    }

    @Test
    void olderReadAtStandby_breaksMonotonicReads() {
        breaks(
                new HistoryBuilder()
                        .write(1, "k", "a", 0)
                        .write(1, "k", "b", 10)
                        .read(2, "k", "b", 20)
                        .read(2, "k", "a", "p2", 25),
                Guarantee.MONOTONIC_READS,
                "Client 2 read a of k from p2 4.0 ms after it had read b from p1, which is newer.",
                0,
                1,
                2,
                3);
    }

    @Test
    void missingEarlierWrite_breaksMonotonicWrites() {
        breaks(
                new HistoryBuilder()
                        .write(1, "x", "a", 0)
                        .write(1, "y", "b", 10)
                        .read(2, "y", "b", "p2", 20)
                        .read(3, "x", null, "p2", 25),
                Guarantee.MONOTONIC_WRITES,
                "Client 1 wrote a of x before it wrote b; p2 showed b to client 2, and 4.0 ms later nothing of x to"
                        + " client 3, which is older.",
                0,
                1,
                2,
                3);
    }

    @Test
    void missingValueReadByWriter_breaksWritesFollowReads() {
        breaks(
                new HistoryBuilder()
                        .write(1, "x", "a", 0)
                        .read(4, "x", "a", 5)
                        .write(4, "y", "b", 10)
                        .read(2, "y", "b", "p2", 20)
                        .read(3, "x", null, "p2", 25),
                Guarantee.WRITES_FOLLOW_READS,
                "Client 4 read a of x before it wrote b; p2 showed b to client 2, and 4.0 ms later nothing of x to"
                        + " client 3, which is older.",
                1,
                2,
                3,
                4);
    }

    @Test
    void differentServer_mayMissEarlierWrite() {
        assertThat(broken(new HistoryBuilder()
                        .write(1, "x", "a", 0)
                        .write(1, "y", "b", 10)
                        .read(2, "y", "b", "p2", 20)
                        .read(3, "x", null, "p3", 25)))
                .isEmpty();
    }

    @Test
    void valueWrittenTwice_isNotJudged() {
        assertThat(Sessions.decide(new HistoryBuilder()
                        .write(1, "x", "a", 0)
                        .write(1, "x", "a", 10)
                        .list()))
                .isEmpty();
    }
}
