package muster.engine.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.history.HistoryReader;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/** Reads the evidence of a run's secondary stores. */
final class SecondaryEvidence {

    private final RunFolder folder;
    private final RunFacts facts;
    private final List<JournalEntry> journal;

    SecondaryEvidence(RunFolder folder, RunFacts facts, List<JournalEntry> journal) {
        this.folder = folder;
        this.facts = facts;
        this.journal = journal;
    }

    /**
     * Returns the evidence of each secondary store.
     *
     * @param doubts receives the problems of the files
     */
    List<Evidence> read(List<String> doubts) throws IOException {
        List<Evidence> all = new ArrayList<>();
        for (JournalEntry entry : journal) {
            if (entry.event() instanceof Event.SecondaryStarted began) {
                all.add(read(began, doubts));
            }
        }
        return all;
    }

    private Evidence read(Event.SecondaryStarted began, List<String> doubts) throws IOException {
        String store = began.store();
        List<StatusSample> samples = RunFolder.statusSamples(folder.views(store), doubts);
        HistoryReader.History history =
                Files.exists(folder.history(store)) ? HistoryReader.read(folder.history(store)) : HistoryReader.none();
        if (history.torn()) {
            doubts.add("%s: an incomplete last line was ignored"
                    .formatted(folder.history(store).getFileName()));
        }
        List<JournalEntry> own = journal.stream()
                .flatMap(entry -> Optional.ofNullable(forStore(store, entry.event())).stream()
                        .map(event -> new JournalEntry(entry.sequence(), entry.atNanos(), entry.wall(), event)))
                .toList();
        return new Evidence(facts.ofSecondary(began), own, history.ops(), history.found(), samples, List.of());
    }

    /** Returns the event as it applies to one secondary store; null if it applies only to the primary store or to another secondary one. */
    private static @Nullable Event forStore(String store, Event event) {
        return switch (event) {
            case Event.SecondaryReadBack back ->
                back.store().equals(store)
                        ? new Event.ReadBack(back.found(), "read back by id, with linearizable reads")
                        : null;
            case Event.SecondaryRemoved removed ->
                removed.store().equals(store) ? new Event.WorkloadRemoved(removed.keys(), removed.left()) : null;
            case Event.SecondaryStarted began -> began.store().equals(store) ? began : null;
            case Event.ReadBack _, Event.Salvaged _, Event.WorkloadRemoved _, Event.LoadShed _ -> null;
            case Event.RedundancyReached _, Event.RedundancyMissed _, Event.OfApplications _ -> null;
            case Event.RunStarted _,
                    Event.StepStarted _,
                    Event.StepEnded _,
                    Event.FaultIntended _,
                    Event.LockTaken _,
                    Event.LockReleased _,
                    Event.FaultArmed _,
                    Event.FaultInjected _,
                    Event.FaultVerified _,
                    Event.FaultIneffective _,
                    Event.FaultEndedEarly _,
                    Event.RecoveryStarted _,
                    Event.FaultRecovered _,
                    Event.RecoveryVerified _,
                    Event.FaultDisarmed _,
                    Event.FaultClosed _,
                    Event.RecoveryFailed _,
                    Event.ActionStarted _,
                    Event.ActionCompleted _,
                    Event.ActionFailed _,
                    Event.ActionIncomplete _,
                    Event.PausesMeasured _,
                    Event.OwnCost _,
                    Event.ClusterStateChanged _,
                    Event.Interrupted _,
                    Event.RunFailed _,
                    Event.RunEnded _ -> event;
        };
    }
}
