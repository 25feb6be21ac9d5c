package muster.cli.flags;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import muster.cli.context.CliContext;
import muster.nodes.program.NodeProgram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that adds to the small environment of the user's own program. */
public final class EnvironmentFlag {
    @Option(
            names = "--env",
            paramLabel = "NAME[=VALUE]",
            description = "Give the program a variable beside PATH, HOME, LANG and TZ.")
    private List<String> added = new ArrayList<>();

    /**
     * Returns the typed program, or else Muster's own for a workload.
     *
     * @throws muster.engine.error.UserException if the program or a variable does not exist
     */
    public NodeProgram program(CliContext context, @Nullable String typed, String workload) {
        Map<String, String> own = context.environment();
        return (typed == null
                        ? NodeProgram.reference(workload)
                        : NodeProgram.of(typed, Path.of("").toAbsolutePath(), own.getOrDefault("PATH", "")))
                .inheriting(own, added);
    }

    boolean given() {
        return !added.isEmpty();
    }
}
