package muster.cli.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import muster.cli.context.CliContext;
import muster.engine.check.Quantities;
import muster.engine.error.CodedException;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.pages.ReportFile;

/** Brings the reports that earlier releases stored up to today's analysis, so that every page quotes the same figures. */
public final class EarlierReports {
    private EarlierReports() {}

    /** Writes each outdated report again from its evidence. A run whose evidence is gone or damaged keeps its report, with a notice. */
    public static void rebuild(CliContext context) {
        List<RunFolder> outdated =
                context.state().all().stream().filter(EarlierReports::outdated).toList();
        if (!outdated.isEmpty()) {
            context.notice(
                    "Rebuilding %s of an earlier release.".formatted(Quantities.count(outdated.size(), "report")));
        }
        for (RunFolder run : outdated) {
            try {
                RunFiles.write(RunFiles.report(context, run, run.evidence()), run);
            } catch (IOException | UncheckedIOException | CodedException | IllegalArgumentException e) {
                context.notice("%s keeps its earlier report: %s"
                        .formatted(context.state().runs().relativize(run.path()), e.getMessage()));
            }
        }
    }

    private static boolean outdated(RunFolder run) {
        try {
            return Files.exists(run.history()) && ReportFile.read(run).outdated();
        } catch (UncheckedIOException | UserException _) {
            // The command that needs this report says what is wrong with it.
            return false;
        }
    }
}
