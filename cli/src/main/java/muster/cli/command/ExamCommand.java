package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import muster.cli.context.CliError;
import muster.cli.exam.ExamCluster;
import muster.cli.exam.ExamSession;
import muster.cli.exam.LabExam;
import muster.cli.exam.SiteExam;
import muster.cli.flags.OutputFlags;
import muster.cli.run.LabSession;
import muster.cli.screen.ExamScreen;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.study.exam.ExamPages;
import muster.study.exam.ExamRecord;
import muster.study.exam.ExamView;
import muster.study.exam.RoleChart;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster exam}. */
@Command(
        name = "exam",
        description = "Take the build part of the exit test, in the lab or on a site.",
        subcommands = {ExamArticulateCommand.class, ExamWhiteboardCommand.class, ExamCheckCommand.class},
        footer = {
            "",
            "Tasks: kill an etcd member, observe the quorum, cause a split brain of",
            "two PostgreSQL servers, recover. You use your own tools: etcdctl, psql and",
            "a shell on each node. The evidence alone decides each grade. Muster says when",
            "a task is met, and after ? and Enter why one is not.",
            "",
            "On a K3s site, Muster starts the servers again that you have stopped. Without",
            "Muster, the nodes do so 90 s after the time limit. The result lists what you",
            "type in the shells of muster site shell.",
            "",
            "Exit: 0 all tasks passed, 1 a task failed, 4 the site is not healthy.",
            "",
            "  muster exam",
            "  muster exam --strict --minutes 20",
            "  muster exam articulate      the second part: an essay",
            "  muster exam whiteboard      the third part",
            "  muster exam --site home",
            "  muster exam --unattended    watch the reference solution",
            "  muster exam check           grade the newest exam again"
        })
public final class ExamCommand extends MusterCommand {

    private static final int LONGEST = 60;

    @Option(names = "--minutes", paramLabel = "N", description = "Time limit, at most 60 (default: 60).")
    private int minutes = LONGEST;

    @Option(names = "--unattended", description = "Let Muster perform the tasks.")
    private boolean unattended;

    @Option(names = "--strict", description = "Say nothing about the tasks before the hand-in.")
    private boolean strict;

    @Option(names = "--keep", description = "Keep the lab that this command started.")
    private boolean keep;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "K3s site to use instead of the lab. Needs muster site allow.")
    private @Nullable String site;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException {
        if (minutes < 1 || minutes > LONGEST) {
            throw UserException.usage(CliError.MINUTES_OUT_OF_RANGE.with(minutes, LONGEST), "muster exam --minutes 20");
        }
        Duration length = Duration.ofMinutes(minutes);
        return site == null
                ? new LabSession(context(), keep).withBothStores(lab -> hold(new LabExam(context(), lab), length))
                : SiteExam.inside(context(), site, length, cluster -> hold(cluster, length));
    }

    private int hold(ExamCluster cluster, Duration length) throws InterruptedException {
        ExamSession.Mode mode =
                unattended ? ExamSession.Mode.UNATTENDED : strict ? ExamSession.Mode.STRICT : ExamSession.Mode.GUIDED;
        return report(new ExamSession(context(), cluster, length, mode).hold());
    }

    private int report(ExamSession.Graded graded) {
        ExamRecord exam = graded.exam();
        try {
            Path page = ExamPages.write(exam, graded.report(), state().exams());
            if (format.json()) {
                stdout().println(Json.writeIndented(exam));
            } else {
                stdout().print(new ExamScreen(terminal().outStyle()).result(exam, RoleChart.of(graded.report())));
                stdout().println("\n  result  " + context().shorten(page));
                stdout().println("  next    "
                        + (unattended
                                ? context()
                                        .typed()
                                        .withoutSwitch("--unattended")
                                        .suggestion()
                                        .text()
                                : ExamView.next(exam)));
            }
            return exam.exit();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
