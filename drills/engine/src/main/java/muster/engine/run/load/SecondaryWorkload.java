package muster.engine.run.load;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Store;
import muster.engine.drill.LoadSettings;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.evidence.RunFolder;
import muster.engine.history.HistoryLog;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.plan.ClusterHealth;
import muster.engine.run.monitor.Journal;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.RunClock;
import muster.engine.run.monitor.StatusPoller;
import muster.engine.run.monitor.StatusProbe;
import muster.engine.storage.ChecksummedLog;
import org.jspecify.annotations.Nullable;

/**
 * Observes one secondary store during a drill, with a small load. It uses the same clients and the same clock as the target store's load,
 * but its own files. It injects no faults. Its problems never stop a running drill, except for a failure to write the evidence.
 */
public final class SecondaryWorkload implements AutoCloseable {

    /**
     * The rate of writes, spread evenly over the members; there are no reads. With one of three members down, this measures a write outage
     * to some hundredths of a second.
     */
    private static final int RATE = 30;

    /** Every API server decodes each write through the API. At the usual rate, a small server that returns may never catch up. */
    private static final int API_RATE = 6;

    private static final int KEYS = 16;
    private static final Duration DEADLINE = Duration.ofSeconds(1);
    private static final Duration PERIOD = Duration.ofMillis(200);

    private final SecondaryStore secondary;
    private final String run;
    private final RunClock clock;
    private final Journal journal;
    private final HistoryLog history;
    private final ChecksummedLog views;
    private final WorkloadRecord workloadRecord;
    private @Nullable WorkloadRunner load;
    private @Nullable StatusPoller poller;
    private long shed;

    /**
     * @param workloadRecord the record of the data that it writes; closed together with this object
     */
    public SecondaryWorkload(
            SecondaryStore secondary,
            String run,
            RunFolder folder,
            RunClock clock,
            Journal journal,
            WorkloadRecord workloadRecord)
            throws IOException {
        this.secondary = secondary;
        this.run = run;
        this.clock = clock;
        this.journal = journal;
        this.workloadRecord = workloadRecord;
        this.history = HistoryLog.create(folder.history(store().name()));
        this.views = ChecksummedLog.open(folder.views(store().name()));
    }

    /**
     * @throws ClusterException if the store refuses the load
     */
    void prepare(Duration limit) throws InterruptedException {
        store().prepare(run, limit);
        LeadershipView view = StatusProbe.pollAll(store(), secondary.members(), clock.zeroNanos(), DEADLINE);
        ClusterHealth.problem(view, StoreKind.of(store().name())).ifPresent(problem -> {
            throw new ClusterException(EngineError.SECONDARY_STORE_FAILED.with(store().name(), problem));
        });
        String version = view.states().values().stream()
                .map(StatusSample.MemberState::version)
                .distinct()
                .collect(Collectors.joining(", "));
        journal.accept(new Event.SecondaryStarted(
                store().name(), version, secondary.members(), secondary.timers(), store().instrument()));
    }

    /** Starts the load and the polling, and returns the name of the store with its state. */
    Map.Entry<String, LiveStats> start() {
        LiveStats liveStats = new LiveStats(secondary.members(), clock);
        int rate = StoreKind.of(store().name()).needs().controlPlane() ? API_RATE : RATE;
        LoadSettings workload = new LoadSettings(secondary.members().size(), rate, KEYS, 0, 0, DEADLINE);
        WorkloadRunner begun =
                new WorkloadRunner(workload, store(), run, secondary.members(), history, clock, liveStats);
        load = begun;
        poller = new StatusPoller(store(), secondary.members(), views, clock, liveStats, PERIOD);
        begun.start();
        return Map.entry(store().name(), liveStats);
    }

    /** True if its clients are warmed up. */
    boolean warm() {
        return load == null || load.warm();
    }

    /**
     * @throws IOException if evidence could not be written
     */
    void check() throws IOException {
        if (load != null && poller != null) {
            load.check();
            poller.check();
        }
    }

    void force() throws IOException {
        history.force();
        views.force();
    }

    void drain() {
        if (load != null) {
            load.drain();
        }
    }

    /** Stops the load, then reads back and deletes what it wrote. */
    void settle(Duration limit) throws IOException, InterruptedException {
        rest();
        try {
            List<RecoveredWrite> found = store().readBack(run, limit);
            for (RecoveredWrite write : found) {
                history.found(write);
            }
            force();
            journal.accept(new Event.SecondaryReadBack(store().name(), found.size(), shed));
            Store.Removal removal = store().remove(run, limit);
            if (removal.left() == 0) {
                workloadRecord.forget();
            }
            journal.accept(new Event.SecondaryRemoved(store().name(), removal.keys(), removal.left()));
        } catch (ClusterException e) {
            journal.accept(new Event.RunFailed(
                    "%s, which this drill also observed: %s".formatted(store().name(), e.getMessage())));
        }
    }

    /** Closes its clients and files. If it could not delete all its data, the record of that data remains. */
    @Override
    public void close() throws IOException {
        rest();
        try (workloadRecord;
                views;
                history) {
            force();
        }
    }

    private void rest() {
        if (poller != null) {
            poller.close();
            poller = null;
        }
        if (load != null) {
            shed = load.shed();
            load.close();
            load = null;
        }
    }

    private Store store() {
        return secondary.store();
    }
}
