package muster.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.screen.Style;
import muster.engine.evidence.StateFolder;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command.
 *
 * @param out its standard output
 * @param err its standard error
 * @param exit its exit code
 */
record Typed(String out, String err, int exit) {

    /** Runs a command in this process, without a terminal. */
    static Typed muster(@Nullable Path state, Map<String, String> environment, String... arguments) throws Exception {
        return muster(state, environment, new ByteArrayOutputStream(), arguments);
    }

    /** Runs a command whose standard error another thread can read meanwhile. */
    static Typed muster(
            @Nullable Path state, Map<String, String> environment, ByteArrayOutputStream err, String... arguments)
            throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (PrintStream outStream = new PrintStream(out, true, StandardCharsets.UTF_8);
                PrintStream errStream = new PrintStream(err, true, StandardCharsets.UTF_8)) {
            Terminal terminal = new Terminal(outStream, errStream, new Style(false), new Style(false), false, false);
            Path home = Path.of("..").toRealPath();
            int exit = Main.run(new CliContext(
                    state == null ? null : new StateFolder(state),
                    home,
                    terminal,
                    onBusyMachine(environment),
                    List.of(arguments)));
            return new Typed(out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8), exit);
        }
    }

    /** Tests share their machine, so their drills inject without a steady cluster, unless a test sets the variable itself. */
    private static Map<String, String> onBusyMachine(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent("MUSTER_ALLOW_UNSTEADY", "1");
        return all;
    }

    /** Returns the command that runs Muster as a process of its own, which a test can kill. */
    static List<String> java(List<String> words) {
        return Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin/java")
                                        .toString(),
                                "@launcher/jvm.options",
                                "-Dmuster.home=..",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName()),
                        words.stream())
                .toList();
    }
}
