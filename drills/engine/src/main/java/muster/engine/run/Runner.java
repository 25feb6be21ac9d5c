package muster.engine.run;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import muster.engine.cluster.ProgramStore;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.drill.Step;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.EngineError;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.InjectionContext;
import muster.engine.fault.Ledger;
import muster.engine.fault.LockRecord;
import muster.engine.fault.SiteLock;
import muster.engine.history.HistoryLog;
import muster.engine.member.StoreKind;
import muster.engine.run.load.ProbeWorkloads;
import muster.engine.run.load.SecondaryWorkload;
import muster.engine.run.load.SecondaryWorkloads;
import muster.engine.run.load.WorkloadRecord;
import muster.engine.run.load.WorkloadRunner;
import muster.engine.run.monitor.ClusterStatePoller;
import muster.engine.run.monitor.CostMeter;
import muster.engine.run.monitor.Journal;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.MachineLoad;
import muster.engine.run.monitor.MetricScraper;
import muster.engine.run.monitor.PauseMonitor;
import muster.engine.run.monitor.RunClock;
import muster.engine.run.monitor.StatusPoller;
import muster.engine.storage.ChecksummedLog;
import org.jspecify.annotations.Nullable;

/**
 * Runs a drill: its load, its status polling and its timeline, from the first event of the journal to the last. If a drill ends early, for
 * whatever reason, this class recovers open faults, deletes the workload's keys, and closes the journal.
 */
public final class Runner {

    private static final Duration STORE_LIMIT = Duration.ofSeconds(10);

    /** Longer than other limits, because the first call loads most classes of the store's client, which is slow on a busy machine. */
    private static final Duration PREPARE_LIMIT = Duration.ofSeconds(30);

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss'Z'").withZone(ZoneOffset.UTC);

    private final Site site;
    private final Store store;
    private final RunContext context;
    private final StateFolder state;
    private final List<Consumer<JournalEntry>> subscribers;
    private final Consumer<LiveStats> started;
    private final AtomicReference<@Nullable String> signal = new AtomicReference<>();
    private final AtomicReference<@Nullable String> stopped = new AtomicReference<>();
    private final Object turn = new Object();
    private @Nullable Thread interruptible;
    private boolean over;
    private volatile boolean finished;

    /**
     * @param context the environment
     * @param state the state directory for the evidence
     * @param subscribers receive every event after it is on disk
     * @param started receives the run's live statistics once, when the load starts
     */
    public Runner(
            RunContext context,
            StateFolder state,
            List<Consumer<JournalEntry>> subscribers,
            Consumer<LiveStats> started) {
        this.context = context;
        this.site = context.site();
        this.store = context.store();
        this.state = state;
        this.subscribers = List.copyOf(subscribers);
        this.started = started;
    }

    /**
     * Cancels the running drill, which then recovers its faults and ends. Thread-safe; only the first call has an effect. After the end of
     * the timeline there is nothing to cancel: the run still reads back the writes and deletes the workload's keys.
     *
     * @param name the signal's name, such as {@code INT}
     * @return false if there is nothing to cancel any more
     */
    public boolean cancel(String name) {
        synchronized (turn) {
            interruptFor(signal, name);
            return !over;
        }
    }

    /**
     * Aborts the running drill because it cannot continue. It recovers its faults and ends as failed. Thread-safe; only the first reason
     * counts. Has no effect after the end of the timeline.
     *
     * @param why the reason on one line
     */
    public void abort(String why) {
        interruptFor(stopped, why);
    }

    /**
     * Ends the steady steps and the faults of the running drill at once, and injects no other fault. The run then ends as usual, and its
     * evidence is complete. Thread-safe.
     */
    public void finish() {
        finished = true;
    }

    private void interruptFor(AtomicReference<@Nullable String> reason, String text) {
        synchronized (turn) {
            if (reason.compareAndSet(null, text) && interruptible != null) {
                interruptible.interrupt();
            }
        }
    }

