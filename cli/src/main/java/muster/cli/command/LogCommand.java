package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.pages.history.HistoryFiles;
import muster.pages.history.LogFile;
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
public final class LogCommand implements Callable<Integer> {

    @Option(names = "--week", paramLabel = "YEAR-WEEK", description = "Week, such as 2026-W51 (default: this week).")
    private @Nullable String week;

    @Option(names = "--out", paramLabel = "FOLDER", description = "Folder for the file, such as an Obsidian vault.")
    private @Nullable Path out;

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public LogCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        ZoneId zone = ZoneId.systemDefault();
        LocalDate day = week == null ? LocalDate.now(zone) : monday(week);
        try {
            Path file = LogFile.write(
                    HistoryFiles.read(context.state(), Instant.now()),
                    day,
                    zone,
                    out == null ? context.state().logs() : out,
                    context.state().runs());
            context.terminal().out().println(context.shorten(file));
            return Exit.OK;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LocalDate monday(String week) {
        try {
            return LocalDate.parse(week + "-1", DateTimeFormatter.ISO_WEEK_DATE);
        } catch (DateTimeException e) {
            throw UserException.usage(CliError.INVALID_WEEK.with(week), "muster log --week 2026-W51");
        }
    }
}
