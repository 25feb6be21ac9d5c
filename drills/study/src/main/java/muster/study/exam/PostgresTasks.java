package muster.study.exam;

import java.util.List;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Quantities;
import muster.engine.check.WriteAccounting;
import muster.engine.evidence.Evidence;
import muster.engine.member.LeadershipView;

/**
 * Evaluates the split brain, and the recovery of a cluster.
 *
 * @param evidence the evidence of the PostgreSQL cluster
 */
record PostgresTasks(Evidence evidence) {

    TaskFinding split() {
        List<PrimaryInterval> primaries = PrimaryInterval.of(evidence);
        TaskFinding best = TaskFinding.failed("At no time were two servers primary.");
        for (PrimaryInterval one : primaries) {
            for (PrimaryInterval other : primaries) {
                long from = Math.max(one.fromNanos(), other.fromNanos());
                long to = Math.min(one.toNanos(), other.toNanos());
                if (one.server().compareTo(other.server()) < 0 && from < to) {
                    TaskFinding found = split(one, other, new Interval(from, to));
                    if (found.passed()) {
                        return found;
                    }
                    best = found;
                }
            }
        }
        return best;
    }

    private TaskFinding split(PrimaryInterval one, PrimaryInterval other, Interval both) {
        long first = writes(both, one);
        long second = writes(both, other);
        String text = "%s (timeline %d) and %s (timeline %d) were both primary for %s. They acknowledged %s and %s."
                .formatted(
                        one.server(),
                        one.timeline(),
                        other.server(),
                        other.timeline(),
                        Quantities.length(both.widthNanos()),
                        Quantities.count(first, "write"),
                        Quantities.count(second, "write"));
        return new TaskFinding(first > 0 && second > 0, text);
    }

    TaskFinding recoverySoFar(Evidence etcd) {
        if (!split().passed()) {
            return TaskFinding.failed("There was no split brain to recover from.");
        }
        return missing(etcd)
                .map(what -> TaskFinding.failed("A moment ago " + what))
                .orElseGet(() -> TaskFinding.passed(
                        "All servers are back. Whether a write is lost is checked after the hand-in."));
    }

    TaskFinding recovery(Evidence etcd) {
        if (!split().passed()) {
            return TaskFinding.failed("There was no split brain to recover from.");
        }
        Optional<String> missing = missing(etcd).map("At the end %s"::formatted);
        if (missing.isPresent()) {
            return new TaskFinding(false, missing.get());
        }
        WriteAccounting accounting = WriteAccounting.of(evidence);
        WriteAccounting others = WriteAccounting.of(etcd);
        if (!accounting.readBack() || !others.readBack()) {
            return TaskFinding.failed("The writes could not be read back, so it is unknown whether some are lost.");
        }
        long acknowledged = (long) accounting.found().size()
                + accounting.missing().size()
                + others.found().size()
                + others.missing().size();
        int lost = accounting.lost().size() + others.lost().size();
        String salvaged = accounting.diverged().isEmpty()
                ? ""
                : "; %s of them only in the copy of the losing server's data"
                        .formatted(Quantities.grouped(accounting.diverged().size()));
        return lost == 0
                ? TaskFinding.passed("All servers are back. None of %s is lost%s."
                        .formatted(Quantities.count(acknowledged, "acknowledged write"), salvaged))
                : TaskFinding.failed(
                        "All servers are back, but %s of %s %s nowhere. Copy the losing server's rows before its data is replaced."
                                .formatted(
                                        Quantities.grouped(lost),
                                        Quantities.count(acknowledged, "acknowledged write"),
                                        lost == 1 ? "is" : "are"));
    }

    private Optional<String> missing(Evidence etcd) {
        return missing(evidence, "PostgreSQL").or(() -> missing(etcd, "etcd"));
    }

    /** Returns what a cluster lacks at the end; empty if every member follows one leader. */
    private static Optional<String> missing(Evidence evidence, String store) {
        LeadershipView view = LastStatus.atEnd(evidence);
        int members = evidence.facts().members().size();
        return switch (view.leadership()) {
            case LeadershipView.AgreedLeader agreed ->
                agreed.supporters() == members
                        ? Optional.empty()
                        : Optional.of("only %d of %d servers of %s followed %s."
                                .formatted(agreed.supporters(), members, store, agreed.leader()));
            case LeadershipView.ConflictingLeaders _ ->
                Optional.of("%s still had more than one leader.".formatted(store));
            case LeadershipView.NoLeader none -> Optional.of("%s had no leader: %s.".formatted(store, none.why()));
        };
    }

    private long writes(Interval period, PrimaryInterval primary) {
        return evidence.calls().writesWithin(period).stream()
                .map(Operation::outcome)
                .filter(outcome -> primary.produced(position(outcome)))
                .count();
    }

    private static Optional<LogPosition> position(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Acked acked -> Optional.of(acked.stamp());
            case Outcome.AckedLocally acked -> Optional.of(acked.stamp());
            case Outcome.Refused _, Outcome.Unknown _ -> Optional.empty();
        };
    }
}
