package muster.engine.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;

/** In-memory guards of a site's nodes. They behave like {@code guard.sh}, without its timers. */
final class ScriptedGuard {

    private final Map<String, String> locks = new HashMap<>();
    private final Set<String> armed = new HashSet<>();
    private final List<String> renewed = new ArrayList<>();

    static GuardConfig guardConfig(String node) {
        return new GuardConfig(ShellCommand.of("guard", node), ShellCommand.of("alarm"), Duration.ofSeconds(5));
    }

    static boolean meant(ShellCommand command) {
        return command.text().startsWith("guard ");
    }

    /** Answers a command to a node's guard. Runs the script in the command if the guard allows it. */
    synchronized Shell.Result answer(ShellCommand command, Function<String, Shell.Result> run) {
        List<String> words = command.words();
        String node = words.get(1);
        List<String> arguments = words.subList(3, words.size());
        String first = arguments.isEmpty() ? "" : arguments.getFirst();
        return switch (words.get(2)) {
            case "acquire" -> {
                String holder = locks.putIfAbsent(node, first);
                yield holder == null || holder.equals(first) ? ok("locked") : refused("another drill runs here");
            }
            case "renew" -> {
                renewed.add(node);
                yield first.equals(locks.get(node)) ? ok("renewed") : refused("the lock's lease has run out");
            }
            case "release" -> {
                var _ = locks.remove(node, first);
                yield ok("");
            }
            case "arm" -> {
                if (!arguments.get(1).equals(locks.get(node))) {
                    yield refused("the lock's lease has run out");
                }
                armed.add(first);
                yield ok("");
            }
            case "armed" ->
                armed.contains(first) ? ok("recovers by itself in 30 s at the latest") : refused("not armed");
            case "inject" -> {
                boolean allowed = armed.contains(first) && arguments.get(1).equals(locks.get(node));
                yield allowed ? run.apply(arguments.get(2)) : refused("its recovery is not armed");
            }
            case "act" ->
                first.equals(locks.get(node)) ? run.apply(arguments.get(2)) : refused("the lock's lease has run out");
            case "heal" -> run.apply(arguments.get(1));
            case "disarm" -> {
                armed.remove(first);
                yield ok("disarmed");
            }
            default -> throw new IllegalArgumentException(command.text());
        };
    }

    /** The nodes that were asked to renew the lock, in order. */
    synchronized List<String> renewed() {
        return List.copyOf(renewed);
    }

    /** Lets the leases of all locks expire. */
    synchronized void leasesRunOut() {
        locks.clear();
    }

    private static Shell.Result ok(String text) {
        return new Shell.Result(0, text, "");
    }

    private static Shell.Result refused(String text) {
        return new Shell.Result(NodeGuard.REFUSED, "", text);
    }
}
