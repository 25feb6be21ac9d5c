package muster.engine.check;

import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;

/** A run with a base backup, write 0, the mark, write 1, the end of the archive, writes 2 and 3, the restore, and write 4. */
public final class RestoredRuns {
    private static final long MILLI = 1_000_000;

    private RestoredRuns() {}

    /** Returns the run with this time between the writes 2 and 3. Its {@code archive_timeout} is 5 s. */
    public static EvidenceBuilder of(long unarchivedMillis) {
        EvidenceBuilder run = EvidenceBuilder.members(2);
        action(run, 10, "snapshot", "");
        action(run, 150, "mark", "");
        action(run, 250, "delete-rows", "deleted=2");
        action(run, 15_000, "restore", "archive_end=280 archive_timeout=5");
        long[] times = {100, 200, 300, 300 + unarchivedMillis, 16_000};
        for (int id = 0; id < times.length; id++) {
            long sent = times[id] * MILLI;
            run.op(new Operation(
                    id,
                    0,
                    0,
                    Operation.Kind.WRITE,
                    "k",
                    "v" + id,
                    null,
                    "m1",
                    sent,
                    sent,
                    sent + MILLI,
                    new Outcome.Acked("v" + id, new LogPosition("m1", id < 4 ? 1 : 2, times[id])),
                    null));
        }
        return run;
    }

    private static void action(EvidenceBuilder run, long at, String name, String printed) {
        run.event(at, new Event.ActionStarted(name, name, "m1", ""))
                .event(at + 1, new Event.ActionCompleted(name, new Interval(at * MILLI, (at + 1) * MILLI), printed));
    }
}
