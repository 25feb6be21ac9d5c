package muster.workloads.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import muster.checker.model.ModelKind;
import muster.checker.txn.ConsistencyLevel;
import muster.engine.call.Interval;
import muster.engine.check.Check;
import muster.engine.check.Verdict;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.NodeEvent;
import muster.workloads.mistake.VariantCalls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of echo, unique ids, the cost of a broadcast, logs and transactions. Times are milliseconds. */
class NodeExercisesTest {
    private static final Check COST = new NodeBroadcastCost(3, 1, Duration.ofSeconds(1), Duration.ofSeconds(2))
            .ownChecks()
            .getFirst();
    private static final Check SERIALIZABLE =
            new NodeTransactions.KeepsLevel(ModelKind.RW_REGISTER, ConsistencyLevel.STRICT_SERIALIZABLE);
    private static final String SENT = "send 'k' 7 = 0; send 'k' 8 = 2; ";
    private static final String WRITTEN = "txn [['w',1,1]] = [['w',1,1]]";

    static List<CheckCase> cases() {
        return List.of(
                CheckCase.of(
                        new NodeEcho.OwnAnswer(),
                        calls("echo 'a' = 'a'"),
                        calls("echo 'a' = 'b'"),
                        EvidenceBuilder.members(3)),
                CheckCase.of(
                        new AlwaysAnswers("echo"),
                        calls("echo 1 = 1"),
                        calls("echo 1 = 1; echo 2 = ?"),
                        calls("echo 1 = ?").killed(1, "m1", 0)),
                CheckCase.of(
                        new NodeUniqueIds.NoIdTwice(),
                        calls("generate = 1; generate = '1'"),
                        calls("generate = 1; generate = 1"),
                        restarted(calls("generate = 1; generate = 2"), 500)),
                CheckCase.of(COST, broadcast(500, 100), broadcast(1_500, 100), broadcast(1_500, 4_000)),
                CheckCase.of(
                        new LogsIntact(),
                        drained(SENT, "[0,7],[2,8]"),
                        drained(SENT, "[0,7]"),
                        calls("send 'k' 7 = 0")),
                CheckCase.of(
                        SERIALIZABLE,
                        calls(WRITTEN + "; txn [['r',1,null],['r',2,null]] = [['r',1,1],['r',2,0]]"),
                        calls(WRITTEN + "; txn [['r',1,null]] = [['r',1,null]]"),
                        calls(WRITTEN)));
    }

    /** Calls to one node, 100 ms apart, each with its result; a question mark is no answer. */
    private static EvidenceBuilder calls(String text) {
        EvidenceBuilder run = EvidenceBuilder.members(1);
        long at = 0;
        for (String call : text.replace('\'', '"').split("; ", -1)) {
            String[] sides = call.split(" = ", 2);
            run.function(
                    at,
                    at + 1,
                    "m1",
                    sides[0],
                    sides[1].equals("?") ? VariantCalls.TIMED_OUT : VariantCalls.ok(sides[1]));
            at += 100;
        }
        return run;
    }

    private static EvidenceBuilder drained(String before, String log) {
        return calls(before + "final-poll {'k':0} = {'k':[" + log + "]}; final-poll {'k':9} = {'k':null}");
    }

    private static EvidenceBuilder restarted(EvidenceBuilder run, long at) {
        return run.node(new NodeEvent.Started("m1", 0, false)).node(new NodeEvent.Started("m1", at * 1_000_000, false));
    }

    /** One element takes this long to a node that is read at this interval. */
    private static EvidenceBuilder broadcast(long takes, long interval) {
        EvidenceBuilder run = EvidenceBuilder.members(3).function(100, 101, "m1", "broadcast 1", VariantCalls.ok(""));
        for (long at = 200; at < 10_000; at += interval) {
            run.function(at, at + 1, "m2", "read", VariantCalls.ok(at < 100 + takes ? "[]" : "[1]"));
        }
        for (int node = 1; node <= 3; node++) {
            run.event(0, new Event.FaultIntended(node, "delay", "m" + node, "n" + node, ""))
                    .event(1, new Event.FaultInjected(node, new Interval(0, 1)))
                    .function(30_000, 30_001, "m" + node, "final-read", VariantCalls.ok("[1]"));
        }
        return run.recovered(1, 10_000).recovered(2, 10_000).recovered(3, 10_000);
    }

    private static void assertBroken(Check check, EvidenceBuilder run, String mistake) {
        assertThat(check.evaluate(run.ended(60_000).build()))
                .isInstanceOfSatisfying(
                        Verdict.Broken.class, broken -> assertThat(broken.why()).contains(mistake));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            send 'k' 9 = 2                           | Two messages, 8 and 9
            send 'k' 9 = 1                           | a client's send got offset 1
            send 'k' 9 = 3                           | lack 1 message
            send 'k' 9 = 'x'                         | no integer
            poll {'k':0} = {'k':[7,8]}               | wrong form
            poll {'k':0} = {'k':[[2,8]]}             | skipped the message at offset 0
            poll {'k':1} = {'k':[[0,7]]}             | at least 1 was due
            poll {'k':1} = {'k':[[1,7]]}             | No send explains
            commit_offsets {'k':0} = ?               | No commit_offsets was acknowledged
            list_committed_offsets ['k'] = {'k':2}   | beyond all that were committed
            """)
    void mistakeInALog_isNamed(String call, String mistake) {
        assertBroken(new LogsIntact(), drained(SENT + call + "; ", "[0,7],[2,8]"), mistake);
    }

    @Test
    void duplicateAfterARetry_isCountedAndHolds() {
        Verdict verdict = new LogsIntact()
                .evaluate(drained("send 'k' 7 = ?; send 'k' 7 = 1; ", "[0,7],[1,7]")
                        .ended(60_000)
                        .build());
        assertThat(verdict).isInstanceOf(Verdict.Holds.class);
        assertThat(verdict.measured()).isEqualTo("2 messages, 1 duplicate");
    }

    @Test
    void repeatedId_isBlamedOnItsCause() {
        Check check = new NodeUniqueIds.NoIdTwice();
        assertBroken(check, restarted(calls("generate = 1; generate = 1"), 50), "after its restart");
        assertBroken(check, calls("generate = 1; generate = 1"), "under a lock");
        assertBroken(check, calls("generate = 1").function(5, 6, "m2", "generate", VariantCalls.ok(1)), "node's name");
    }

    @Test
    void manyMessages_breakTheCost() {
        EvidenceBuilder run = broadcast(500, 100);
        IntStream.range(0, 100).forEach(at -> run.stamped(at, "m1", "m2", 1));
        assertBroken(COST, run, "send too much");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[['r',2,1]]", "[['r',1]]", "{'r':1}", "7"})
    void replyThatIsNotItsTransaction_isNamed(String reply) {
        assertBroken(SERIALIZABLE, calls(WRITTEN + "; txn [['r',1,null]] = " + reply), "does not fit its request");
    }
}
