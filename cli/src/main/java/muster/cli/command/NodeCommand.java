package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.cli.context.CliError;
import muster.cli.flags.EnvironmentFlag;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.NodeScreen;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.report.RingResult;
import muster.nodes.program.GoStarter;
import muster.nodes.ring.RingTrial;
import muster.study.progress.StoredRings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster node}. */
@Command(
        name = "node",
        description = "Begin and test a distributed program of your own.",
        subcommands = {NodeCommand.New.class, NodeCommand.Ring.class},
        footer = {
            "",
            "A program speaks Maelstrom's protocol: JSON lines on stdin and stdout.",
            "",
            "  muster node new election raft",
            "  muster run node-election --program ./raft/election",
            "  muster node ring --program ./ring",
            "  muster drills --store nodes"
        })
public final class NodeCommand extends MusterCommand {
    @Override
    public Integer call() {
        throw UserException.usage(
                CliError.ARGUMENT_MISSING.with("node", "a command", "new or ring"), "muster node --help");
    }

    /** {@code muster node new STARTER DIR}. */
    @Command(
            name = "new",
            description = "Write a starter in Go, with the exercise left to do.",
            footer = {"", "  muster node new election raft", "  muster node new ring ring"})
    public static final class New extends MusterCommand {
        /** The result. */
        record NewStarter(String starter, List<String> files, String next) {}

        @Parameters(index = "0", paramLabel = "STARTER", description = "One of: ${COMPLETION-CANDIDATES}.")
        private GoStarter starter = GoStarter.election;

        @Parameters(index = "1", paramLabel = "DIR", description = "Directory for its files.")
        private Path folder = Path.of("");

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws IOException {
            context().launcher().restoreUmask();
            List<String> files =
                    starter.write(folder).stream().map(Path::toString).toList();
            String next = ShellCommand.of("cd", folder.toString())
                    .and(starter.trial())
                    .text();
            format.print(
                    terminal(),
                    new NewStarter(starter.name(), files, next),
                    _ -> ForeignText.visible(String.join("\n", files)) + "\n");
            notice("The exercise is in main.go, at each TODO. To build and test it:\n  " + ForeignText.line(next));
            return Exit.OK;
        }
    }

    /** {@code muster node ring}. */
    @Command(
            name = "ring",
            description = "See which keys a hash ring moves when nodes fail or join.",
            footer = {
                "",
                "Needs no lab. After init, the program gets owner {key}, and answers",
                "owner_ok {node}.",
                "",
                "Exit: 0 all holds, 1 broken, 2 undecided, 3 could not start.",
                "",
                "  muster node ring",
                "  muster node ring --program ./ring --nodes 10 --fail 3"
            })
    public static final class Ring extends MusterCommand {
        @Option(
                names = "--program",
                paramLabel = "COMMAND",
                description = "Command line of your ring (default: Muster's own).")
        private @Nullable String program;

        @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes (default: 5).")
        private int nodes = 5;

        @Option(names = "--fail", paramLabel = "N", description = "Number of nodes that fail (default: 1).")
        private int failing = 1;

        @Mixin
        private EnvironmentFlag environment = new EnvironmentFlag();

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws IOException, InterruptedException {
            RingResult result = new RingTrial(nodes, failing).run(environment.program(context(), program, "ring"));
            Path page = StoredRings.save(state(), result);
            format.print(
                    terminal(),
                    result,
                    style -> new NodeScreen(style).show(result, context().shorten(page)));
            return result.exit();
        }
    }
}
