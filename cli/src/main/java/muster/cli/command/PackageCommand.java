package muster.cli.command;

import java.util.List;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code muster package}. */
@Command(
        name = "package",
        description = "Build an archive and a Debian package that need no Java.",
        footer = {"", "Works in a clone, and writes to cli/target/dist.", "", "  muster package"})
public final class PackageCommand extends MusterCommand {

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws InterruptedException {
        if (context().installed()) {
            throw new UserException(CliError.NOT_A_CLONE.with(context().home()), "in a clone, type: ./muster package");
        }
        List<String> files = context().launcher().buildPackages();
        format.print(terminal(), files, _ -> String.join("\n", files) + "\n");
        return Exit.OK;
    }
}