    /**
     * Runs a drill to its end.
     *
     * @return the folder with the evidence, which alone shows whether the drill succeeded
     * @throws UserException if the drill could not start, or the cluster was not steady before its first fault; nothing was changed
     *     then, and no run is kept
     * @throws ClusterException if the store refused the workload; no fault was injected then
     */
    public RunFolder run(RunRequest request) {
        synchronized (turn) {
            interruptible = Thread.currentThread();
        }
        Instant now = Instant.now();
        String name = request.drill().name() + "/" + NAME.format(now);
        try {
            if (!request.changesNodes()
                    && request.drill().steps(Step.Provoke.class).isEmpty()) {
                return run(request, name, now, null);
            }
            String who = "%s (process %d of %s)"
                    .formatted(name, ProcessHandle.current().pid(), System.getProperty("user.name"));
            try (StateLock _ = StateLock.take(state, who)) {
                // The halt command sets the flag first and then waits for the drill's lock. So the flag is checked
                // after that
                // lock is taken, and no drill can slip through.
                new HaltFlag(state).refuseIfSet();
                if (!request.changesNodes()) {
                    return run(request, name, now, null);
                }
                try (SiteLock lock = SiteLock.take(site, who, new LockRecord(state.heldLock()));
                        LeaseRenewer _ = new LeaseRenewer(lock, why -> abort("the site's lock was lost: " + why))) {
                    return run(request, name, now, lock);
                }
            }
        } catch (InterruptedException e) {
            throw untouched(e);
        } finally {
            uninterruptible();
        }
    }

    private UserException untouched(InterruptedException cause) {
        String name = signal.get();
        if (name != null) {
            return UserException.interrupted(
                    EngineError.INTERRUPTED.with(),
                    Suggestion.of("start again"),
                    new Event.Interrupted(name).exit(),
                    cause);
        }
        String why = stopped.get();
        return new UserException(
                EngineError.DRILL_NOT_STARTED.with(why == null ? "" : ": " + why), "start again", cause);
    }

    private RunFolder run(RunRequest request, String name, Instant now, @Nullable SiteLock lock)
            throws InterruptedException {
        if (store instanceof ProgramStore program) {
            program.start();
            if (request.drill().workload().needsLateVoteRequests()) {
                program.deliverLateVoteRequests();
            }
        }
        RunFolder folder = state.begin(name);
        RunClock clock = RunClock.start();
        Optional<UserException> unsteady;
        try (Ledger ledger = Ledger.open(state.ledger());
                Journal journal =
                        new Journal(ChecksummedLog.open(folder.journal(), request.unannounced()), clock, subscribers);
                ChecksummedLog views = ChecksummedLog.open(folder.views());
                ChecksummedLog metrics = ChecksummedLog.open(folder.serverMetrics());
                HistoryLog history = HistoryLog.create(folder.history());
                Closeable _ =
                        store instanceof ProgramStore program ? program.record(folder, clock.zeroNanos()) : null) {
            request.saveAtStart(folder);
            RunRecording recording =
                    new RunRecording(name, folder, clock, journal, views, metrics, history, new AtomicBoolean());
            journal.accept(new Event.RunStarted(context.facts(request, name, now, clock)));
            if (lock != null) {
                journal.accept(new Event.LockTaken(lock.token(), lock.describe()));
            }
            try (WorkloadRecord workload = WorkloadRecord.begin(
                            state, note(name, store, site.group().orElse(null)));
                    SecondaryWorkloads secondaries = new SecondaryWorkloads()) {
                for (SecondaryStore secondary : context.secondaryStores()) {
                    WorkloadRecord left = WorkloadRecord.begin(state, note(name, secondary.store(), null));
                    secondaries.add(new SecondaryWorkload(secondary, name, folder, clock, journal, left));
                }
                unsteady = execute(
                        request, recording, secondaries, new Conditions(now, ledger, lock == null ? "" : lock.token()));
                if (recording.removed().get()) {
                    workload.forget();
                }
            }
            if (lock != null) {
                lock.close();
                journal.accept(new Event.LockReleased("released"));
            }
            journal.accept(new Event.RunEnded());
            request.saveAtEnd(folder);
        } catch (IOException e) {
            throw unwritable(folder, name, e);
        } catch (UncheckedIOException e) {
            throw unwritable(folder, name, e.getCause());
        }
        if (unsteady.isPresent()) {
            // Comparisons, histories and decision records would take its figures for those of the fault.
            state.discard(folder);
            throw unsteady.get();
        }
        state.markLatest(folder);
        return folder;
    }

    private WorkloadRecord.KeyLocation note(String run, Store written, @Nullable String part) {
        return new WorkloadRecord.KeyLocation(run, site.name(), site.instanceId(), written.name(), part);
    }

    /** The conditions of a run: its start time, the ledger, and the token of the site's lock. */
    private record Conditions(Instant began, Ledger ledger, String token) {}

