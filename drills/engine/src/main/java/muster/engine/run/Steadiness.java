package muster.engine.run;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import muster.engine.drill.SteadyLimits;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.run.load.ProbeWorkloads;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.MachineLoad;
import muster.engine.workload.ComparedWorkload;
import org.jspecify.annotations.Nullable;

/** Watches the steady steps before the first fault or action of a run, and names the cause if they are not steady. */
final class Steadiness {

    private final SteadyLimits limits;
    private final @Nullable CalmWait wait;
    private final LiveStats liveStats;
    private final LongFunction<MachineLoad> machineSince;
    private final boolean comparesVariants;
    private volatile SteadyWindow window;
    private long firstNanos = Long.MAX_VALUE;
    private Optional<Long> term = Optional.empty();
    private Optional<String> problem = Optional.empty();
    private @Nullable UserException refusal;

    /** @param machineSince measures this machine, with the pauses since a time of the run */
    Steadiness(RunRequest request, LiveStats liveStats, LongFunction<MachineLoad> machineSince) {
        this.limits = SteadyLimits.of(request.drill(), request.plan().prediction());
        this.wait = request.calmWait();
        this.liveStats = liveStats;
        this.comparesVariants = request.drill().workload() instanceof ComparedWorkload;
        this.machineSince = machineSince;
        this.window = new SteadyWindow(limits, Long.MAX_VALUE);
        liveStats.onEnded(call -> window.ended(request.drill().workload().asReadOrWrite(call)));
    }

    boolean comparesVariants() {
        return comparesVariants;
    }

    /** Starts to watch; forgets the earlier calls. */
    void begin() {
        firstNanos = Math.min(firstNanos, liveStats.nowNanos());
        window = new SteadyWindow(limits, liveStats.nowNanos());
        term = agreedTerm();
    }

    /** Ends the watch, and describes why it was not steady; empty if it was. */
    Optional<String> end() {
        boolean elected =
                term.isPresent() && agreedTerm().filter(now -> now > term.get()).isPresent();
        problem = window.problem(liveStats.nowNanos())
                .or(() -> elected ? Optional.of("the leader changed") : Optional.empty());
        window = new SteadyWindow(limits, Long.MAX_VALUE);
        return problem;
    }

    /**
     * Returns how long to watch again before the first fault; empty if the run may go on.
     *
     * @param rounds how often it was watched again so far
     * @throws UserException if the run must stop
     */
    Optional<Duration> nextRound(int rounds) {
        if (wait == null || problem.isEmpty()) {
            return Optional.empty();
        }
        if (rounds < wait.rounds()) {
            return Optional.of(wait.round());
        }
        MachineLoad machine = machineSince.apply(firstNanos);
        long seconds = Duration.ofNanos(liveStats.nowNanos() - firstNanos).toSeconds();
        refusal = UserException.undecided(
                machine.overloaded()
                        ? EngineError.MACHINE_NOT_STEADY.with(seconds, problem.get(), machine.describe())
                        : EngineError.CLUSTER_NOT_STEADY.with(seconds, problem.get(), machine.describe()),
                "start again later");
        throw refusal;
    }

    /**
     * Stops a run that needs a steady cluster if a probe fails.
     *
     * @throws UserException if the run must stop
     */
    void requireAnswers(ProbeWorkloads probes) {
        Optional<String> failure = probes.unsteady();
        if (wait != null && failure.isPresent()) {
            refusal = UserException.undecided(
                    EngineError.PROBE_NOT_STEADY.with(failure.get()), "correct the probe, or start again later");
            throw refusal;
        }
    }

    /** Describes this machine's load since a time of the run; empty unless it can explain failed calls. */
    Optional<String> busyMachine(long sinceNanos) {
        return Optional.of(machineSince.apply(sinceNanos))
                .filter(MachineLoad::overloaded)
                .map(MachineLoad::describe);
    }

    /** Returns the error with which {@link #nextRound} stopped the run; empty if it did not. */
    Optional<UserException> refusal() {
        return Optional.ofNullable(refusal);
    }

    private Optional<Long> agreedTerm() {
        return liveStats.view().leadership() instanceof LeadershipView.AgreedLeader agreed
                ? Optional.of(agreed.term())
                : Optional.empty();
    }
}
