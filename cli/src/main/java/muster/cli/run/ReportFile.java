package muster.cli.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.history.Codec;
import muster.engine.history.RunFolder;
import muster.engine.report.Findings;

/** Reads a run's {@code report.json}. */
public final class ReportFile {

    private ReportFile() {}

    /**
     * Returns the findings of a run.
     *
     * @throws UserException if the file has a different format; the message has the command that writes it again
     */
    public static Findings read(RunFolder run) {
        try {
            return Codec.read(Findings.class, Files.readString(run.report("json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    CliError.REPORT_UNREADABLE.with(run.report("json"), e.getMessage()),
                    Suggestion.of("muster report %s", run.path()),
                    e);
        }
    }
}
