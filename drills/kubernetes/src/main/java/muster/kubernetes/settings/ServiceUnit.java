package muster.kubernetes.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command and the environment with which systemd starts the unit {@code k3s}. Both may contain secrets. */
final class ServiceUnit {

    private static final Pattern SPECIFIER = Pattern.compile("%([%A-Za-z])");

    private final SettingsSources sources;
    private final Map<String, List<String>> lists = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();

    ServiceUnit(SettingsSources sources) {
        this.sources = sources;
        for (String path : sources.unitFiles()) {
            for (Map.Entry<String, String> assignment : SystemdSyntax.service(sources.text(path))) {
                List<String> values = lists.computeIfAbsent(assignment.getKey(), _ -> new ArrayList<>());
                if (assignment.getValue().isEmpty()) {
                    values.clear();
                } else {
                    values.add(assignment.getValue());
                }
            }
        }
        for (String assignment : words("Environment")) {
            int equals = assignment.indexOf('=');
            if (equals > 0) {
                environment.put(assignment.substring(0, equals), assignment.substring(equals + 1));
            }
        }
        for (String file : lists.getOrDefault("EnvironmentFile", List.of())) {
            String path = withoutSpecifiers(file.replaceFirst("^-", ""));
            if (path.matches(".*[*?\\[].*")) {
                sources.problem("its unit names environment files by the pattern " + path);
            }
            environment.putAll(SystemdSyntax.environment(sources.text(path)));
        }
        words("UnsetEnvironment").forEach(environment::remove);
    }

    Map<String, String> environment() {
        return environment;
    }

    /** Returns the program and its arguments; empty if there is no unit. */
    List<String> command() {
        List<String> words = words("ExecStart");
        if (words.isEmpty()) {
            return words;
        }
        String program = words.getFirst().replaceFirst("^[-@:+!]+", "");
        String prefixes = words.getFirst().substring(0, words.getFirst().length() - program.length());
        List<String> arguments = words.subList(Math.min(words.size(), prefixes.contains("@") ? 2 : 1), words.size());
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(prefixes.contains(":") ? arguments : SystemdSyntax.expand(arguments, environment));
        return command;
    }

    /** Returns the directory against which the server resolves relative paths. */
    String directory() {
        List<String> directories = lists.getOrDefault("WorkingDirectory", List.of());
        return directories.isEmpty()
                ? "/"
                : withoutSpecifiers(directories.getLast().replaceFirst("^-", ""));
    }

    private List<String> words(String key) {
        return lists.getOrDefault(key, List.of()).stream()
                .flatMap(value -> SystemdSyntax.words(value).stream())
                .map(word -> withoutSpecifiers(word.replace("\0", "")))
                .toList();
    }

    private String withoutSpecifiers(String word) {
        return SPECIFIER
                .matcher(word)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "%" -> "%";
                            case "H" -> sources.host();
                            case "l" -> sources.host().replaceFirst("\\..*", "");
                            case "n" -> "k3s.service";
                            case "N", "p" -> "k3s";
                            default -> {
                                sources.problem("its unit has the specifier " + found.group());
                                yield found.group();
                            }
                        }));
    }
}
