package muster.workloads.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.check.Verdict;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.NodeEvent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Literal histories of the clients of two nodes, one call after the other. */
class NodeWorkloadsTest {
    private final EvidenceBuilder run = EvidenceBuilder.members(2);
    private long id;

    private void call(String node, String function, @Nullable String values, Outcome outcome) {
        long at = (id + 1) * 1_000;
        run.function(at, at + 1, node, values == null ? function : function + " " + values, outcome);
        id++;
    }

    private static Outcome ok(@Nullable String value) {
        return new Outcome.Acked(value, new LogPosition("m1", 0, 0));
    }

    private Verdict judge(NodeWorkload workload) {
        return workload.ownChecks().getFirst().evaluate(run.ended(60_000).build());
    }

    @ParameterizedTest
    @CsvSource({"2, holds", "1, broken"})
    void register_mustReturnTheLastWrite(String read, String verdict) {
        call("m1", "write", "1 1", ok(null));
        call("m1", "cas", "1 1 2", ok(null));
        call("m2", "write", "1 3", new Outcome.Refused("error 11: no leader"));
        call("m2", "read", "1", ok(read));

        assertThat(judge(new NodeRegisters(1, Duration.ofSeconds(15))).kind()).hasToString(verdict);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, true", "1, 1, true", "2, 1, false"})
    void staleRead_isBlamedOnTheCutOnlyIfOneLiesWithinIt(String during, String after, boolean blamed) {
        call("m1", "write", "1 1", ok(null));
        run.event(1_500, new Event.FaultIntended(1, "isolate", "m1", "n1", "heal"));
        run.event(1_502, new Event.FaultInjected(1, new Interval(1_500_000_000, 1_502_000_000)));
        call("m2", "write", "1 2", ok(null));
        call("m1", "read", "1", ok(during));
        run.recovered(1, 3_500);
        call("m1", "read", "1", ok(after));

        assertThat(judge(new NodeRegisters(1, Duration.ofSeconds(15))))
                .isInstanceOfSatisfying(
                        Verdict.Broken.class,
                        broken -> assertThat(broken.why().contains("serves reads while it is cut off"))
                                .isEqualTo(blamed));
    }

    @Test
    void missingKey_afterAnAcknowledgedWrite_isBroken() {
        call("m1", "write", "1 1", ok(null));
        call("m2", "read", "1", new Outcome.Refused(RefusalCode.NOT_FOUND, "error 20: no such key"));

        assertThat(judge(new NodeRegisters(1, Duration.ofSeconds(15)))).isInstanceOf(Verdict.Broken.class);
    }

    @ParameterizedTest
    @CsvSource({"'[1,0]', holds", "[0], broken", "'[0,1,9]', broken", ", broken"})
    void set_mustEndWithTheAddedElements(@Nullable String read, String verdict) {
        call("m1", "add", "0", ok(null));
        call("m1", "add", "1", ok(null));
        call("m1", "add", "2", new Outcome.Unknown("no answer"));
        call("m1", "final-read", null, ok("[0,1]"));
        call("m2", "final-read", null, ok(read));

        assertThat(judge(new NodeSet(false)).kind()).hasToString(verdict);
    }

    @ParameterizedTest
    @CsvSource({"3, holds", "7, holds", "5, broken"})
    void counter_mayHaveAnUnknownAdditionOnlyAsAWhole(String read, String verdict) {
        call("m1", "add", "3", ok(null));
        call("m1", "add", "4", new Outcome.Unknown("no answer"));
        call("m1", "final-read", null, ok("3"));
        call("m2", "final-read", null, ok(read));

        assertThat(judge(new NodeCounter(false)).kind()).hasToString(verdict);
    }

    @Test
    void grid_isFilledRowByRow() {
        assertThat(NodeSet.grid(5))
                .containsEntry("n1", List.of("n0", "n2", "n4"))
                .containsEntry("n2", List.of("n1"));
    }

    @ParameterizedTest
    @CsvSource({
        "OVERWRITE, 1, Use cas",
        "STALE_ANSWER, 3, an old value of the key",
        "STALE_ANSWER, 1, No message was lost"
    })
    void counterOnAService_isToldWhatTheServiceDid(NodeEvent.Hazard hazard, long second, String advice) {
        call("m1", "add", "3", ok(null));
        call("m1", "final-read", null, ok("3"));
        call("m2", "final-read", null, ok("0"));
        run.node(new NodeEvent.Sent("m2", 0, "seq-kv", "read", null, null, 1L, null, null))
                .node(new NodeEvent.Served("m2", second * 1_000_000_000, "seq-kv", "\"total\"", hazard));

        assertThat(judge(new NodeCounter(false)).why()).contains(advice).doesNotContain("Resend");
    }

    @Test
    void delayThatLosesNothing_holdsWithTheTimeUntilAnElementIsEverywhere() {
        run.event(500, new Event.FaultIntended(1, "delay", "m1", "n1", "heal"))
                .event(502, new Event.FaultInjected(1, new Interval(500_000_000, 502_000_000)))
                .stamped(1_500, "m1", "m2", 1);
        call("m1", "add", "0", ok(null));
        call("m2", "read", null, ok("[]"));
        call("m1", "final-read", null, ok("[0]"));
        call("m2", "final-read", null, ok("[0]"));

        assertThat(judge(new NodeSet(false)))
                .isInstanceOf(Verdict.Holds.class)
                .extracting(Verdict::measured)
                .isEqualTo("1 element, everywhere after 1.00 s to 3.00 s (median); 0.5 messages for each request");
    }
}
