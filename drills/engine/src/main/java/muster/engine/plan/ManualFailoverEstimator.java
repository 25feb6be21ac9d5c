package muster.engine.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import muster.engine.drill.Action;
import muster.engine.drill.Step;
import muster.engine.fault.ChangedSettings;
import muster.engine.fault.DiskFull;
import muster.engine.fault.Fault;
import muster.engine.fault.ProcessStop;
import muster.engine.fault.RequestedSwitchover;
import muster.engine.fault.SecondPrimaryFault;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.Prediction;

/**
 * Estimates the impact of a drill on a store without automatic failover, such as PostgreSQL's streaming replication. Without its primary,
 * such a cluster accepts no writes until a standby is promoted, and the drill itself starts the promotion. The estimate follows from the
 * drill's timeline and from measurements.
 */
final class ManualFailoverEstimator {

    /**
     * Measured on two busy CPUs: 0.3 s to 0.8 s from the start of the promotion to the first acknowledged write. Before that, it took up to
     * 1.6 s to verify the fault. The sum is doubled.
     */
    private static final Duration PROMOTION = Duration.ofSeconds(4);

    /**
     * The time from the recovery to the first acknowledged write, including a restart and its crash recovery. 1.5 s was measured; more than
     * doubled.
     */
    private static final Duration RESTART = Duration.ofSeconds(4);

    /** The time between the stop command and the end of the process, in an orderly shutdown. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(2);

    /**
     * The time from the first write that finds no disk space to the end of the process. 1 s to 2 s were measured on two busy CPUs; doubled.
     */
    private static final Duration FILLING = Duration.ofSeconds(4);

    /**
     * The time that a manager needs from the request to the first acknowledged write. It sees the request at once, or at the latest in its
     * next loop, which Patroni runs every 10 s (loop_wait). Then it promotes a standby. 1.6 s to 2.1 s were measured.
     */
    private static final Duration SWITCHOVER = Duration.ofSeconds(10).plus(PROMOTION);

    private final List<Member> servers;
    private final LeadershipView view;
    private final String primary;

    ManualFailoverEstimator(List<Member> servers, LeadershipView view, String primary) {
        this.servers = servers;
        this.view = view;
        this.primary = primary;
    }

    /**
     * Estimates the impact of faults that are open at the same time.
     *
     * @param faultGroup the faults, outermost first
     * @param more true if the drill has other faults besides these
     */
    Planner.ImpactEstimate predict(List<Step.Inject> faultGroup, boolean more) {
        Optional<Duration> promoted = promotion(faultGroup.getFirst().steps());
        Optional<Step.Inject> taking = faultGroup.stream()
                .filter(inject -> inject.fault().stopsWrites() && hits(inject))
                .findFirst();
        String whole = "%d servers, no automatic failover; this ".formatted(servers.size());
        String turn = more ? ", one after the other" : "";
        if (faultGroup.stream().anyMatch(inject -> inject.fault() instanceof RequestedSwitchover && hits(inject))) {
            return new Planner.ImpactEstimate(
                    "%d servers, their manager promotes a standby; this requests a switchover from %s%s"
                            .formatted(servers.size(), primary, turn),
                    false,
                    new Prediction.Handover(SWITCHOVER));
        }
        Optional<Duration> restore = Step.flatten(faultGroup.getFirst().steps())
                .filter(step -> step instanceof Step.Perform action && action.action() instanceof Action.Restore)
                .map(Step::atMost)
                .findFirst();
        if (restore.isPresent()) {
            Duration waited = taking.stream()
                    .flatMap(inject -> inject.steps().stream().takeWhile(Step.Steady.class::isInstance))
                    .map(Step::length)
                    .reduce(Duration.ZERO, Duration::plus);
            return new Planner.ImpactEstimate(
                    "%srestores %s from a backup: writes WILL stop, and the latest WILL be lost"
                            .formatted(whole, primary),
                    true,
                    new Prediction.UntilRecovery(waited, waited.plus(restore.get())));
        }
        if (taking.isPresent()) {
            return withoutPrimary(taking.get(), whole, turn);
        }
        if (promoted.isEmpty() && waits(faultGroup)) {
            Duration held = inner(faultGroup).length();
            return new Planner.ImpactEstimate(
                    whole + "affects the synchronous standby: writes WILL wait until it is back" + turn,
                    true,
                    new Prediction.UntilRecovery(held, held.plus(RESTART)));
        }
        if (promoted.isPresent()
                || faultGroup.stream().anyMatch(inject -> inject.fault() instanceof SecondPrimaryFault)) {
            return new Planner.ImpactEstimate(
                    "%spromotes a second primary beside %s: both WILL accept writes, and those of one side will be discarded%s"
                            .formatted(whole, primary, turn),
                    true,
                    new Prediction.SecondPrimary(PROMOTION));
        }
        Duration slower = faultGroup.stream()
                .map(inject -> inject.fault().addedLatency())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return new Planner.ImpactEstimate(
                "%sdoes not affect the primary %s%s".formatted(whole, primary, turn),
                false,
                new Prediction.NoGap(Prediction.NO_GAP_LIMIT.plus(slower)));
    }

