package muster.engine.check;

import static muster.engine.check.CheckFixtures.MILLI;
import static muster.engine.check.CheckFixtures.broken;
import static muster.engine.check.CheckFixtures.holds;
import static muster.engine.check.CheckFixtures.members;
import static muster.engine.check.CheckFixtures.outage;
import static muster.engine.check.CheckFixtures.undecided;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.fault.QuotaFull;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checks of what a cluster still serves during a fault, with evidence for every verdict. */
class AvailabilityChecksTest {

    /** m1 and m2 are down from 1 s to 3 s. */
    private static EvidenceBuilder quorumLost() {
        return members()
                .killed(1, "m1", 1_000)
                .killed(2, "m2", 1_100)
                .recovered(2, 3_000)
                .recovered(1, 3_100)
                .steadyWrites(0, 1_000, 10);
    }

    @Test
    void writesStop_holdsWhenNoWriteIsAcknowledged() {
        Evidence evidence =
                quorumLost().refusedWrites(1_000, 3_000, 10).ended(4_000).build();
        holds(new WritesStop(), evidence, "0 of 189 acknowledged");
    }

    @Test
    void writesStop_isBrokenByAcknowledgementWithoutQuorum() {
        Evidence evidence = quorumLost()
                .refusedWrites(1_000, 3_000, 10)
                .acked("m3", 2_000, 2_001)
                .ended(4_000)
                .build();
        broken(new WritesStop(), evidence, "was acknowledged by m3 at 1.001 s");
    }

    @Test
    void writesStop_ignoresWritesNotEntirelyWithinFault() {
        Evidence evidence = quorumLost()
                .refusedWrites(1_000, 3_000, 10)
                .acked("m3", 2_900, 3_300)
                .acked("m3", 1_050, 1_150)
                .ended(4_000)
                .build();
        holds(new WritesStop(), evidence, "0 of 190 acknowledged");
    }

    @Test
    void writesStop_isUndecidedWithoutTrafficOrWithQuorum() {
        undecided(
                new WritesStop(),
                quorumLost().refused("m3", 2_000, 2_001).ended(4_000).build(),
                "10 are needed");
        undecided(new WritesStop(), outage().ended(5_000).build(), "Neither a quorum loss");
    }

    @Test
    void writesStop_appliesToFullQuota() {
        assertThat(new QuotaFull().id()).isEqualTo(WriteOutage.QUOTA_FULL);
        holds(
                new WritesStop(),
                storeFull().refusedWrites(1_100, 3_000, 10).ended(4_000).build(),
                "0 of 190 acknowledged");
        broken(
                new WritesStop(),
                storeFull()
                        .refusedWrites(1_100, 3_000, 10)
                        .acked("m2", 2_000, 2_001)
                        .ended(4_000)
                        .build(),
                "was acknowledged by m2 at 1.001 s");
    }

    private static EvidenceBuilder storeFull() {
        return members()
                .event(1_000, new Event.FaultIntended(1, WriteOutage.QUOTA_FULL, "m1", "n1", "free m1"))
                .event(1_090, new Event.FaultInjected(1, new Interval(1_000 * MILLI, 1_090 * MILLI)))
                .event(1_095, new Event.FaultVerified(1, new Interval(1_090 * MILLI, 1_095 * MILLI), "refused"))
                .recovered(1, 3_000);
    }

    @Test
    void localReadsAnswer_judgesRemainingMembers() {
        holds(
                new LocalReadsAnswer(),
                quorumLost()
                        .localRead("m3", 2_000, true)
                        .localRead("m3", 2_100, false)
                        .ended(4_000)
                        .build(),
                "m3 1 of 2");
        broken(
                new LocalReadsAnswer(),
                quorumLost().localRead("m3", 2_000, false).ended(4_000).build(),
                "m3 answered none of 1 local read");
        undecided(
                new LocalReadsAnswer(),
                quorumLost().localRead("m3", 500, true).ended(4_000).build(),
                "m3 received no local read");
    }

