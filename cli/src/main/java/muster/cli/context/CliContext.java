package muster.cli.context;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.catalog.DrillFolder;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Paragraph;
import muster.engine.application.ProbeSecrets;
import muster.engine.evidence.Passwords;
import muster.engine.evidence.StateFolder;
import muster.lab.MachineNetwork;
import muster.sites.SiteContext;
import org.jspecify.annotations.Nullable;

/**
 * The context in which commands run.
 *
 * @param givenState the folder with the runs, the ledger and the lab; null if the environment names none
 * @param home the folder in which Muster is installed
 * @param terminal the output streams
 * @param environment the environment variables
 * @param arguments the command line
 */
public record CliContext(
        @Nullable StateFolder givenState,
        Path home,
        Terminal terminal,
        Map<String, String> environment,
        List<String> arguments) {

    /** Accepts {@code help COMMAND} and {@code version}, as kubectl and etcdctl do. */
    public CliContext {
        if (arguments.equals(List.of("version"))) {
            arguments = List.of("--version");
        } else if (!arguments.isEmpty() && arguments.getFirst().equals("help")) {
            arguments = Stream.concat(arguments.stream().skip(1), Stream.of("--help"))
                    .toList();
        }
    }

    public static CliContext ofProcess(List<String> arguments) {
        Map<String, String> environment = System.getenv();
        Path home =
                Path.of(System.getProperty("muster.home", ".")).toAbsolutePath().normalize();
        CliContext context = new CliContext(
                StateFolder.named(environment).orElse(null),
                home,
                Terminal.ofProcess(environment, ErrorReporter.json(arguments)),
                environment,
                arguments);
        if (context.givenState != null && context.sites().insideLab()) {
            MachineNetwork.useProxy();
        }
        return context;
    }

    /** Returns the state folder. Only a command that calls this fails without a home. */
    public StateFolder state() {
        return givenState == null ? StateFolder.of(environment) : givenState;
    }

    /** Returns the drills that come with Muster, and the user's own. Earlier releases had those in {@code drills/scripts}. */
    public DrillFolder drills() {
        return new DrillFolder(
                home.resolve("drills/catalog"),
                Stream.concat(ownDrills().stream(), Stream.of(home.resolve("drills/scripts")))
                        .toList());
    }

    /** Returns the folder for the user's own drills, which need not exist; empty if the environment names no home. */
    public Optional<Path> ownDrills() {
        return folder("XDG_CONFIG_HOME")
                .or(() -> folder("HOME").map(own -> own.resolve(".config")))
                .map(config -> config.resolve("muster/drills"));
    }

    private Optional<Path> folder(String variable) {
        String value = environment.getOrDefault(variable, "");
        return value.isEmpty() ? Optional.empty() : Optional.of(Path.of(value).toAbsolutePath());
    }

    /** True if this is an installation with its own runtime, and not a clone. */
    public boolean installed() {
        return Files.isDirectory(home.resolve("runtime"));
    }

    /** Opens the lab and the other sites. */
    public SiteContext sites() {
        return new SiteContext(state(), environment, new ManualStepPrompt(terminal));
    }

    /** Returns the services of the launcher. */
    public Launcher launcher() {
        return new Launcher(this);
    }

    /** Prints a message on standard error. */
    public void notice(String text) {
        terminal.err().println(text);
    }

    /** Returns the command line without passwords, so that it can be saved. */
    public String command() {
        return Passwords.hide("muster " + String.join(" ", ProbeSecrets.hideInArguments(arguments)));
    }

    /** Returns the command line, of which an error can suggest a corrected copy. */
    public TypedArguments typed() {
        return new TypedArguments(arguments);
    }

    /** Returns Muster's version. */
    public String version() {
        return Version.current();
    }

    /** Starts a line of progress on standard error. The caller closes it. */
    public LiveLine liveLine() {
        return new LiveLine(terminal.err(), terminal.live(), Paragraph.COLUMNS);
    }

    /** Replaces the home directory in a path with {@code ~}. */
    public String shorten(Path path) {
        String own = environment.getOrDefault("HOME", "");
        String text = path.toString();
        return !own.isEmpty() && text.startsWith(own + "/") ? "~" + text.substring(own.length()) : text;
    }
}
