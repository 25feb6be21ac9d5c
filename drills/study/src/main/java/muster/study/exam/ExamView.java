package muster.study.exam;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import muster.engine.history.TypedCommand;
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
 * @param run the name of the run with the evidence
 * @param report the path of that run's report, relative to the page
 */
public record ExamView(
        String headline, List<Fact> facts, PageTable tasks, List<PageTable> commands, String run, String report) {

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * Creates the contents from a result.
     *
     * @param exam a result with at least one grade
     */
    public static ExamView of(ExamRecord exam) {
        Duration taken = Objects.requireNonNullElse(exam.taken(), Duration.ZERO);
        String run = exam.marks().getFirst().run();

        return new ExamView(
                "%d of %d tasks passed".formatted(exam.passed(), exam.marks().size()),
                List.of(new Fact("Ended", MINUTE.format(exam.ended()) + " UTC"), new Fact("Time taken", clock(taken))),
                tasks(exam.marks()),
                commands(
                        Objects.requireNonNullElse(exam.commands(), List.of()),
                        exam.ended().minus(taken)),
                run,
                "../runs/%s/report.html".formatted(run));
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
                            "verdict " + (grade.passed() ? "holds" : "broken")),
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
