package muster.cli.command;

import java.util.List;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.engine.error.Exit;
import muster.sites.cleanup.DrillHalt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code muster halt}. */
@Command(
        name = "halt",
        description = "Stop all drills, revert their faults and block new drills.",
        footer = {"", "  muster halt \"customers are affected\"", "  muster resume"})
public final class HaltCommand implements Callable<Integer> {

    @Parameters(paramLabel = "WHY", arity = "1..*", description = "Reason, shown to anyone who tries to start a drill.")
    private List<String> words = List.of();

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public HaltCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        DrillHalt halt = new DrillHalt(context.sites(), String.join(" ", words), context::notice);
        return halt.perform(context.command()) ? Exit.OK : Exit.UNRECOVERED;
    }
}
