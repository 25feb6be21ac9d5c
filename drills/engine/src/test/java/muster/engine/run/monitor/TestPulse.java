package muster.engine.run.monitor;

import java.util.List;
import muster.engine.call.Operation;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/** The live statistics of a run that a test simulates. */
public final class TestPulse {

    private final LiveStats liveStats;

    /** Creates the statistics of a run that begins now. */
    public TestPulse(List<Member> members) {
        liveStats = new LiveStats(members, RunClock.start());
    }

    /** The statistics, as a subscriber gets them. */
    public LiveStats pulse() {
        return liveStats;
    }

    /** Records the end of an operation. */
    public void ended(Operation op) {
        liveStats.ended(op);
    }

    /** Records a status sample. */
    public void saw(StatusSample sample) {
        liveStats.recordSample(sample);
    }
}
