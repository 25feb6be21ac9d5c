package muster.engine.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import muster.engine.application.ApplicationEvent;
import muster.engine.call.Operation;
import muster.engine.history.HistoryReader;

/**
 * The calls of one probe, in the order of sending.
 *
 * @param url without secrets
 */
public record ProbeCalls(String name, String url, List<Operation> calls) {

    /** Reads the calls of each probe that a journal names. */
    static List<ProbeCalls> read(RunFolder folder, List<JournalEntry> journal) throws IOException {
        List<ProbeCalls> probes = new ArrayList<>();
        for (JournalEntry entry : journal) {
            if (entry.event() instanceof Event.OfApplications(ApplicationEvent.ProbeStarted(String name, String url))) {
                // A call without an end was cut off by Muster's death, and says nothing about the application.
                probes.add(new ProbeCalls(
                        name,
                        url,
                        HistoryReader.read(folder.probeHistory(probes.size())).ops().stream()
                                .filter(call -> call.doneNanos() < Long.MAX_VALUE)
                                .sorted(Comparator.comparingLong(Operation::sentNanos))
                                .toList()));
            }
        }
        return probes;
    }
}
