package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster install}. */
@Command(
        name = "install",
        description = "Install Muster with a Java runtime of its own.",
        footer = {"", "  muster install", "  muster install --prefix /opt/muster"})
public final class InstallCommand extends MusterCommand {

    private static final String OTHER_PREFIX = "muster install --prefix DIR";

    /**
     * The result.
     *
     * @param command the path of the installed command
     * @param remove the shell command that removes the installation
     */
    record Installation(String command, String remove) {}

    @Option(
            names = "--prefix",
            paramLabel = "DIR",
            description = "Where to install (default: /usr/local for root, else ~/.local).")
    private @Nullable Path prefix;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path root = (prefix == null ? defaultPrefix() : prefix).toAbsolutePath().normalize();
        requireUsable(root);
        context().launcher().installInto(root);
        Path bin = root.resolve("bin");
        Suggestion remove = Suggestion.of(
                "(cd %s && rm -r bin/muster lib/muster share/doc/muster \\\n"
                        + "  share/man/man1/muster*.1.gz share/bash-completion/completions/muster)",
                root);
        Installation installation = new Installation(bin.resolve("muster").toString(), remove.toString());
        format.print(
                terminal(),
                installation,
                _ -> "Installed %s\nTo remove it:\n%s"
                        .formatted(installation.command(), installation.remove().indent(2)));
        if (!List.of(context().environment().getOrDefault("PATH", "").split(":", -1))
                .contains(bin.toString())) {
            notice("Your PATH lacks that folder. To add it:\n  " + Suggestion.of("export PATH=%s:\"$PATH\"", bin));
        }
        return Exit.OK;
    }

    private Path defaultPrefix() throws IOException {
        if (Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            return Path.of("/usr/local");
        }
        return Path.of(context().environment().getOrDefault("HOME", System.getProperty("user.home")), ".local");
    }

    /** Replaces only an earlier installation, or a link to a clone. */
    private void requireUsable(Path root) throws IOException {
        Path lib = root.resolve("lib/muster");
        Path command = root.resolve("bin/muster");
        if (Files.exists(lib) && Files.isSameFile(lib, context().home())) {
            throw new UserException(CliError.INSTALLED_ALREADY.with(root), OTHER_PREFIX);
        }
        if (Files.exists(lib, LinkOption.NOFOLLOW_LINKS) && !Files.exists(lib.resolve("lib/muster.jar"))) {
            throw new UserException(CliError.FILE_EXISTS.with(lib), OTHER_PREFIX);
        }
        if (Files.exists(command) && !Files.isSymbolicLink(command)) {
            throw new UserException(CliError.FILE_EXISTS.with(command), OTHER_PREFIX);
        }
        Path existing = root;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new UserException(
                    CliError.FOLDER_NOT_WRITTEN.with(existing, "it is no folder that you may write"),
                    Suggestion.of("muster install --prefix ~/.local"));
        }
    }
}
