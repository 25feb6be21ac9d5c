package muster.pages.runbook;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.json.FormatVersion;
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
@FormatVersion(1)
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

    /** The addresses, paths and names of the lab and of the servers on which the shipped recordings were made. */
    private static final Pattern TEST_SERVER =
            Pattern.compile("198\\.18\\.|\\$LAB|\\b(?:[mnp]|db)[1-5]\\b|(?i:muster)");

    private static final Pattern FAILURE = Pattern.compile("STOP: |Error: |error: |unhealthy|\\(0 rows\\)");

    private static final Pattern GUARD = Pattern.compile("\\A\\( set -e\n(?:only_on .*\n)+|\n\\)\\z");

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

    /**
     * Returns the output that this very command gave, if it helps the reader of a page for this kind of site: it is not empty, names no test
     * server, and is no error in a step that verifies the recovery.
     */
    Optional<Output> sample(PageBlocks.Part part, String command, SiteKind reader) {
        return outputs.stream()
                .filter(output -> output.part().equals(part.name()))
                .filter(output -> essence(output.command()).equals(essence(command)))
                .reduce((_, last) -> last)
                .filter(output -> !output.text().isBlank())
                .filter(output -> reader == SiteKind.lab
                        || !TEST_SERVER.matcher(output.text()).find())
                .filter(output -> part != PageBlocks.Part.verify
                        || !FAILURE.matcher(output.text()).find());
    }

    /** Returns a command without its guard, its double quotes and the user as whom psql runs. Earlier lab pages named the first server. */
    private static String essence(String block) {
        return GUARD.matcher(block)
                .replaceAll("")
                .replace("runuser -u postgres -- psql ", "psql ")
                .replaceAll("'(\\[-]-\\w+=[mp]1 )'", "$1")
                .replaceAll("\\b[mp]1\\b", "\\$HERE")
                .replace("//198.18.1.1:", "//$(this_server):")
                .replace("\"", "");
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
