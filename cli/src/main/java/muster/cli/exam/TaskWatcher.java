package muster.cli.exam;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import muster.cli.run.LiveRun;
import muster.cli.screen.ExamScreen;
import muster.engine.error.CodedException;
import muster.engine.member.StatusSample;
import muster.study.exam.Grade;

/**
 * Grades an exam while it goes on, and announces each task that is met. Grading reads all evidence, so it only happens for some seconds
 * after a member has changed its role, and on request. Thread-safe.
 */
final class TaskWatcher {

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration BETWEEN_GRADINGS = Duration.ofSeconds(1);

    /** A task is met once its state has lasted some seconds, with writes in it. */
    private static final Duration AFTER_CHANGE = Duration.ofSeconds(8);

    /** Grades the evidence so far. */
    interface Grading {
        List<Grade> grade() throws IOException, InterruptedException;
    }

    private final LiveRun run;
    private final Grading grading;
    private final ExamScreen screen;
    private final Consumer<String> print;
    private volatile List<Grade> grades = List.of();
    private boolean failing;

    TaskWatcher(LiveRun run, Grading grading, ExamScreen screen, Consumer<String> print) {
        this.run = run;
        this.grading = grading;
        this.screen = screen;
        this.print = print;
    }

    /** Watches until the run is over. The roles have a thread of their own, so that a member cannot leave and return during a grading. */
    void watch() {
        AtomicLong gradeUntil = new AtomicLong(System.nanoTime());
        long graded = gradeUntil.get();
        Thread.ofVirtual().name("role-watcher").start(() -> watchRoles(gradeUntil));
        try {
            while (!run.over()) {
                Thread.sleep(POLL);
                if (graded - gradeUntil.get() < 0) {
                    graded = System.nanoTime();
                    announce();
                    // At most half of a core, also with the evidence of an hour.
                    Thread.sleep(BETWEEN_GRADINGS.plusNanos(System.nanoTime() - graded));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchRoles(AtomicLong gradeUntil) {
        List<String> seen = roles();
        while (!run.over()) {
            LockSupport.parkNanos(POLL.toNanos());
            List<String> roles = roles();
            if (!roles.equals(seen)) {
                seen = roles;
                gradeUntil.set(System.nanoTime() + AFTER_CHANGE.toNanos());
            }
        }
    }

    /** Returns the number of tasks that were met at the last grading. */
    long met() {
        return grades.stream().filter(Grade::passed).count();
    }

    /** Grades the evidence so far, and announces what has changed. */
    synchronized void announce() throws InterruptedException {
        List<Grade> before = grades;
        for (Grade grade : grade().orElse(List.of())) {
            boolean was = before.stream().anyMatch(old -> old.task() == grade.task() && old.passed());
            if (grade.passed() != was && !run.over()) {
                print.accept(screen.change(grade));
            }
        }
    }

    /** Grades the evidence so far. Returns empty if it cannot be read, and says so once. */
    synchronized Optional<List<Grade>> grade() throws InterruptedException {
        try {
            grades = grading.grade();
            failing = false;
            return Optional.of(grades);
        } catch (IOException | CodedException e) {
            if (!failing && !run.over()) {
                print.accept(screen.note("The tasks cannot be checked at the moment: " + e.getMessage()));
            }
            failing = true;
            return Optional.empty();
        }
    }

    private List<String> roles() {
        return run.views().values().stream()
                .flatMap(view -> view.statusSamples().stream())
                .map(sample -> sample.response() instanceof StatusSample.MemberState state
                        ? "%s %s %d".formatted(state.role(), state.leader(), state.term())
                        : sample.response().getClass().getSimpleName())
                .toList();
    }
}
