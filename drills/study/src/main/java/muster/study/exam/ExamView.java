package muster.study.exam;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.evidence.TypedCommand;
import muster.engine.report.Report;
import muster.pages.Pages;
import muster.pages.view.Column;
import muster.pages.view.Fact;
import muster.pages.view.PageTable;

/**
 * The contents of an exam's result page, in reading order.
 *
 * @param headline the number of passed tasks
 * @param facts when the exam took place and how long it took
 * @param tasks the grades
 * @param commands what the candidate typed; a list without elements or with one table
 * @param hints how to meet each task that was not passed
 * @param next the command to go on with
 * @param roles the lines of the role chart
 * @param picture the roles as a picture, in HTML
 * @param run the name of the run with the evidence
 * @param report the path of that run's report, relative to the page
 */
public record ExamView(
        String headline,
        List<Fact> facts,
        PageTable tasks,
        List<PageTable> commands,
        List<Hint> hints,
        String next,
        List<String> roles,
        String picture,
        String run,
        String report) {

    /**
     * How to meet a task.
     *
     * @param lines the commands to type
     */
    public record Hint(String label, String text, List<String> lines) {

        /** Splits the hint of a grade. */
        public static Hint of(ExamTask task, String hint) {
            return new Hint(
                    task.asks(),
                    hint.lines().findFirst().orElse(""),
                    hint.lines().skip(1).toList());
        }
    }

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * Creates the contents from a result.
     *
     * @param exam a result with at least one grade
     * @param report the report of its run
     */
    public static ExamView of(ExamRecord exam, Report report) {
        Duration taken = Objects.requireNonNullElse(exam.taken(), Duration.ZERO);
        String run = exam.marks().getFirst().run();

        return new ExamView(
                "%d of %d tasks passed".formatted(exam.passed(), exam.marks().size()),
                List.of(new Fact("Ended", MINUTE.format(exam.ended()) + " UTC"), new Fact("Time taken", clock(taken))),
                tasks(exam.marks()),
                commands(
                        Objects.requireNonNullElse(exam.commands(), List.of()),
                        exam.ended().minus(taken)),
                exam.marks().stream()
                        .flatMap(grade -> Stream.ofNullable(grade.hint()).map(hint -> Hint.of(grade.task(), hint)))
                        .toList(),
                next(exam),
                RoleChart.of(report),
                Pages.roles(report),
                run,
                "../runs/%s/report.html".formatted(run));
    }

    /** Returns the command to go on with: the next part of the exit test, or the reference solution. */
    public static String next(ExamRecord exam) {
        return exam.exit() == 0 ? "muster exam articulate" : "muster exam --unattended";
    }

    /** Formats a duration as minutes and seconds: {@code 7:05}. */
    public static String clock(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        return "%d:%02d".formatted(seconds / 60, seconds % 60);
    }

    private static PageTable tasks(List<Grade> grades) {
        PageTable.Builder table = new PageTable.Builder(
                "", Column.text("Task"), Column.text("Result"), Column.text("What the evidence shows"));
        for (Grade grade : grades) {
            table.row(
                    table.cell(0, grade.task().asks(), "", ""),
                    table.cell(
                            1,
                            grade.passed() ? "passed" : "not passed",
                            "",
                            "verdict " + (grade.passed() ? VerdictKind.HOLDS : VerdictKind.BROKEN)),
                    table.cell(2, grade.why(), "", ""));
        }
        return table.build();
    }

    private static List<PageTable> commands(List<TypedCommand> commands, Instant began) {
        if (commands.isEmpty()) {
            return List.of();
        }
        PageTable.Builder table =
                new PageTable.Builder("", Column.figures("Minute"), Column.text("On"), Column.text("Command"));
        for (TypedCommand command : commands) {
            table.row(clock(Duration.between(began, command.at())), command.member(), command.text());
        }
        return List.of(table.build());
    }
}
