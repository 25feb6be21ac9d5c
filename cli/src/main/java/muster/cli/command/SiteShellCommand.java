package muster.cli.command;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import muster.cli.context.InteractiveProgram;
import muster.engine.evidence.TypedCommand;
import muster.sites.SiteShell;
import muster.study.exam.CommandLog;
import muster.study.site.RecordedShell;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code muster site shell NAME SERVER}. */
@Command(
        name = "shell",
        description = "Open a shell on a node or in a PostgreSQL pod.",
        footer = {
            "",
            "Needs SSH access to the nodes. During an exam or a practice, Muster records the",
            "commands for the result, on this machine only.",
            "",
            "  muster site shell home n1",
            "  muster site shell home postgres-0    psql connects to its server"
        })
public final class SiteShellCommand extends MusterCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "Site name (see: muster site list).")
    private String name = "";

    @Parameters(index = "1", paramLabel = "SERVER", description = "Node or pod, such as n1 or postgres-0.")
    private String server = "";

    @Override
    public Integer call() throws InterruptedException {
        CommandLog log = new CommandLog(state().typedCommands(name));
        // The command's own streams would remove the escape sequences of the shell's programs.
        RecordedShell shell = new RecordedShell(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)),
                text -> log.add(new TypedCommand(Instant.now().truncatedTo(ChronoUnit.SECONDS), server, text)));
        var command = SiteShell.command(sites(), name, server, terminal().answers(), shell.command(server));
        if (log.begun()) {
            notice("Muster records the commands that you type here, for the result.");
        }
        return InteractiveProgram.run(command, shell);
    }
}
