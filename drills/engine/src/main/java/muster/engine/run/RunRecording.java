package muster.engine.run;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import muster.engine.evidence.RunFolder;
import muster.engine.history.HistoryLog;
import muster.engine.run.monitor.Journal;
import muster.engine.run.monitor.RunClock;
import muster.engine.storage.ChecksummedLog;

/** The open files of one run. */
record RunRecording(
        String run,
        RunFolder folder,
        RunClock clock,
        Journal journal,
        ChecksummedLog views,
        ChecksummedLog metrics,
        HistoryLog history,
        AtomicBoolean removed) {

    void force() throws IOException {
        history.force();
        views.force();
    }
}
