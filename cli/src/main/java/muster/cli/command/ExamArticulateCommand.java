package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import muster.cli.exam.ExerciseChoice;
import muster.cli.exam.ExerciseClock;
import muster.cli.run.EarlierReports;
import muster.cli.screen.ExerciseScreen;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.pages.ReportFile;
import muster.study.exam.EssayFile;
import muster.study.exam.Essays;
import muster.study.exam.Exercise;
import muster.study.exam.ExerciseResult;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster exam articulate}. */
@Command(
        name = "articulate",
        description = "Write the exit test's essay: 1500 words in 90 minutes.",
        footer = {
            "",
            "Creates a Markdown file with the task and the figures of your runs. You write",
            "the answer in your editor; Muster shows the time and counts the words. At the",
            "end you answer a checklist; 1350 words and 80% of its points pass.",
            "",
            "  muster exam articulate",
            "  muster exam articulate --task exactly-once --out essay.md",
            "  muster exam articulate --list"
        })
public final class ExamArticulateCommand extends MusterCommand {

    @Option(
            names = "--task",
            paramLabel = "NAME",
            completionCandidates = ExerciseChoice.EssayNames.class,
            description = "Name or number of the task (default: billing).")
    private @Nullable String task;

    @Option(names = "--list", description = "List the tasks.")
    private boolean list;

    @Option(names = "--out", paramLabel = "FILE", description = "File to write; an existing one is continued.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        if (list) {
            stdout().print(new ExerciseScreen(terminal().outStyle()).list(Essays.ALL, List.of(Essays.BILLING)));
            return Exit.OK;
        }
        Exercise essay = chosen();
        ExerciseClock clock = new ExerciseClock(context(), "muster exam articulate");
        EssayFile file = open(essay);
        terminal().err().print(new ExerciseScreen(terminal().errStyle()).task(essay));
        notice("  Write into " + context().shorten(file.path()) + "\n");
        Duration taken = clock.run(essay, () -> count(file));
        ExerciseResult result = clock.judge(essay, taken, file.words());
        stdout().print(new ExerciseScreen(terminal().outStyle()).result(result));
        String after = essay.equals(Essays.BILLING) ? "muster exam whiteboard" : "muster progress";
        notice("Next: " + (result.passed() ? after : Suggestion.of("muster exam articulate --out %s", file.path())));
        return Exit.OK;
    }

    /** A file that is continued keeps its task. */
    private Exercise chosen() throws IOException {
        if (task != null) {
            return ExerciseChoice.find(context(), Essays.ALL, task);
        }
        return out == null ? Essays.BILLING : new EssayFile(out).exercise().orElse(Essays.BILLING);
    }

    private static String count(EssayFile file) {
        try {
            return "%d of %d words. ".formatted(file.words(), Exercise.WORDS);
        } catch (UncheckedIOException _) {
            // Some editors save by replacing the file. The count at the end reports a file that stays away.
            return "The file cannot be read. ";
        }
    }

    private EssayFile open(Exercise essay) throws IOException {
        Path path = out == null
                ? state().exams()
                        .resolve("articulate-%s.md"
                                .formatted(Instant.now()
                                        .truncatedTo(ChronoUnit.SECONDS)
                                        .toString()
                                        .replace(':', '-')))
                : out;
        if (!Files.exists(path)) {
            Files.createDirectories(path.toAbsolutePath().getParent());
            EarlierReports.rebuild(context());
            EssayFile.create(path, essay, ReportFile.all(state()));
        }
        return new EssayFile(path);
    }
}
