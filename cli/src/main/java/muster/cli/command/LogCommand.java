package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import muster.cli.context.CliError;
import muster.cli.run.EarlierReports;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.study.history.HistoryFiles;
import muster.study.log.LogFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster log}. */
@Command(
        name = "log",
        description = "Write this week's log from your runs.",
        footer = {
            "",
            "The log is a Markdown file. Muster fills in what you broke and what it cost;",
            "you write what you learned. Your text stays when you run this again.",
            "",
            "  muster log",
            "  muster log --week 2026-W51 --out ~/notes/log"
        })
public final class LogCommand extends MusterCommand {

    @Option(names = "--week", paramLabel = "YEAR-WEEK", description = "Week, such as 2026-W51 (default: this week).")
    private @Nullable String week;

    @Option(names = "--out", paramLabel = "FOLDER", description = "Folder for the file, such as an Obsidian vault.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        EarlierReports.rebuild(context());
        ZoneId zone = ZoneId.systemDefault();
        LocalDate day = week == null ? LocalDate.now(zone) : monday(week);
        Path file = LogFile.write(
                HistoryFiles.read(state(), Instant.now()),
                day,
                zone,
                out == null ? state().logs() : out,
                state().runs());
        stdout().println(context().shorten(file));
        return Exit.OK;
    }

    private static LocalDate monday(String week) {
        try {
            return LocalDate.parse(week + "-1", DateTimeFormatter.ISO_WEEK_DATE);
        } catch (DateTimeException e) {
            throw UserException.usage(CliError.INVALID_WEEK.with(week), "muster log --week 2026-W51");
        }
    }
}
