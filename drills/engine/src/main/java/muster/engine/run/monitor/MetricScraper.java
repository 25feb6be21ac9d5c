package muster.engine.run.monitor;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import muster.engine.cluster.Store;
import muster.engine.json.Json;
import muster.engine.member.Member;
import muster.engine.member.MetricScrape;
import muster.engine.storage.ChecksummedLog;

/** Records the servers' own metrics once a second. A failed scrape never delays a drill or makes it fail. */
public final class MetricScraper implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(MetricScraper.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private final Store store;
    private final ChecksummedLog file;
    private final RunClock clock;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closing;

    public MetricScraper(Store store, List<Member> members, ChecksummedLog file, RunClock clock) {
        this.store = store;
        this.file = file;
        this.clock = clock;
        for (Member member : members) {
            threads.add(Thread.ofVirtual().name("metrics-" + member.name()).start(() -> scrapeUntilClosed(member)));
        }
    }

    @Override
    public void close() {
        closing = true;
        threads.forEach(Thread::interrupt);
        threads.forEach(StatusPoller::join);
    }

    private void scrapeUntilClosed(Member member) {
        Map<String, Double> known = new HashMap<>();
        try {
            while (true) {
                long asked = clock.getAsLong();
                Optional<Map<String, Double>> series = store.metrics(member, DEADLINE);
                long answered = clock.getAsLong();
                if (closing || series.filter(Map::isEmpty).isPresent()) {
                    return;
                }
                file.add(Json.write(series.map(now -> difference(known, now, member, asked, answered))
                        .orElseGet(
                                () -> new MetricScrape(member.name(), asked, answered, false, Map.of(), List.of()))));
                Thread.sleep(Duration.ofNanos(Math.max(0, asked + PERIOD.toNanos() - clock.getAsLong())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "metrics of %s are no longer recorded: %s".formatted(member.name(), e.getMessage()));
        }
    }

    /** Returns the difference between two scrapes, and updates {@code known} to {@code now}. */
    static MetricScrape difference(
            Map<String, Double> known, Map<String, Double> now, Member member, long asked, long answered) {
        Map<String, Double> changed = new HashMap<>();
        now.forEach((series, value) -> {
            if (!value.equals(known.put(series, value))) {
                changed.put(series, value);
            }
        });
        // At this point known contains all of now. If it has the same size, no series is gone.
        List<String> gone = known.size() == now.size()
                ? List.of()
                : known.keySet().stream()
                        .filter(series -> !now.containsKey(series))
                        .toList();
        gone.forEach(known::remove);
        return new MetricScrape(member.name(), asked, answered, true, changed, gone);
    }
}
