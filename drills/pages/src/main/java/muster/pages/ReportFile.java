package muster.pages;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.pages.error.PageError;

/** Reads a run's {@code report.json}. */
public final class ReportFile {

    private ReportFile() {}

    /** Returns every run that has a report, newest first. */
    public static List<JudgedRun> all(StateFolder state) {
        return state.all().stream()
                .filter(run -> Files.exists(run.report("json")))
                .map(run -> named(state, run))
                .toList();
    }

    /** Returns the findings of a run with the name by which commands find it. */
    public static JudgedRun named(StateFolder state, RunFolder run) {
        return new JudgedRun(state.runs().relativize(run.path()).toString(), read(run));
    }

    /**
     * Returns the findings of a run.
     *
     * @throws UserException if the file has a different format; the message has the command that writes it again
     */
    public static Findings read(RunFolder run) {
        try {
            return Json.read(Findings.class, Files.readString(run.report("json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    PageError.REPORT_UNREADABLE.with(run.report("json"), e.getMessage()),
                    Suggestion.of("muster report %s", run.path()),
                    e);
        }
    }
}
