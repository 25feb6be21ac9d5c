package muster.workloads.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.check.SteadyPeriod;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.LeaderClaim;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/**
 * No new leader appears during a steady step without a fault. If the nodes had not agreed on a leader before the step, its first election
 * is needed, and the step counts from there. Undecided if the machine itself stalled just before each needless one.
 */
public record StableLeader() implements WorkloadCheck {

    /** The election that a returning node causes may still be under way at the start of a step. */
    private static final long SETTLING_NANOS = 1_000_000_000;

    /** The shortest election timeout of the Raft paper, less its heartbeat interval. */
    private static final long STALL_NANOS = 75_000_000;

    @Override
    public String id() {
        return "stable-leader";
    }

    @Override
    public String allows() {
        return "no election while healthy";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        List<LeaderClaim> claims = trace.claims();
        if (claims.isEmpty()) {
            return NodeTrace.noLeader();
        }
        List<Interval> healthy = new ArrayList<>();
        Optional<String> leaderless = Optional.empty();
        for (SteadyPeriod step : SteadyPeriod.of(evidence)) {
            long until = Math.min(step.time().toNanos(), trace.knownUntilNanos());
            long since = step.afterMissedWait() ? step.time().fromNanos() : Long.MIN_VALUE;
            long elected = claims.stream()
                    .mapToLong(LeaderClaim::atNanos)
                    .filter(at -> at >= since)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
            long from = Math.max(step.time().fromNanos() + SETTLING_NANOS, elected);
            if (from < until) {
                healthy.add(new Interval(from, until));
            } else if (step.afterMissedWait()) {
                leaderless = Optional.of(step.step());
            }
        }
        if (healthy.isEmpty()) {
            return new Verdict.Undecided("not measured", "No steady step had a leader for long enough.");
        }
        List<LeaderClaim> needless = claims.stream()
                .filter(claim -> healthy.stream()
                        .anyMatch(step -> claim.atNanos() > step.fromNanos() && claim.atNanos() <= step.toNanos()))
                .toList();
        String measured = "%s in %s"
                .formatted(
                        Quantities.count(needless.size(), "election"),
                        Quantities.length(
                                healthy.stream().mapToLong(Interval::widthNanos).sum()));
        if (needless.isEmpty()) {
            return leaderless
                    .<Verdict>map(step -> new Verdict.Undecided(
                            measured,
                            "The nodes agreed on no leader in step %s, so it could not be judged.".formatted(step)))
                    .orElseGet(() ->
                            trace.complete(new Verdict.Holds(measured, "The leader stayed while nothing failed.")));
        }
        return needless.stream().allMatch(claim -> stalledBefore(evidence, claim))
                ? new Verdict.Undecided(
                        measured,
                        "This machine stalled before each of them, which may have delayed the heartbeats. Repeat the run when it is quiet.")
                : new Verdict.Broken(
                        measured,
                        "The nodes elected a new leader although nothing had failed. Send heartbeats several times within the"
                                + " election timeout, and restart that timeout at each.",
                        needless.stream()
                                .limit(10)
                                .map(claim -> claim.describe(evidence))
                                .toList());
    }

    private static boolean stalledBefore(Evidence evidence, LeaderClaim claim) {
        return evidence.events(Event.PausesMeasured.class).stream()
                .flatMap(pauses -> pauses.worst().stream())
                .anyMatch(pause -> pause.nanos() >= STALL_NANOS
                        && pause.atNanos() <= claim.atNanos()
                        && pause.atNanos() + pause.nanos() + SETTLING_NANOS >= claim.atNanos());
    }
}
