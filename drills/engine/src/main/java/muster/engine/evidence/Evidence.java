package muster.engine.evidence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.engine.application.ApplicationEvent;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import muster.engine.history.OperationList;
import muster.engine.history.RecoveredWrites;
import muster.engine.member.Prediction;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * All recorded data of a run. Checks and reports use no other source.
 *
 * @param facts what was known at the start
 * @param journal every event, in order
 * @param ops every call of the workload, by {@link Operation#id()}; the outcome of a call without a recorded end is unknown
 * @param found the writes that the store had after recovery; empty if they were not read back
 * @param statusSamples the status that the members reported, in the order of the requests
 * @param doubts problems of the files, such as a torn last line that was dropped
 * @param secondary the evidence of each secondary store, with its own calls, status samples and events
 * @param nodeEvents what the nodes did, in the order of time, if the store is the user's own program
 * @param probes the calls to the owner's applications
 */
public record Evidence(
        RunFacts facts,
        List<JournalEntry> journal,
        List<Operation> ops,
        List<RecoveredWrite> found,
        List<StatusSample> statusSamples,
        List<String> doubts,
        List<Evidence> secondary,
        List<NodeEvent> nodeEvents,
        List<ProbeCalls> probes) {

    /** Threads that were delayed together do not resume at exactly the same time. */
    private static final long STALL_MARGIN_NANOS = 50_000_000;

    public Evidence {
        journal = List.copyOf(journal);
        ops = OperationList.of(ops);
        found = RecoveredWrites.of(found);
        statusSamples = List.copyOf(statusSamples);
        doubts = List.copyOf(doubts);
        secondary = List.copyOf(secondary);
        nodeEvents = nodeEvents.stream()
                .sorted(Comparator.comparingLong(NodeEvent::atNanos))
                .toList();
    }

    /** Creates the evidence of a run without probes. */
    public Evidence(
            RunFacts facts,
            List<JournalEntry> journal,
            List<Operation> ops,
            List<RecoveredWrite> found,
            List<StatusSample> samples,
            List<String> doubts,
            List<Evidence> secondary,
            List<NodeEvent> nodeEvents) {
        this(facts, journal, ops, found, samples, doubts, secondary, nodeEvents, List.of());
    }

    /** Creates the evidence of a run without secondary stores. */
    public Evidence(
            RunFacts facts,
            List<JournalEntry> journal,
            List<Operation> ops,
            List<RecoveredWrite> found,
            List<StatusSample> samples,
            List<String> doubts) {
        this(facts, journal, ops, found, samples, doubts, List.of(), List.of());
    }

    /**
     * Converts a time of the run to wall-clock time, as this machine's clock stood when the run started. For people, and for comparison
     * with the data of other tools.
     *
     * @param atNanos since the run's time zero
     */
    public Instant wallTime(long atNanos) {
        JournalEntry first = journal.getFirst();
        return first.wall().plusNanos(atNanos - first.atNanos());
    }

    /** Returns every call, as a list that answers common queries without creating an object per call. */
    public OperationList calls() {
        return OperationList.of(ops);
    }

    /**
     * Returns the calls that were due since the first step, or all if no step started. Latencies count from there, because the calls before
     * warmed up the clients.
     */
    public OperationList stepCalls() {
        long from = stepsBeginNanos();
        OperationList all = calls();
        return all.where(index -> all.dueNanos(index) >= from);
    }

    /** Returns the writes that the store had after recovery, as a list that can find them by their calls. */
    public RecoveredWrites state() {
        return RecoveredWrites.of(found);
    }

    /** Returns a copy with only the calls sent since the first injection; with all of them if no fault was injected. */
    public Evidence sinceInjection() {
        long from = faultWindow().map(Interval::fromNanos).orElse(Long.MIN_VALUE);
        OperationList all = calls();
        return withCalls(all.where(index -> all.sentNanos(index) >= from));
    }

    /** Returns a copy with other calls. */
    public Evidence withCalls(List<Operation> calls) {
        return new Evidence(facts, journal, calls, found, statusSamples, doubts, secondary, nodeEvents, probes);
    }

    /** Returns a copy with another prediction. */
    public Evidence predicted(Prediction prediction) {
        return new Evidence(
                facts.predicted(prediction), journal, ops, found, statusSamples, doubts, secondary, nodeEvents, probes);
    }

    /**
     * One fault, as recorded in the journal.
     *
     * @param injection the fault's number
     * @param fault the fault's name
     * @param member the target member
     * @param injected when the inject command ran; null if it never did
     * @param verified when its effect was verified; null if it was not
     * @param recovered when the recover command ran; null if it never did
     * @param recoveryVerified true if its node was verified clean
     */
    public record FaultRecord(
            int injection,
            String fault,
            String member,
            @Nullable Interval injected,
            @Nullable Interval verified,
            @Nullable Interval recovered,
            boolean recoveryVerified) {}

    /** Returns the events of one type, in order. */
    public <E extends Event> List<E> events(Class<E> kind) {
        return journal.stream()
                .map(JournalEntry::event)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns the events about applications of one type, in order. */
    public <E extends ApplicationEvent> List<E> applicationEvents(Class<E> kind) {
        return events(Event.OfApplications.class).stream()
                .map(Event.OfApplications::detail)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns every fault with a recorded intent, in order. */
    public List<FaultRecord> faults() {
        List<FaultRecord> faults = new ArrayList<>();
        for (Event.FaultIntended intended : events(Event.FaultIntended.class)) {
            int number = intended.injection();
            faults.add(new FaultRecord(
                    number,
                    intended.fault(),
                    intended.member(),
                    events(Event.FaultInjected.class).stream()
                            .filter(event -> event.injection() == number)
                            .map(Event.FaultInjected::command)
                            .findFirst()
                            .orElse(null),
                    events(Event.FaultVerified.class).stream()
                            .filter(event -> event.injection() == number)
                            .map(Event.FaultVerified::proof)
                            .findFirst()
                            .orElse(null),
                    events(Event.FaultRecovered.class).stream()
                            .filter(event -> event.injection() == number)
                            .map(Event.FaultRecovered::command)
                            .findFirst()
                            .orElse(null),
                    events(Event.RecoveryVerified.class).stream().anyMatch(event -> event.injection() == number)));
        }
        return faults;
    }

    /**
     * The time with open faults: from the start of the first inject command to the end of the last recover command. If a fault was never
     * recovered, it lasts until the last event. Empty if no fault was injected.
     */
    public Optional<Interval> faultWindow() {
        List<FaultRecord> injected =
                faults().stream().filter(fault -> fault.injected() != null).toList();
        if (injected.isEmpty()) {
            return Optional.empty();
        }
        long from = injected.stream()
                .mapToLong(fault -> Objects.requireNonNull(fault.injected()).fromNanos())
                .min()
                .orElseThrow();
        long last = journal.getLast().atNanos();
        long to = injected.stream()
                .mapToLong(fault ->
                        fault.recovered() == null ? last : fault.recovered().toNanos())
                .max()
                .orElseThrow();
        return Optional.of(new Interval(from, to));
    }

    /** Returns the steps during which the workload caused its own fault. One that never ended lasts until the last event. */
    public List<Interval> provocations() {
        List<Interval> windows = new ArrayList<>();
        String open = null;
        long from = 0;
        for (JournalEntry entry : journal) {
            if (entry.event() instanceof Event.StepStarted step && step.name().equals(Event.StepStarted.PROVOKE)) {
                open = step.step();
                from = entry.atNanos();
            } else if (entry.event() instanceof Event.StepEnded step
                    && step.step().equals(open)) {
                windows.add(new Interval(from, entry.atNanos()));
                open = null;
            }
        }
        if (open != null) {
            windows.add(new Interval(from, journal.getLast().atNanos()));
        }
        return windows;
    }

    /** Returns the time from the first to the last of the {@link #provocations}; the {@link #faultWindow} if there are none. */
    public Optional<Interval> disturbance() {
        List<Interval> windows = provocations();
        return windows.isEmpty()
                ? faultWindow()
                : Optional.of(new Interval(
                        windows.getFirst().fromNanos(), windows.getLast().toNanos()));
    }

    /** The time that checks evaluate: from the first inject command on, or from the first step on if no fault was injected. */
    public Interval judged() {
        return new Interval(faultWindow().map(Interval::fromNanos).orElseGet(this::stepsBeginNanos), Long.MAX_VALUE);
    }

    /**
     * The start of the first step of the timeline. Calls sent earlier only warmed up Muster's own clients. If the run
     * had to wait for a steady cluster, it counts from the last round of that wait.
     *
     * @return {@link Long#MIN_VALUE} if no step started
     */
    public long stepsBeginNanos() {
        long begin = Long.MIN_VALUE;
        for (JournalEntry entry : journal) {
            if (entry.event() instanceof Event.StepStarted step
                    && (begin == Long.MIN_VALUE || step.name().equals(Event.StepStarted.CALM))) {
                begin = entry.atNanos();
            }
        }
        return begin;
    }

    /**
     * The end of the last step of the timeline. The end of the run may have cut off later calls.
     *
     * @return {@link Long#MAX_VALUE} if no step ended
     */
    public long stepsEndNanos() {
        return journal.stream()
                .filter(entry -> entry.event() instanceof Event.StepEnded)
                .mapToLong(JournalEntry::atNanos)
                .max()
                .orElse(Long.MAX_VALUE);
    }

    /** Muster's own longest scheduling delay in nanoseconds; empty if not measured. */
    public Optional<Long> worstStallNanos() {
        return events(Event.PausesMeasured.class).stream()
                .findFirst()
                .map(pauseMonitor -> pauseMonitor.worst().stream()
                        .mapToLong(Event.Pause::nanos)
                        .max()
                        .orElse(0));
    }

    /**
     * The possible error of a recorded time: Muster's longest scheduling delay at that moment. The journal has only the longest delays and
     * the total number of measurements. So if there were shorter ones, the result is at least the shortest recorded delay.
     *
     * @param atNanos the recorded time
     * @return 0 if delays were not measured
     */
    public long stallNanosAt(long atNanos) {
        long longest = 0;
        for (Event.PausesMeasured pauseMonitor : events(Event.PausesMeasured.class)) {
            boolean more = pauseMonitor.samples() > pauseMonitor.worst().size();
            for (Event.Pause stall : pauseMonitor.worst()) {
                // The calls that were due during a long pause queue up behind it, so it also delays what follows.
                long backlog = Math.max(STALL_MARGIN_NANOS, stall.nanos() / 2);
                boolean there = atNanos >= stall.atNanos() - STALL_MARGIN_NANOS
                        && atNanos <= stall.atNanos() + stall.nanos() + backlog;
                longest = there ? Math.max(longest, stall.nanos()) : longest;
            }
            if (more && !pauseMonitor.worst().isEmpty()) {
                longest = Math.max(longest, pauseMonitor.worst().getLast().nanos());
            }
        }
        return longest;
    }

    /** True if the writes were read back after recovery. Only then does a missing write count as lost. */
    public boolean readBack() {
        return !events(Event.ReadBack.class).isEmpty();
    }

    /** The moment from which every time on a page counts: the start of the first fault, or of the run if it has none. */
    public long zeroNanos() {
        return disturbance().map(Interval::fromNanos).orElse(0L);
    }
}
