package muster.pages.runbook;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;

/**
 * The settings of one site's servers, for the variables in the first block of its pages.
 *
 * @param values the values of each variable, by the name of the server
 */
public record PageSettings(Map<String, Map<String, String>> values) {

    private static final Pattern DEFINITION = Pattern.compile("(?m)^export ([A-Z0-9_]+)=(\\S*)(  #.*)?$");

    public PageSettings {
        values = Map.copyOf(values);
    }

    /** Returns the page with these values instead of the defaults. A value that differs is chosen by the host's name. */
    public String fill(String page) {
        return DEFINITION.matcher(page).replaceAll(line -> {
            Map<String, String> byServer = values.getOrDefault(line.group(1), Map.of());
            List<String> distinct = byServer.values().stream().distinct().toList();
            String comment = line.group(3) == null ? "" : line.group(3);
            return Matcher.quoteReplacement(
                    switch (distinct.size()) {
                        case 0 -> line.group();
                        case 1 -> "export %s=%s%s".formatted(line.group(1), word(distinct.getFirst()), comment);
                        default -> byHost(line.group(1), byServer, comment);
                    });
        });
    }

    private static String byHost(String variable, Map<String, String> byServer, String comment) {
        return byServer.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(each -> "[ \"$(hostname -s)\" != %s ] || %s=%s"
                        .formatted(word(each.getKey().replaceFirst("\\..*", "")), variable, word(each.getValue())))
                .collect(Collectors.joining("\n", "export %s=%s\n".formatted(variable, comment), ""));
    }

    private static String word(String foreign) {
        return ShellCommand.quote(ForeignText.line(foreign));
    }
}
