package muster.cli.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.cluster.StoreDriver;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.nodes.NodeDriver;
import muster.nodes.program.NodeProgram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that name the user's own program for a drill on nodes. */
public final class ProgramFlags {
    @Option(
            names = "--program",
            paramLabel = "COMMAND",
            description = "Command line of your node program (default: Muster's own).")
    private @Nullable String program;

    @Option(
            names = "--leader-message",
            paramLabel = "TYPE",
            split = ",",
            description = "Type of message that only a leader sends (default: append_entries, heartbeat).")
    private List<String> leaderTypes = new ArrayList<>();

    @Mixin
    private EnvironmentFlag environment = new EnvironmentFlag();

    /** True if the user named a program. */
    public boolean given() {
        return program != null;
    }

    /**
     * Returns the driver that runs the program of a drill; empty for a drill on servers.
     *
     * @throws UserException if the program does not exist, or the drill runs none
     */
    public Optional<StoreDriver> choose(CliContext context, Drill drill) {
        if (drill.onProgram()) {
            NodeProgram chosen =
                    environment.program(context, program, drill.workload().kind());
            return Optional.of(new NodeDriver(() -> chosen, leaderTypes));
        }
        if (program != null || !leaderTypes.isEmpty() || environment.given()) {
            throw UserException.usage(CliError.DRILL_WITHOUT_PROGRAM.with(drill.name()), "muster drills --store nodes");
        }
        return Optional.empty();
    }
}