    /** Returns the error of a run that stopped because the cluster was not steady. */
    private Optional<UserException> execute(
            RunRequest request, RunRecording recording, SecondaryWorkloads secondaries, Conditions conditions)
            throws IOException, InterruptedException {
        secondaries.prepare(PREPARE_LIMIT);
        store.prepare(recording.run(), PREPARE_LIMIT);
        LiveStats liveStats = new LiveStats(site.members(), recording.clock());
        try (PauseMonitor pauseMonitor = new PauseMonitor(recording.clock());
                HistoryFlusher flusher = new HistoryFlusher(() -> {
                    recording.force();
                    secondaries.force();
                })) {
            Steadiness steadiness =
                    new Steadiness(request, liveStats, since -> MachineLoad.measure(pauseMonitor.longestSince(since)));
            WorkloadRunner load = new WorkloadRunner(
                    request.drill().load(),
                    store,
                    recording.run(),
                    site.members(),
                    recording.history(),
                    recording.clock(),
                    liveStats);
            try (load;
                    ProbeWorkloads probes =
                            new ProbeWorkloads(context.applications(), recording.journal(), recording.clock());
                    StatusPoller poller = new StatusPoller(
                            store,
                            site.members(),
                            recording.views(),
                            recording.clock(),
                            liveStats,
                            StatusPoller.period(request.drill()));
                    MetricScraper _ =
                            new MetricScraper(store, site.members(), recording.metrics(), recording.clock())) {
                CostMeter cost = CostMeter.start(recording.clock());
                load.start();
                probes.start(recording.run(), recording.folder(), liveStats);
                liveStats.addSecondary(secondaries.start(
                        new ClusterStatePoller(context.stateSource(), recording.journal(), recording.clock())));
                started.accept(liveStats);
                InjectionContext injectionContext = new InjectionContext(
                        recording.run(),
                        site,
                        conditions.token(),
                        conditions.ledger(),
                        recording.journal(),
                        recording.clock(),
                        request.unannounced());
                StepRunner stepRunner = new StepRunner(
                        injectionContext,
                        StoreKind.of(store.name()),
                        store instanceof ProgramStore program ? new ProgramWatch(program, request.drill()) : null,
                        liveStats,
                        steadiness,
                        load,
                        probes,
                        secondaries::warm,
                        () -> finished,
                        () -> {
                            load.check();
                            poller.check();
                            probes.check();
                            secondaries.check();
                            flusher.check();
                        });
                perform(request, stepRunner, recording);
                load.drain();
                secondaries.drain();
                recording.journal().accept(cost.stop(request.drill().load().closedLoop()));
            }
            recording.journal().accept(pauseMonitor.stop());
            if (load.shed() > 0) {
                recording.journal().accept(new Event.LoadShed(load.shed()));
            }
            new StoreSettlement(site, store, recording)
                    .settle(request.drill(), conditions.began(), STORE_LIMIT, liveStats.writesAcknowledged());
            secondaries.settle(STORE_LIMIT);
            return steadiness.refusal();
        }
    }

    private void perform(RunRequest request, StepRunner stepRunner, RunRecording recording) throws IOException {
        try {
            if (signal.get() != null || stopped.get() != null) {
                throw new InterruptedException();
            }
            stepRunner.play(request.drill().timeline(), request.armed());
        } catch (InterruptedException e) {
            String why = stopped.get();
            String name = signal.get();
            recording
                    .journal()
                    .accept(
                            name == null && why != null
                                    ? new Event.RunFailed(why)
                                    : new Event.Interrupted(name == null ? "INT" : name));
        } catch (CodedException e) {
            recording
                    .journal()
                    .accept(new Event.RunFailed(
                            e.exit() == Exit.UNDECIDED ? "not steady; nothing was injected" : e.getMessage()));
        }
        // The clean-up must not be interrupted, neither by the signal that ended the drill nor by a later one.
        uninterruptible();
        recording.force();
    }

    private void uninterruptible() {
        synchronized (turn) {
            interruptible = null;
            over = true;
            var _ = Thread.interrupted();
        }
    }

    private UserException unwritable(RunFolder folder, String run, @Nullable IOException cause) {
        String problem = "the evidence in %s cannot be written: %s"
                .formatted(folder.path(), cause == null ? "unknown" : cause.getMessage());
        String left = Ledger.openIn(state.ledger()).stream()
                .filter(intent -> intent.run().equals(run))
                .map(intent -> "%s of %s".formatted(intent.fault(), intent.member()))
                .collect(Collectors.joining(", "));
        return left.isEmpty()
                ? new UserException(
                        EngineError.DRILL_ABORTED.with(problem),
                        "free space there, or set MUSTER_STATE_HOME to another folder",
                        cause)
                : UserException.unrecovered(
                        EngineError.RECOVERY_NOT_VERIFIED.with(problem, left), "muster heal", cause);
    }
}
