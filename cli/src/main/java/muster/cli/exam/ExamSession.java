package muster.cli.exam;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.context.TerminalPrompt;
import muster.cli.run.AttendedRun;
import muster.cli.screen.ExamScreen;
import muster.cli.screen.LiveLine;
import muster.engine.check.IncompleteRun;
import muster.engine.drill.Observation;
import muster.engine.history.TypedCommand;
import muster.lab.LabSite;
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
    private final boolean unattended;

    /** @param unattended true if the reference solution performs the tasks */
    public ExamSession(CliContext context, ExamCluster cluster, Duration length, boolean unattended) {
        this.context = context;
        this.cluster = cluster;
        this.length = length;
        this.unattended = unattended;
    }

    /** Holds the exam. */
    public ExamRecord hold() throws InterruptedException {
        // The evidence begins before the clock does, and so must the commands that explain it.
        Instant opened = Instant.now();
        AttendedRun.Result observed = cluster.observe(
                Observation.EXAM.drill(length, LabSite.POSTGRES, List.of(LabSite.ETCD)),
                unattended ? this::solve : this::attendCandidate);
        Optional<String> incomplete = IncompleteRun.why(observed.evidence());
        incomplete.ifPresent(
                why -> context.terminal().err().println("The evidence is not complete: %s.".formatted(why)));
        List<Grade> grades = Grader.grade(observed.evidence(), observed.logs());
        Instant ended = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        boolean passed = grades.stream().allMatch(Grade::passed);
        return new ExamRecord(
                ExamRecord.SCHEMA,
                ended,
                incomplete.isPresent() ? observed.findings().exit() : passed ? 0 : FAILED,
                grades,
                Duration.ofSeconds(Duration.between(observed.start(), ended).toSeconds()),
                cluster.typedSince(opened));
    }

    private void solve(Instant start, LiveLine line) throws InterruptedException {
        cluster.solve(command -> line.println(describe(start, command)));
    }

    private void attendCandidate(Instant start, LiveLine line) throws InterruptedException {
        Terminal terminal = context.terminal();
        terminal.err().print(cluster.tasks(new ExamScreen(terminal.errStyle())));
        String end = terminal.answers() ? "Enter hands in." : "Ctrl-C hands in.";
        if (!terminal.live()) {
            terminal.err().println("%s The time limit is %s.".formatted(end, ExamView.clock(length)));
        }
        line.set(() ->
                "  %s left. %s".formatted(ExamView.clock(length.minus(Duration.between(start, Instant.now()))), end));
        if (new TerminalPrompt(context).ask("") == null) {
            // Without a terminal, only a signal or the end of the time hands in.
            new CountDownLatch(1).await();
        }
    }

    private static String describe(Instant start, TypedCommand command) {
        return "  %5s  %s: %s"
                .formatted(ExamView.clock(Duration.between(start, command.at())), command.member(), command.text());
    }
}