    private Planner.ImpactEstimate withoutPrimary(Step.Inject taking, String whole, String turn) {
        Optional<Duration> promoted = promotion(taking.steps());
        String takes = "%saffects the primary %s: writes WILL stop".formatted(whole, primary);
        Duration dying = shutdownTime(taking.fault());
        if (promoted.isEmpty()) {
            return new Planner.ImpactEstimate(
                    "%s until it is back%s".formatted(takes, turn),
                    true,
                    new Prediction.UntilRecovery(
                            taking.length(), taking.length().plus(RESTART).plus(dying)));
        }
        Duration ordered = promoted.get();
        return new Planner.ImpactEstimate(
                "%s until a standby is promoted, which this drill does %.1f s later%s"
                        .formatted(takes, ordered.toMillis() / 1000.0, turn),
                true,
                new Prediction.Promotion(ordered, ordered.plus(PROMOTION).plus(dying)));
    }

    /** Returns how long a server refuses writes before the fault is verified. */
    private static Duration shutdownTime(Fault fault) {
        if (fault instanceof ProcessStop) {
            return SHUTDOWN;
        }
        return fault instanceof DiskFull ? FILLING : Duration.ZERO;
    }

    private boolean hits(Step.Inject inject) {
        return new TargetResolver(servers)
                .resolve(inject.target(), view).stream()
                        .anyMatch(member -> member.name().equals(primary));
    }

    /** True if commits wait for a synchronous standby while every standby is down. */
    private boolean waits(List<Step.Inject> faultGroup) {
        boolean asked = faultGroup.stream()
                .anyMatch(inject -> inject.fault() instanceof ChangedSettings settings
                        && !settings.synchronousStandbys().isEmpty()
                        && hits(inject));
        List<Member> away = new ArrayList<>();
        faultGroup.stream()
                .filter(inject -> inject.fault().takesVoter())
                .forEach(inject -> away.addAll(new TargetResolver(servers).resolve(inject.target(), view)));
        return asked && away.stream().distinct().count() >= servers.size() - 1L;
    }

    /** Returns the innermost fault that takes a server down. */
    private static Step.Inject inner(List<Step.Inject> faultGroup) {
        return faultGroup.stream()
                .filter(inject -> inject.fault().takesVoter())
                .reduce((outer, inner) -> inner)
                .orElse(faultGroup.getFirst());
    }

    /** Returns the time from the start of a timeline to its first promotion; empty if it has none. */
    private static Optional<Duration> promotion(List<Step> steps) {
        Duration elapsed = Duration.ZERO;
        for (Step step : steps) {
            Duration begun = elapsed;
            Optional<Duration> found = switch (step) {
                case Step.Perform action when action.action() instanceof Action.Promote -> Optional.of(Duration.ZERO);
                case Step.Perform action -> Optional.empty();
                case Step.Inject inject -> promotion(inject.steps());
                case Step.Steady _, Step.Provoke _ -> Optional.empty();
                case Step.AwaitRedundancy _ -> Optional.empty();
            };
            if (found.isPresent()) {
                return found.map(begun::plus);
            }
            elapsed = elapsed.plus(step.length());
        }
        return Optional.empty();
    }
}
