package muster.cli.exam;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.run.AttendedRun;
import muster.cli.screen.LiveLine;
import muster.engine.check.IncompleteRun;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.TypedCommand;
import muster.engine.report.Report;
import muster.lab.LabSite;
import muster.study.exam.CandidateInput;
import muster.study.exam.ExamRecord;
import muster.study.exam.ExamView;
import muster.study.exam.Grade;
import muster.study.exam.Grader;

/** One exam: it observes both clusters until the candidate hands in or the time is over, and grades the evidence. */
public final class ExamSession {

    private static final int FAILED = 1;

    private final CliContext context;
    private final ExamCluster cluster;
    private final Duration length;
    private final Mode mode;

    /** Who performs the tasks, and with which help. */
    public enum Mode {
        /** The candidate, who learns at once that a task is met. */
        GUIDED,
        /** The candidate, who learns nothing before the hand-in. */
        STRICT,
        /** The reference solution. */
        UNATTENDED
    }

    /** The result of an exam, and the report of its run. */
    public record Graded(ExamRecord exam, Report report) {}

    public ExamSession(CliContext context, ExamCluster cluster, Duration length, Mode mode) {
        this.context = context;
        this.cluster = cluster;
        this.length = length;
        this.mode = mode;
    }

    /** Holds the exam. */
    public Graded hold() throws InterruptedException {
        // The evidence begins before the clock does, and so must the commands that explain it.
        Instant opened = Instant.now();
        Drill drill = Observation.EXAM.drill(length, LabSite.POSTGRES, List.of(LabSite.ETCD));
        CandidateDialog dialog = new CandidateDialog(
                context, cluster::tasks, () -> cluster.typedSince(opened), length, mode == Mode.STRICT);
        AttendedRun.Result observed = cluster.observe(drill, mode == Mode.UNATTENDED ? this::solve : dialog);
        CandidateInput input = mode == Mode.UNATTENDED ? CandidateInput.NOBODY : dialog.input();
        Optional<String> incomplete = IncompleteRun.why(observed.evidence());
        incomplete.ifPresent(
                why -> context.terminal().err().println("The evidence is not complete: %s.".formatted(why)));
        List<Grade> grades = Grader.grade(observed.evidence(), observed.logs(), input);
        // The time that grading takes is not the candidate's.
        Evidence evidence = observed.evidence();
        Instant ended = evidence.wallTime(
                Math.min(evidence.stepsEndNanos(), observed.findings().endNanos()));
        boolean passed = grades.stream().allMatch(Grade::passed);
        ExamRecord exam = new ExamRecord(
                ExamRecord.SCHEMA,
                ended.truncatedTo(ChronoUnit.SECONDS),
                incomplete.isPresent() ? observed.findings().exit() : passed ? 0 : FAILED,
                grades,
                Duration.ofSeconds(
                        Math.max(0, Duration.between(observed.start(), ended).toSeconds())),
                cluster.typedSince(opened),
                input.answers());
        return new Graded(exam, new Report(drill, evidence, observed.findings()));
    }

    private void solve(Instant start, LiveLine line) throws InterruptedException {
        cluster.solve(command -> line.println(describe(start, command)));
    }

    private static String describe(Instant start, TypedCommand command) {
        return "  %5s  %s: %s"
                .formatted(ExamView.clock(Duration.between(start, command.at())), command.member(), command.text());
    }
}
