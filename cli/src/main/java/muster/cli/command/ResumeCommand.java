package muster.cli.command;

import muster.engine.error.Exit;
import muster.sites.cleanup.DrillResumption;
import picocli.CommandLine.Command;

/** {@code muster resume}. */
@Command(
        name = "resume",
        description = "Allow drills again after muster halt.",
        footer = {"", "Exit: 0 drills may run, 3 a node is still halted.", "", "  muster resume"})
public final class ResumeCommand extends MusterCommand {

    @Override
    public Integer call() throws InterruptedException {
        return new DrillResumption(sites(), this::notice).perform() ? Exit.OK : Exit.COULD_NOT_START;
    }
}
