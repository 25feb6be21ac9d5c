package muster.kubernetes.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The arguments of {@code k3s server}, grouped into flags. They may contain secrets. */
final class ServerOptions {

    private static final String SUBCOMMAND = "server";

    private static final Map<String, String> SHORT_NAMES =
            Map.of("c", "config", "d", "data-dir", "i", "node-ip", "l", "log", "s", "server", "t", "token");

    /** A flag with its value and the words that it was written in. The name of any other argument is empty. */
    private record Flag(String name, String value, List<String> words) {}

    private final List<Flag> flags = new ArrayList<>();

    ServerOptions(List<String> arguments) {
        int subcommand = arguments.indexOf(SUBCOMMAND);
        int at = 0;
        while (at < arguments.size()) {
            String word = arguments.get(at++);
            int equals = word.indexOf('=');
            String name = longName((equals < 0 ? word : word.substring(0, equals)).replaceFirst("^--?", ""));
            if (!word.startsWith("-")) {
                flags.add(new Flag("", word, List.of(word)));
            } else if (equals >= 0) {
                flags.add(new Flag(name, word.substring(equals + 1), List.of(word)));
            } else if (at < arguments.size() && at != subcommand && isValue(name, arguments.get(at))) {
                flags.add(new Flag(name, arguments.get(at), List.of(word, arguments.get(at))));
                at++;
            } else {
                flags.add(new Flag(name, "true", List.of(word)));
            }
        }
    }

    /** Only secrets and the arguments for K3s's components have values that begin with a hyphen. */
    private static boolean isValue(String flag, String next) {
        return !next.startsWith("-") || flag.endsWith("-arg") || flag.endsWith("token") || flag.endsWith("-key");
    }

    static String longName(String name) {
        return SHORT_NAMES.getOrDefault(name, name);
    }

    /** Returns whether these are the arguments of K3s itself, and not those of a program that starts it. */
    boolean startServer() {
        return values("").stream().findFirst().filter(SUBCOMMAND::equals).isPresent();
    }

    /** Returns every value of a flag, in order. */
    List<String> values(String name) {
        return flags.stream()
                .filter(flag -> flag.name().equals(name))
                .map(Flag::value)
                .toList();
    }

    /** Returns the arguments as they were written, except these flags. */
    List<String> without(Set<String> names) {
        return flags.stream()
                .filter(flag -> !names.contains(flag.name()))
                .flatMap(flag -> flag.words().stream())
                .toList();
    }
}