    /** m2 is down from 1 s to 3 s. Each member gets ten local reads a second; m2 answers none from 1 s until the given time. */
    private static EvidenceBuilder pods(long silentUntilMillis) {
        EvidenceBuilder asked = members().stalled(0).killed(1, "m2", 1_000).recovered(1, 3_000);
        for (long at = 500; at < 4_000; at += 100) {
            asked.localRead("m1", at, true)
                    .localRead("m2", at, at < 1_000 || at >= silentUntilMillis)
                    .localRead("m3", at, true);
        }
        return asked;
    }

    @Test
    void localReadGap_isJudgedForEachMember() {
        LocalReadGap check = new LocalReadGap(Duration.ofSeconds(1));
        Verdict held = check.evaluate(pods(1_300).ended(4_000).build());
        assertThat(held).isInstanceOf(Verdict.Holds.class);
        assertThat(held.measured())
                .startsWith("m1 35 of 35, longest gap ")
                .contains("; m2 32 of 35, longest gap 4", "; m3 35 of 35, longest gap ");
        broken(check, pods(3_000).ended(4_000).build(), "m2 answered no local read for");
        broken(check, pods(9_000).ended(4_000).build(), "m2 answered no local read for more than");
        undecided(
                check,
                members()
                        .stalled(0)
                        .killed(1, "m2", 1_000)
                        .recovered(1, 3_000)
                        .localRead("m1", 2_000, true)
                        .localRead("m2", 2_000, true)
                        .ended(4_000)
                        .build(),
                "m3 received no local read");
        undecided(check, pods(1_300).localRead("m1", 4_900, true).ended(5_000).build(), "cannot be determined");
    }

    /** m1 is isolated from 1 s to 3 s. k2 is written at 0.5 s, and again through m2 at 1.5 s. */
    private static EvidenceBuilder cutOff() {
        return members()
                .op(wrote(10, "m1", "old", 500))
                .killed(1, "m1", 1_000)
                .op(wrote(11, "m2", "new", 1_500))
                .recovered(1, 3_000);
    }

    private static Operation wrote(long id, String endpoint, String value, long atMillis) {
        return call(id, Operation.Kind.WRITE, endpoint, value, value, atMillis);
    }

    private static Operation readLocally(long id, String endpoint, String value, long atMillis) {
        return call(id, Operation.Kind.LOCAL_READ, endpoint, null, value, atMillis);
    }

    private static Operation call(
            long id, Operation.Kind kind, String endpoint, @Nullable String argument, String value, long atMillis) {
        long sentNanos = atMillis * 1_000_000;
        Outcome outcome = new Outcome.Acked(value, new LogPosition(endpoint, 4, id));
        return new Operation(
                id,
                1,
                1,
                kind,
                "k2",
                argument,
                null,
                endpoint,
                sentNanos,
                sentNanos,
                sentNanos + 1_000_000,
                outcome,
                null);
    }

    @Test
    void staleLocalReads_holdsWhenIsolatedMemberIsStale() {
        holds(
                new StaleLocalReads(),
                cutOff().op(readLocally(12, "m1", "old", 1_200))
                        .op(readLocally(13, "m1", "old", 2_501))
                        .ended(4_000)
                        .build(),
                "m1 1 of 2 stale, by up to 1.00 s");
    }

    @Test
    void staleLocalReads_isBrokenWithoutStaleAnswer() {
        broken(
                new StaleLocalReads(),
                cutOff().op(readLocally(12, "m1", "new", 2_500)).ended(4_000).build(),
                "m1 answered 1 of 1 local read, none of them stale");
        broken(
                new StaleLocalReads(),
                cutOff().localRead("m1", 2_000, false).ended(4_000).build(),
                "m1 answered 0 of 1 local read");
    }

    @Test
    void staleLocalReads_isUndecidedWithoutReadsDuringFault() {
        undecided(
                new StaleLocalReads(),
                cutOff().op(readLocally(12, "m1", "old", 900))
                        .op(readLocally(13, "m2", "old", 2_000))
                        .op(readLocally(14, "m1", "old", 3_500))
                        .ended(4_000)
                        .build(),
                "m1 received no local read");
        undecided(new StaleLocalReads(), members().ended(4).build(), "No fault took effect");
    }
}
