package muster.cli.exam;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.context.TerminalPrompt;
import muster.cli.run.AttendedRun;
import muster.cli.run.LiveRun;
import muster.cli.screen.ExamScreen;
import muster.cli.screen.LiveLine;
import muster.engine.command.ForeignText;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.TypedCommand;
import muster.engine.member.StoreKind;
import muster.engine.plan.ClusterHealth;
import muster.study.exam.CandidateInput;
import muster.study.exam.ExamTask;
import muster.study.exam.ExamView;
import muster.study.exam.Grade;
import muster.study.exam.Grader;
import org.jspecify.annotations.Nullable;

/** Shows the tasks and the time to the candidate of an exam, tells which tasks are met, and waits for the hand-in. */
final class CandidateDialog implements AttendedRun.Activity {

    private final CliContext context;
    private final Function<ExamScreen, String> tasks;
    private final Supplier<List<TypedCommand>> commands;
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private final Duration length;
    private final boolean strict;
    private final ExamScreen screen;
    private volatile @Nullable LiveRun observed;

    /** @param strict true to say nothing about the tasks before the hand-in */
    CandidateDialog(
            CliContext context,
            Function<ExamScreen, String> tasks,
            Supplier<List<TypedCommand>> commands,
            Duration length,
            boolean strict) {
        this.context = context;
        this.tasks = tasks;
        this.commands = commands;
        this.length = length;
        this.strict = strict;
        this.screen = new ExamScreen(context.terminal().errStyle());
    }

    @Override
    public void follow(LiveRun run) {
        observed = run;
    }

    @Override
    public void attend(Instant start, LiveLine line) throws InterruptedException {
        LiveRun run = Objects.requireNonNull(observed);
        Terminal terminal = context.terminal();
        terminal.err().print(tasks.apply(screen));
        TaskWatcher watcher = new TaskWatcher(run, () -> gradeSoFar(run), screen, line::println);
        if (!strict) {
            Thread.ofPlatform().daemon().name("task-watcher").start(watcher::watch);
        }
        String keys = !terminal.answers()
                ? "Ctrl-C hands in."
                : strict ? "Enter hands in." : "? and Enter: what is missing. Enter hands in.";
        if (!terminal.live()) {
            terminal.err().println("%s The time limit is %s.".formatted(keys, ExamView.clock(length)));
        }
        Supplier<String> clock = () -> "  %s left%s. %s"
                .formatted(
                        ExamView.clock(length.minus(Duration.between(start, Instant.now()))),
                        strict ? "" : ", %d of %d met".formatted(watcher.met(), ExamTask.values().length),
                        keys);
        awaitHandIn(run, watcher, line, clock);
        line.set(null);
        line.println("  Handed in after %s.".formatted(ExamView.clock(Duration.between(start, Instant.now()))));
    }

    private void awaitHandIn(LiveRun run, TaskWatcher watcher, LiveLine line, Supplier<String> clock)
            throws InterruptedException {
        Optional<String> warned = Optional.empty();
        while (!run.over()) {
            line.set(clock);
            String typed = new TerminalPrompt(context).ask("");
            if (typed == null || run.over()) {
                break;
            }
            if (typed.isEmpty()) {
                Optional<String> missing = missingMember(run);
                if (missing.isEmpty() || missing.equals(warned)) {
                    return;
                }
                warned = missing;
                line.println(
                        screen.note(
                                missing.get()
                                        + ". If a server is still returning, wait for it: the last task needs all. Enter again hands in anyway."));
            } else if (CandidateInput.isAnswer(typed)) {
                answers.add(ForeignText.line(typed));
                line.println(screen.note("Noted as your answer to task 2."));
                if (!strict) {
                    watcher.grade()
                            .ifPresent(grades -> line.println(screen.soFar(grades.stream()
                                    .filter(grade -> grade.task() == ExamTask.OBSERVE_QUORUM)
                                    .map(Grade::withoutHint)
                                    .toList())));
                }
            } else if (strict) {
                line.println(screen.note("With --strict, the result comes after the hand-in."));
            } else {
                warned = Optional.empty();
                line.set(() -> "  … reading the evidence");
                watcher.grade().ifPresent(grades -> line.println(screen.soFar(grades)));
            }
        }
        // Without a terminal, only a signal or the end of the time hands in.
        new CountDownLatch(1).await();
    }

    /** Returns what the candidate has typed so far. */
    CandidateInput input() {
        return new CandidateInput(commands.get(), List.copyOf(answers));
    }

    private List<Grade> gradeSoFar(LiveRun run) throws IOException, InterruptedException {
        Evidence evidence = run.evidence();
        return Grader.gradeSoFar(evidence, run.logs(Grader.logsNeeded(evidence)), input());
    }

    private static Optional<String> missingMember(LiveRun run) {
        return run.views().entrySet().stream()
                .flatMap(store -> ClusterHealth.problem(store.getValue(), StoreKind.of(store.getKey())).stream())
                .findFirst()
                .map("Not handed in yet: %s"::formatted);
    }
}
