package muster.cli.command;

import java.util.List;
import muster.engine.error.Exit;
import muster.sites.cleanup.DrillHalt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code muster halt}. */
@Command(
        name = "halt",
        description = "Stop all drills, revert their faults and block new drills.",
        footer = {"", "  muster halt \"customers are affected\"", "  muster resume"})
public final class HaltCommand extends MusterCommand {

    @Parameters(paramLabel = "WHY", arity = "1..*", description = "Reason, shown to anyone who tries to start a drill.")
    private List<String> words = List.of();

    @Override
    public Integer call() throws InterruptedException {
        DrillHalt halt = new DrillHalt(sites(), String.join(" ", words), this::notice);
        return halt.perform(context().command()) ? Exit.OK : Exit.UNRECOVERED;
    }
}
