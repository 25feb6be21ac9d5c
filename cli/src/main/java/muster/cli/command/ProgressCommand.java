package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import muster.cli.context.CliError;
import muster.cli.context.Terminal;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.TextTable;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.study.history.HistoryFiles;
import muster.study.progress.ManualTicks;
import muster.study.progress.StudyItem;
import muster.study.progress.StudyPages;
import muster.study.progress.StudyProgress;
import muster.study.progress.StudyProgress.Item;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster progress}. */
@Command(
        name = "progress",
        description = "Show what your runs and pages complete of the study plan.",
        footer = {
            "",
            "Runs count if their checks were decided. A log counts if you wrote in it, and",
            "a decision record if you accepted it. Tick what you did elsewhere by hand.",
            "",
            "  muster progress --notes ~/notes",
            "  muster progress --tick fill-disk"
        })
public final class ProgressCommand extends MusterCommand {

    /** The width that the other columns leave. */
    private static final int DETAIL = 37;

    @Option(
            names = "--notes",
            paramLabel = "DIR",
            description = "Folder with your logs, runbooks and decision records.")
    private List<Path> notes = List.of();

    @Option(names = "--tick", paramLabel = "ITEM", description = "Item to tick by hand; -o json lists the names.")
    private @Nullable String tick;

    @Option(names = "--untick", paramLabel = "ITEM", description = "Item that is no longer ticked by hand.")
    private @Nullable String untick;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        List<Path> folders = new ArrayList<>(List.of(state().logs(), state().decisions(), state().runbooks()));
        for (Path folder : notes) {
            if (!Files.isDirectory(folder)) {
                throw UserException.usage(CliError.NO_SUCH_DIRECTORY.with("--notes", folder), "muster progress");
            }
            folders.add(folder);
        }
        StudyProgress progress = StudyProgress.of(
                HistoryFiles.read(state(), Instant.now()), StudyPages.in(folders, this::notice), ticks().items());
        if (format.json()) {
            stdout().println(Json.writeIndented(progress));
        } else {
            show(terminal(), progress);
        }
        if (notes.isEmpty() && progress.items().stream().anyMatch(item -> item.needed() > 1 && !item.done())) {
            notice("To count pages in a folder of yours: muster progress --notes DIR");
        }
        return Exit.OK;
    }

    private ManualTicks ticks() throws IOException {
        Path file = state().studyTicks();
        ManualTicks ticks = ManualTicks.read(file);
        if (tick == null && untick == null) {
            return ticks;
        }
        ManualTicks changed = ticks;
        if (tick != null) {
            changed = changed.with(item(tick), true);
        }
        if (untick != null) {
            changed = changed.with(item(untick), false);
        }
        changed.write(file);
        return changed;
    }

    private static StudyItem item(String id) {
        return Arrays.stream(StudyItem.values())
                .filter(item -> item.id().equals(id))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        CliError.UNKNOWN_ITEM.with(
                                id,
                                Arrays.stream(StudyItem.values())
                                        .map(StudyItem::id)
                                        .collect(Collectors.joining(", "))),
                        "muster progress"));
    }

    private static void show(Terminal terminal, StudyProgress progress) {
        terminal.out()
                .println(terminal.outStyle()
                        .strong("%d of %d items are complete"
                                .formatted(progress.done(), progress.items().size())));
        TextTable table = new TextTable(false, false, false);
        progress.items().forEach(item -> table.row(item.done() ? "✓" : " ", item.title(), detail(item)));
        table.lines()
                .forEach(line -> terminal.out()
                        .println(line.replaceFirst("✓", terminal.outStyle().good("✓"))));
    }

    /** Returns what completed an item, or the command that serves it. */
    private static String detail(Item item) {
        if (item.byHand()) {
            return "by hand";
        }
        if (item.done()) {
            String first = item.evidence().getFirst();
            // The end has the date of a run, or the name of a file.
            return first.length() > DETAIL ? "…" + first.substring(first.length() - DETAIL + 1) : first;
        }
        return item.needed() == 1
                ? item.command()
                : "%d of %d: %s".formatted(item.evidence().size(), item.needed(), item.command());
    }
}
