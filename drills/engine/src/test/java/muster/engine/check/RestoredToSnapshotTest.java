package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import muster.engine.call.Interval;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import org.junit.jupiter.api.Test;

/** Which acknowledged writes a restore may discard. */
class RestoredToSnapshotTest {

    private static final long MILLI = 1_000_000;

    /** Write 0 precedes the snapshot, 1 overlaps it, 2 and 3 follow it, 4 follows the restore. */
    private static EvidenceBuilder restored() {
        return EvidenceBuilder.members(3)
                .acked("m1", 0, 5)
                .event(10, new Event.ActionStarted("2", "snapshot", "m3", "save"))
                .acked("m1", 12, 15)
                .event(20, new Event.ActionCompleted("2", new Interval(10 * MILLI, 20 * MILLI), "saved"))
                .acked("m1", 25, 30)
                .acked("m2", 31, 35)
                .event(40, new Event.ActionStarted("4.1", "restore", "m3", "restore"))
                .event(80, new Event.ActionCompleted("4.1", new Interval(40 * MILLI, 80 * MILLI), "restored"))
                .acked("m1", 85, 90);
    }

    private static Verdict judged(EvidenceBuilder evidence) {
        return new RestoredToSnapshot().evaluate(evidence.build());
    }

    @Test
    void restore_discardsAndNamesOnlyWritesAfterSnapshot() {
        Verdict verdict = judged(restored().readBack(95, 0, 4).ended(100));
        assertThat(verdict).isInstanceOf(Verdict.Holds.class);
        assertThat(verdict.measured()).isEqualTo("2 gone of 2 after it, 0 of 2 others");
        assertThat(verdict.why())
                .contains(
                        "1 acknowledged write from before",
                        "2 acknowledged writes, IDs 2 to 3, and 1 of 1 acknowledged while it was saved.");
    }

    @Test
    void writeDuringSnapshot_mayBeKept() {
        assertThat(judged(restored().readBack(95, 0, 1, 4).ended(100))).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void writeBeforeSnapshot_mustBeKept() {
        Verdict verdict = judged(restored().readBack(95, 4).ended(100));
        assertThat(verdict).isInstanceOf(Verdict.Broken.class);
        assertThat(((Verdict.Broken) verdict).witness())
                .singleElement()
                .asString()
                .contains("write 0 of client 0");
    }

    @Test
    void writeAfterRestore_mustBeKept() {
        assertThat(judged(restored().readBack(95, 0).ended(100))).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void writesAfterSnapshot_mustBeDiscarded() {
        Verdict verdict = judged(restored().readBack(95, 0, 2, 3, 4).ended(100));
        assertThat(verdict).isInstanceOf(Verdict.Broken.class);
        assertThat(verdict.why()).contains("2 acknowledged writes are still in the store, from after the snapshot");
    }

    @Test
    void restore_isUndecidedWithoutReadBackSnapshotOrWrites() {
        assertThat(judged(restored().ended(100)).why()).contains("not read back");
        assertThat(judged(EvidenceBuilder.members(3)
                                .acked("m1", 0, 5)
                                .readBack(95, 0)
                                .ended(100))
                        .why())
                .contains("No snapshot was saved and restored");
        EvidenceBuilder quiet = EvidenceBuilder.members(3)
                .acked("m1", 0, 5)
                .event(10, new Event.ActionStarted("2", "snapshot", "m3", "save"))
                .event(20, new Event.ActionCompleted("2", new Interval(10 * MILLI, 20 * MILLI), "saved"))
                .event(40, new Event.ActionStarted("4.1", "restore", "m3", "restore"))
                .event(80, new Event.ActionCompleted("4.1", new Interval(40 * MILLI, 80 * MILLI), "restored"))
                .readBack(95, 0)
                .ended(100);
        assertThat(judged(quiet)).isInstanceOf(Verdict.Undecided.class);
        assertThat(judged(quiet).why()).contains("between snapshot and restore");
    }
}
