package muster.cli.screen;

import java.util.Optional;
import muster.checker.verdict.VerdictKind;
import muster.engine.member.Prediction;
import muster.engine.report.Findings;

/** The drills of the tour, in order. Each has a lesson, which it teaches only if the run shows it. */
public enum TourLesson {
    LEADER(
            "etcd-leader-kill",
            "The members of etcd elect a new leader themselves. Until then, no write is acknowledged."),
    MAJORITY(
            "etcd-quorum-loss",
            "Without a majority, etcd refuses writes: it gives up availability, so that no acknowledged write is lost."),
    SPLIT_BRAIN(
            "postgres-split-brain",
            "PostgreSQL has no elections. Two primaries both accept writes, and an operator must reconcile them.");

    private final String drill;
    private final String lesson;

    TourLesson(String drill, String lesson) {
        this.drill = drill;
        this.lesson = lesson;
    }

    /** Returns the name of the drill. */
    public String drill() {
        return drill;
    }

    /** Returns the lesson, or why this run does not show it and how to repeat the run. */
    public String learnedFrom(Findings findings) {
        return findings.verdicts().stream()
                .filter(check -> check.verdict() != VerdictKind.HOLDS)
                .findFirst()
                .map(check -> "%s is %s. %s".formatted(check.check(), check.verdict(), check.why()))
                .or(() -> unseen(findings))
                .map(why -> "Nothing certain: %s To repeat it: muster run %s".formatted(why, drill))
                .orElse(lesson);
    }

    /** All checks can hold although the failure that the lesson describes did not occur. */
    private Optional<String> unseen(Findings findings) {
        boolean stopped =
                findings.gaps().stream().limit(1).anyMatch(gap -> gap.leastNanos() > Prediction.NO_GAP_LIMIT.toNanos());
        return switch (this) {
            case LEADER, MAJORITY -> stopped ? Optional.empty() : Optional.of("writes did not stop.");
            case SPLIT_BRAIN ->
                findings.writeCounts().diverged() > 0
                        ? Optional.empty()
                        : Optional.of("no write existed on only one of the two servers.");
        };
    }
}
