package muster.engine.run.load;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import muster.engine.application.ApplicationEvent;
import muster.engine.application.ProbePrediction;
import muster.engine.application.ProbeSettings;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.RunFolder;
import muster.engine.fault.Fault;
import muster.engine.history.HistoryLog;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.run.monitor.ClusterStatePoller;
import muster.engine.run.monitor.Journal;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.RunClock;
import org.jspecify.annotations.Nullable;

/** Runs the probes of one run, each with its own history on the run's clock, and records what concerns the applications. */
public final class ProbeWorkloads implements AutoCloseable {

    /** A probe counts as answering again after so many answers in a row, which are rare within a partial outage. */
    private static final int RECENT_CALLS = 20;

    private final RunApplications applications;
    private final Journal journal;
    private final RunClock clock;
    private final ClusterStatePoller states;
    private final List<HistoryLog> histories = new ArrayList<>();
    private final List<WorkloadRunner> loads = new ArrayList<>();
    private final Map<String, Integer> recentFailures = new HashMap<>();
    private final Map<String, String> failing = new TreeMap<>();
    private @Nullable Set<String> failedBeforeFault;
    private Optional<String> earlierFailure = Optional.empty();

    public ProbeWorkloads(RunApplications applications, Journal journal, RunClock clock) {
        this.applications = applications;
        this.journal = journal;
        this.clock = clock;
        this.states = new ClusterStatePoller(applications.states(), journal, clock);
    }

    /** Starts the probes, and adds the state of each to that of the run. */
    public void start(String run, RunFolder folder, LiveStats ofRun) throws IOException {
        for (RunApplications.Probe probe : applications.probes()) {
            histories.add(HistoryLog.create(folder.probeHistory(histories.size())));
            note(new ApplicationEvent.ProbeStarted(probe.name(), probe.url()));
            List<Member> endpoint = List.of(new Member(probe.name(), "", URI.create("")));
            LiveStats stats = new LiveStats(endpoint, clock);
            stats.onEnded(this::ended);
            ofRun.probes().put(probe.name(), stats);
            loads.add(new WorkloadRunner(
                    probe.load(), probe.clients(), run, endpoint, histories.getLast(), clock, stats));
            loads.getLast().start();
        }
        if (!loads.isEmpty()) {
            states.start();
        }
    }

    private synchronized void ended(Operation call) {
        String probe = call.endpoint();
        String error = call.outcome().error().orElse(null);
        int recent =
                ((recentFailures.getOrDefault(probe, 0) << 1) | (error == null ? 0 : 1)) & ((1 << RECENT_CALLS) - 1);
        recentFailures.put(probe, recent);
        boolean changed = error == null
                ? recent == 0 && failing.remove(probe) != null
                : Integer.bitCount(recent) >= ProbeSettings.FEWEST_FAILURES && failing.put(probe, error) == null;
        if (changed) {
            earlierFailure = failure().or(() -> earlierFailure);
            note(new ApplicationEvent.ProbeChanged(probe, error));
        }
    }

    /** Describes the probes that fail now, but for those that did so before the first fault; empty if there is none. */
    public synchronized Optional<String> failure() {
        return failing.entrySet().stream()
                .filter(each -> failedBeforeFault == null || !failedBeforeFault.contains(each.getKey()))
                .map(each -> "the probe %s fails: %s".formatted(each.getKey(), each.getValue()))
                .reduce((one, other) -> one + "; " + other);
    }

    /** Forgets the failures that are over. */
    public synchronized void steadyBegins() {
        earlierFailure = failure();
    }

    /** Describes the probes that have failed since {@link #steadyBegins}, even if they answer again. */
    public synchronized Optional<String> unsteady() {
        return earlierFailure;
    }

    /** Stores the prediction for a fault that is about to be injected. */
    public void predict(Fault fault, List<Member> targets, LeadershipView view) throws InterruptedException {
        synchronized (this) {
            failedBeforeFault = Objects.requireNonNullElse(failedBeforeFault, Set.copyOf(failing.keySet()));
        }
        List<ProbePrediction> predictions = applications.predict(fault, targets, view);
        if (!predictions.isEmpty()) {
            note(new ApplicationEvent.ImpactPredicted(predictions));
        }
    }

    public RunApplications applications() {
        return applications;
    }

    public boolean warm() {
        return loads.stream().allMatch(WorkloadRunner::warm);
    }

    /** Throws what has stopped a probe. */
    public void check() {
        loads.forEach(WorkloadRunner::check);
    }

    /** Stops the calls. */
    @Override
    public void close() throws IOException {
        states.close();
        loads.forEach(WorkloadRunner::close);
        for (HistoryLog history : histories) {
            history.close();
        }
    }

    private void note(ApplicationEvent event) {
        journal.accept(new Event.OfApplications(event));
    }
}
