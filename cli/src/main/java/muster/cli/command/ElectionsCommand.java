package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.cli.context.CliError;
import muster.cli.flags.LabFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.ProgramFlags;
import muster.cli.run.ElectionSeries;
import muster.cli.run.LabSession;
import muster.cli.screen.NodeScreen;
import muster.engine.cluster.StoreDriver;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.report.ElectionTimes;
import muster.nodes.reference.RaftNode;
import muster.pages.ChartPage;
import muster.sites.recovery.Preflight;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster elections}. */
@Command(
        name = "elections",
        description = "Kill the leader many times, and show the times without one.",
        footer = {
            "",
            "Runs in the lab, on etcd or on your own Raft. A kill takes about 4 s.",
            "",
            "Exit: 0 all holds, 1 broken, 2 undecided, 3 could not start,",
            "4 faults left open, 130 interrupted and recovered.",
            "",
            "  muster elections --kills 100",
            "  muster elections --etcd 5 --timers k3s",
            "  muster elections --program ./raft --election-timeout 500-1000"
        })
public final class ElectionsCommand extends MusterCommand {
    private static final int MOST_KILLS = 1_000;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:ms)?-(\\d{1,5})(?:ms)?");

    @Option(names = "--kills", paramLabel = "N", description = "Number of kills (default: 20).")
    private int kills = 20;

    @Mixin
    private ProgramFlags program = new ProgramFlags();

    @Option(
            names = "--election-timeout",
            paramLabel = "MIN-MAX",
            description = "Your program's election timeout in ms, for the prediction.")
    private @Nullable String electionTimeout;

    @Option(names = "--heartbeat", paramLabel = "MS", description = "Your program's heartbeat interval (default: 100).")
    private int heartbeat = 100;

    @Mixin
    private LabFlags lab = new LabFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException {
        context().launcher().enterLab();
        if (kills < 1 || kills > MOST_KILLS) {
            throw UserException.usage(
                    CliError.INVALID_KILLS.with(kills, MOST_KILLS),
                    context().typed().with("--kills", "20").suggestion());
        }
        ElectionSeries series = new ElectionSeries(context(), program.given() || lab.hasNodes());
        ElectionTimes.Timeouts timeouts = timeouts();
        Drill drill = series.drill(1).drill();
        Optional<StoreDriver> chosen = program.choose(context(), drill);
        Preflight.require(sites());
        return new LabSession(context(), false).forRuns(drill, lab, chosen, clusters -> {
            try {
                ElectionTimes times = series.run(kills, clusters, timeouts);
                Path page = state().runs().resolve(times.runs().getLast()).resolve("elections.html");
                ChartPage.write(times, page);
                format.print(
                        terminal(),
                        times,
                        style -> new NodeScreen(style).show(times, context().shorten(page)));
                return times.exit() == Exit.OK && times.millis().size() < kills ? Exit.UNDECIDED : times.exit();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private ElectionTimes.@Nullable Timeouts timeouts() {
        if (electionTimeout == null) {
            return program.given()
                    ? null
                    : new ElectionTimes.Timeouts(
                            RaftNode.HEARTBEAT_MILLIS, RaftNode.ELECTION_MILLIS, 2L * RaftNode.ELECTION_MILLIS);
        }
        Matcher range = RANGE.matcher(electionTimeout);
        if (!program.given()
                || !range.matches()
                || Long.parseLong(range.group(1)) > Long.parseLong(range.group(2))
                || heartbeat < 0
                || heartbeat > Long.parseLong(range.group(1))) {
            throw UserException.usage(
                    CliError.INVALID_ELECTION_TIMEOUT.with(electionTimeout, heartbeat), "muster elections --help");
        }
        return new ElectionTimes.Timeouts(heartbeat, Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
    }
}
