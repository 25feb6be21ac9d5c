package muster.cli.context;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.lab.CurrentProcess;
import org.jspecify.annotations.Nullable;

/**
 * Asks the launcher's scripts for what a JVM cannot do: to enter the lab's namespaces and to install packages (ADR 0018). If the launcher did
 * not start this process, nothing is entered or installed, and the lab reports what is missing.
 */
public final class Launcher {

    /** The launcher's setting for missing packages: {@code yes}, {@code no} or {@code ask}. */
    private static final @Nullable String INSTALL = System.getProperty("muster.install");

    private final CliContext context;

    Launcher(CliContext context) {
        this.context = context;
    }

    /**
     * Starts this command again from its beginning, in the lab's network. Returns only if no lab is up, or if this process is inside
     * already. Call it before the command locks anything, or does what must not be repeated.
     */
    public void enterLab() {
        if (INSTALL != null
                && !context.sites().insideLab()
                && context.sites().lab().isPresent()) {
            CurrentProcess.restartThrough(script("enter"));
        }
    }

    /** Has the ephemeral lab taken down if this process ends, for any reason, before it calls {@link #stopWatchdog}. */
    public void startWatchdog() throws InterruptedException {
        if (INSTALL == null) {
            return;
        }
        // In its own session, it gets no signal from the terminal.
        List<String> command = new ArrayList<>(List.of("setsid", "--fork"));
        command.addAll(script(
                "watch",
                Long.toString(ProcessHandle.current().pid()),
                watchdogFile().toString()));
        try {
            Files.createDirectories(context.state().path());
            Files.writeString(watchdogFile(), "");
            var _ = InteractiveProgram.run(command);
        } catch (IOException e) {
            throw new UserException(
                    CliError.LAB_NOT_STARTED.with(context.state().path(), e),
                    "set MUSTER_STATE_HOME to a folder that you can write",
                    e);
        }
    }

    /** Ends the watchdog, also one that this process started before it entered the lab. */
    public void stopWatchdog() {
        try {
            Files.deleteIfExists(watchdogFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Installs the missing packages for a lab, if that is allowed.
     *
     * @param servers {@code etcd} and {@code postgres}, or {@code k3s} alone
     * @throws UserException if one is still missing; the script has printed why
     */
    public void install(List<String> servers) throws InterruptedException {
        if (INSTALL != null && InteractiveProgram.run(script("install", INSTALL, String.join(" ", servers))) != 0) {
            throw new UserException(CliError.PACKAGES_MISSING.with(), "muster doctor");
        }
    }

    /**
     * Builds the archive and the Debian package, and returns the paths of these files and their checksums.
     *
     * @throws UserException if a step fails; the script has printed why
     */
    public List<String> buildPackages() throws InterruptedException {
        return distribute("package", List.of()).lines().toList();
    }

    /**
     * Installs Muster with its own runtime below this folder, in place of an earlier installation.
     *
     * @throws UserException if a step fails; the script has printed why
     */
    public void installInto(Path prefix) throws InterruptedException {
        var _ = distribute("install", List.of(prefix.toString()));
    }

    private String distribute(String verb, List<String> words) throws InterruptedException {
        if (INSTALL == null) {
            throw new UserException(CliError.NOT_LAUNCHED.with(), Suggestion.of("./muster %s", verb));
        }
        List<String> command = new ArrayList<>(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "/bin/sh",
                context.home().resolve("cli/launcher/dist.sh").toString(),
                verb,
                INSTALL,
                context.version()));
        command.addAll(words);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        if (InteractiveProgram.run(command, output) != 0) {
            throw new UserException(CliError.PACKAGING_FAILED.with(verb), "correct that, and try again");
        }
        return output.toString(Charset.defaultCharset());
    }

    /** Restores the user's umask. The launcher sets one with which only the owner can read new files. */
    public void restoreUmask() {
        String mask = System.getProperty("muster.umask");
        if (mask != null) {
            CurrentProcess.setUmask(Integer.parseInt(mask, 8));
        }
    }

    private Path watchdogFile() {
        return context.state()
                .path()
                .resolve("lab.starting-" + ProcessHandle.current().pid());
    }

    private List<String> script(String... words) {
        return Stream.concat(
                        Stream.of(
                                "/bin/sh",
                                context.home().resolve("cli/launcher/helper.sh").toString()),
                        Stream.of(words))
                .toList();
    }
}
