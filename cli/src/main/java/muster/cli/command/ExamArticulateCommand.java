package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import muster.cli.context.CliError;
import muster.cli.exam.ExerciseClock;
import muster.cli.run.ReportFile;
import muster.cli.screen.ExerciseScreen;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.study.comparison.StoreComparison;
import muster.study.exam.EssayFile;
import muster.study.exam.ExamView;
import muster.study.exam.Exercise;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster exam articulate}. */
@Command(
        name = "articulate",
        description = "Write 1500 words in 90 minutes, with your own figures.",
        footer = {
            "",
            "Creates a Markdown file with the task and the figures of your runs. You write",
            "the answer in your editor; Muster shows the time and counts the words. At the",
            "end you check the text yourself.",
            "",
            "  muster exam articulate",
            "  muster exam articulate --task 2 --out essay.md"
        })
public final class ExamArticulateCommand extends MusterCommand {

    @Option(names = "--task", paramLabel = "N", description = "Number of the task (default: 1).")
    private int task = 1;

    @Option(names = "--out", paramLabel = "FILE", description = "File to write; an existing one is continued.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        List<Exercise> essays = Exercise.essays();
        if (task < 1 || task > essays.size()) {
            throw UserException.usage(
                    CliError.TASK_OUT_OF_RANGE.with(task, essays.size()), "muster exam articulate --task 1");
        }
        ExerciseClock clock = new ExerciseClock(context(), "muster exam articulate");
        Exercise essay = essays.get(task - 1);
        EssayFile file = open(essay);
        terminal().err().print(new ExerciseScreen(terminal().errStyle()).task(essay));
        notice("  Write into " + context().shorten(file.path()) + "\n");
        Duration taken = clock.run(essay, () -> "%d of %d words. ".formatted(file.words(), Exercise.WORDS));
        List<String> ticked = clock.check(essay);
        stdout().println("%d words in %s, %d of %d points of the checklist"
                .formatted(
                        file.words(),
                        ExamView.clock(taken),
                        ticked.size(),
                        essay.checklist().size()));
        return Exit.OK;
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
            EssayFile.create(path, essay, StoreComparison.of("postgres", "etcd", ReportFile.all(state())));
        }
        return new EssayFile(path);
    }
}
