package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.run.EarlierReports;
import muster.cli.screen.ProgressScreen;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.study.progress.ManualTicks;
import muster.study.progress.StudyEvidence;
import muster.study.progress.StudyItem;
import muster.study.progress.StudyProgress;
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
            "Runs count if their checks were decided. A page counts by your own words in it,",
            "and a decision record once you accepted it. Essays and whiteboard tasks count",
            "if you passed them. Tick what you did elsewhere by hand.",
            "",
            "  muster progress --notes ~/notes",
            "  muster progress --tick ddia"
        })
public final class ProgressCommand extends MusterCommand {

    @Option(
            names = "--notes",
            paramLabel = "DIR",
            description = "Folder with your notes, logs, runbooks and decision records.")
    private List<Path> notes = List.of();

    @Option(names = "--tick", paramLabel = "ITEM", description = "Item to tick by hand; -o json lists the names.")
    private @Nullable String tick;

    @Option(names = "--untick", paramLabel = "ITEM", description = "Item that is no longer ticked by hand.")
    private @Nullable String untick;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        EarlierReports.rebuild(context());
        for (Path folder : notes) {
            if (!Files.isDirectory(folder)) {
                throw UserException.usage(CliError.NO_SUCH_DIRECTORY.with("--notes", folder), "muster progress");
            }
        }
        List<String> ticked = ticks().items();
        StudyProgress progress =
                StudyProgress.of(StudyEvidence.read(state(), notes, this::notice), ticked, runbookFolder());
        format.print(terminal(), progress, style -> new ProgressScreen(style).show(progress));
        if (notes.isEmpty() && progress.items().stream().anyMatch(item -> item.needed() > 1 && !item.done())) {
            notice("To count pages in a folder of yours: muster progress --notes DIR");
        }
        return Exit.OK;
    }

    /** Returns a folder in which this command finds runbooks. A shell expands the tilde only outside quotes. */
    private Suggestion runbookFolder() {
        Path folder = notes.isEmpty() ? state().runbooks() : notes.getFirst();
        String shortened = context().shorten(folder);
        return shortened.startsWith("~/") ? Suggestion.of("~/%s", shortened.substring(2)) : Suggestion.of("%s", folder);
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
}
