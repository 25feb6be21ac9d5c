package muster.engine.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.RetainedData;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.evidence.RunFolder;
import muster.engine.history.RecoveredWrites;
import muster.engine.member.Member;

/**
 * Exports the data that a failover discarded, from the copies that nodes retained during a run. Determines which writes of the run exist
 * only there.
 */
final class SalvageCollector {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** The format of the timestamps in the names of retained copies. */
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Site site;
    private final Store store;
    private final RunFolder folder;
    private RecoveredWrites inStore = RecoveredWrites.of(List.of());

    SalvageCollector(Site site, Store store, RunFolder folder) {
        this.site = site;
        this.store = store;
        this.folder = folder;
    }

    /**
     * Exports the retained copies of every member.
     *
     * @param found the writes that the store has
     * @return an event for each copy with rows of its own, and one for committed data that could not be exported
     * @throws ClusterException if a retained copy cannot be read. No write may be reported as lost then
     * @throws InterruptedException if this thread is interrupted
     */
    List<Event> collect(Instant since, List<RecoveredWrite> found) throws IOException, InterruptedException {
        inStore = RecoveredWrites.of(found);
        List<Event> salvaged = new ArrayList<>();
        for (Member member : site.members()) {
            Optional<RetainedData> retainedData = site.retainedData(member);
            if (retainedData.isPresent()) {
                salvaged.addAll(collect(retainedData.get(), STAMP.format(since)));
            }
        }
        return salvaged;
    }

    private List<Event> collect(RetainedData retainedData, String since) throws IOException, InterruptedException {
        List<Event> salvaged = new ArrayList<>();
        List<String> copies = run(retainedData, retainedData.kept().apply(since))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        int turn = 1;
        for (String copy : copies) {
            run(retainedData, retainedData.serve().apply(copy));
            try {
                List<Event> events = export(retainedData.server(), copy, turn);
                turn += events.stream().anyMatch(Event.Salvaged.class::isInstance) ? 1 : 0;
                salvaged.addAll(events);
            } finally {
                run(retainedData, retainedData.end());
            }
        }
        return salvaged;
    }

    private List<Event> export(Member server, String copy, int turn) throws IOException, InterruptedException {
        Path place = folder.salvaged(server.name(), turn);
        Store.Salvage export =
                store.salvage(folder.evidence(), server, place).orElse(new Store.Salvage(List.of(), 0, List.of()));
        List<Event> events = new ArrayList<>();
        if (export.rows() > 0) {
            events.add(new Event.Salvaged(
                    server.name(),
                    export.writes().stream()
                            .filter(write -> !inStore.has(write))
                            .toList(),
                    place.getFileName().toString()));
        }
        if (!export.lost().isEmpty()) {
            events.add(new Event.RunFailed(
                    "%s had committed changes that were not salvaged; they remain only in the copy of its data in %s: %s"
                            .formatted(server.name(), copy, String.join("; ", export.lost()))));
        }
        return events;
    }

    private String run(RetainedData retainedData, ShellCommand command) throws InterruptedException {
        Member member = retainedData.server();
        Shell.Result result = site.shell(member.node()).run(command, LIMIT);
        if (!result.ok()) {
            throw new ClusterException(EngineError.LOST_ROWS_UNREADABLE.with(member.name(), result.describe()));
        }
        return result.out();
    }
}
