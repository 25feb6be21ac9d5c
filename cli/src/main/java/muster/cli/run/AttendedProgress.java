package muster.cli.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import muster.cli.context.CliContext;
import muster.cli.screen.LiveLine;
import muster.engine.cluster.Site;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFacts;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.ServerLog;
import muster.engine.member.LeadershipView;
import muster.engine.run.monitor.LiveStats;
import muster.telemetry.timeline.ServerLogs;
import org.jspecify.annotations.Nullable;

/** Follows an attended run, and shows what Muster does between the end of the observation and the result, which can take a minute. */
final class AttendedProgress implements LiveRun, Consumer<JournalEntry> {

    private static final List<String> STAGES = List.of(
            "ending the observation",
            "reading the writes back, and searching for missing ones",
            "cleaning up",
            "collecting the servers' logs",
            "evaluating the evidence");

    private final CliContext context;
    private final LiveLine line;
    private final List<Site> sites;
    private final Instant opened = Instant.now();
    private volatile @Nullable RunFacts facts;
    private volatile @Nullable LiveStats liveStats;
    private @Nullable Instant ended;
    private int stage;

    AttendedProgress(CliContext context, LiveLine line, List<Site> sites) {
        this.context = context;
        this.line = line;
        this.sites = sites;
    }

    void follow(LiveStats running) {
        liveStats = running;
    }

    @Override
    public void accept(JournalEntry entry) {
        Event event = entry.event();
        if (event instanceof Event.RunStarted started) {
            facts = started.facts();
        } else if (event instanceof Event.OwnCost) {
            reach(2);
        } else if (event instanceof Event.ReadBack) {
            reach(3);
        } else if (event instanceof Event.RunEnded) {
            reach(4);
        }
    }

    /** Called when the person has finished. */
    void finished() {
        reach(1);
    }

    /** Called when all evidence is on disk. */
    void evaluating() {
        reach(STAGES.size());
    }

    private synchronized void reach(int number) {
        if (number <= stage) {
            return;
        }
        stage = number;
        Instant since = Objects.requireNonNullElseGet(ended, Instant::now);
        ended = since;
        String text = "  … %d of %d: %s".formatted(number, STAGES.size(), STAGES.get(number - 1));
        if (context.terminal().live()) {
            line.set(() -> "%s (%d s)"
                    .formatted(text, Duration.between(since, Instant.now()).toSeconds()));
        } else {
            line.println(text);
        }
    }

    @Override
    public Map<String, LeadershipView> views() {
        LiveStats running = Objects.requireNonNull(liveStats);
        Map<String, LeadershipView> views = new LinkedHashMap<>();
        views.put(Objects.requireNonNull(facts).store(), running.view());
        running.secondary().forEach((store, stats) -> views.put(store, stats.view()));
        return views;
    }

    @Override
    public Evidence evidence() throws IOException {
        return new RunFolder(context.state()
                        .runs()
                        .resolve(Objects.requireNonNull(facts).run()))
                .evidence();
    }

    @Override
    public List<ServerLog> logs(List<String> members) throws InterruptedException {
        return ServerLogs.since(sites, opened, member -> members.contains(member.name()));
    }

    @Override
    public synchronized boolean over() {
        return stage > 0;
    }
}
