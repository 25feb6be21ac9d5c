package muster.pages.runbook;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.drill.RunbookStep;
import org.jspecify.annotations.Nullable;

/**
 * What was recorded for a drill's page on one kind of site.
 *
 * @param site the kind of site on which the commands ran; null for the lab
 * @param date the day of the run, as {@code 2026-12-20}; empty if nothing was recorded
 * @param servers the versions of the servers
 * @param sentence what the fault cost
 * @param figures the measured figures
 * @param outputs the outputs of the commands that only read
 */
public record RunbookRecording(
        @Nullable SiteKind site,
        String date,
        String servers,
        String sentence,
        List<Figure> figures,
        List<Output> outputs) {

    /** No recording. */
    public static final RunbookRecording NONE = new RunbookRecording(null, "", "", "", List.of(), List.of());

    private static final int VALID_MONTHS = 3;

    /** A measured figure with its name. */
    public record Figure(String name, String text) {}

    /**
     * The output of one command.
     *
     * @param part the part of the runbook: {@code first}, {@code mitigate} or {@code verify}
     * @param command the command for the kind of site
     * @param when a sentence that says when it ran
     * @param text the output
     */
    public record Output(String part, String command, String when, String text) {}

    public RunbookRecording {
        figures = List.copyOf(figures);
        outputs = List.copyOf(outputs);
    }

    /** Returns the output of a step's command in one part of the runbook. */
    Optional<Output> output(String part, RunbookStep step) {
        // The same command may stand in the preparation of the shell, which comes first and runs on another server.
        return outputs(part, kind().command(step).strip()).reduce((_, last) -> last);
    }

    /** Returns the output of a command that prepares the shell. */
    Optional<Output> setup(String command) {
        return outputs("first", command).findFirst();
    }

    private Stream<Output> outputs(String part, String command) {
        return outputs.stream()
                .filter(output -> output.part().equals(part) && output.command().equals(command));
    }

    /** Returns a copy with the figures of a recording from the lab; the same if that is none. */
    public RunbookRecording withFiguresOf(RunbookRecording lab) {
        return lab.exists()
                ? new RunbookRecording(
                        site,
                        date,
                        servers,
                        "In the lab (%s, %s): %s".formatted(lab.servers(), lab.date(), lab.sentence()),
                        lab.figures(),
                        outputs)
                : this;
    }

    /** Returns the kind of site on which the commands ran. */
    public SiteKind kind() {
        return Objects.requireNonNullElse(site, SiteKind.lab);
    }

    /** Returns whether anything was recorded. */
    public boolean exists() {
        return !date.isEmpty();
    }

    /** Returns the day from which the recording is too old to trust: a quarter of a year after the run. */
    public LocalDate expires() {
        return LocalDate.parse(date).plusMonths(VALID_MONTHS);
    }
}
