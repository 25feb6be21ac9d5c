package muster.engine.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.drill.Drill;
import muster.engine.error.ClusterException;
import muster.engine.evidence.Event;
import muster.engine.member.StoreKind;
import muster.engine.workload.CallCapability;

/** Ends a run's use of its store: reads back the writes if the store can, salvages what it discarded, and deletes the workload's keys. */
record StoreSettlement(Site site, Store store, RunRecording recording) {
    private static final long WRITES_PER_MILLI = 10;

    /** @param least the time limit of each part, which grows with the number of acknowledged writes */
    void settle(Drill drill, Instant began, Duration least, long writes) throws IOException, InterruptedException {
        if (drill.onProgram()) {
            // The data of a program ends with it.
            recording.removed().set(true);
            return;
        }
        Duration limit = least.plus(Duration.ofMillis(writes / WRITES_PER_MILLI));
        try {
            if (drill.workload().capabilities().contains(CallCapability.READ_BACK)
                    && StoreKind.of(store.name()).has(StoreKind.Capability.READ_BACK)) {
                List<RecoveredWrite> found = store.readBack(recording.run(), limit);
                for (RecoveredWrite write : found) {
                    recording.history().found(write);
                }
                recording.force();
                // A missing write may be in a retained copy, so the read-back counts only after all copies were read.
                List<Event> salvaged = new SalvageCollector(site, store, recording.folder()).collect(began, found);
                recording
                        .journal()
                        .accept(new Event.ReadBack(found.size(), "read back by id, with linearizable reads"));
                salvaged.forEach(recording.journal());
            }
            Store.Removal removal = store.remove(recording.run(), limit);
            recording.removed().set(removal.left() == 0);
            recording.journal().accept(new Event.WorkloadRemoved(removal.keys(), removal.left()));
        } catch (ClusterException e) {
            recording.journal().accept(new Event.RunFailed(String.valueOf(e.getMessage())));
        }
    }
}
