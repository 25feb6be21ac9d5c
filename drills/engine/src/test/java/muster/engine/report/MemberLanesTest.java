package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.report.Findings.RolePeriod;
import org.junit.jupiter.api.Test;

class MemberLanesTest {

    private static final long MILLI = 1_000_000;

    /** A busy machine does not ask the leader between 1 s and 4 s; its successor leads from 3 s on. */
    private static EvidenceBuilder lateSample() {
        return EvidenceBuilder.members(3)
                .says("m1", "m1", 2, 0, 1_000, 100)
                .says("m2", "m2", 3, 3_000, 5_000, 100)
                .dead("m1", 4_000, 5_000, 100);
    }

    @Test
    void role_endsWithTheKill() {
        List<RolePeriod> m1 = MemberLanes.of(
                        lateSample().killed(1, "m1", 1_500).ended(5_000).build())
                .getFirst()
                .stretches();

        assertThat(m1).extracting(RolePeriod::state).containsExactly("leader", "dead");
        assertThat(m1.getFirst().toNanos()).isEqualTo(m1.getLast().fromNanos()).isBetween(1_400 * MILLI, 1_600 * MILLI);
    }

    @Test
    void role_endsWithTheLastAnswerIfNoFaultExplainsTheDeath() {
        List<RolePeriod> m1 =
                MemberLanes.of(lateSample().ended(5_000).build()).getFirst().stretches();

        assertThat(m1.getFirst().toNanos()).isBetween(900 * MILLI, 1_100 * MILLI);
    }
}
