package muster.pages.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.drill.RunbookStep.Where;

/**
 * A command as a page shows it.
 *
 * @param line the number of its first line, from 1
 * @param section the heading above it
 * @param where the server on which it runs
 * @param changes true if it writes anything: to the cluster, a file or a probe
 * @param text the block without its heading comment
 */
public record PageCommand(int line, String section, Where where, boolean changes, String text) {

    static final String CHANGES = "changes the cluster";

    static final String READS = "only reads";

    /** The first line of the block that sets a page's variables. */
    static final String SETUP = "# sets variables and functions; in each shell";

    private static final Map<Where, String> PLACES = Map.of(
            Where.ANY, "on any server",
            Where.EACH, "on each server",
            Where.OTHERS, "on each server but $SURVIVOR",
            Where.MEMBER, "on the affected server",
            Where.PRIMARY, "on the primary",
            Where.STANDBY, "on the standby");

    private static final String FENCE = "```";

    /** A heading of {@code kubectl}'s columns, such as {@code NODE:.spec.nodeName}, is no example. */
    private static final Pattern EXAMPLE =
            Pattern.compile("\\b(?:CA\\.crt|HOST[123]|NAMESPACE|NODE|POD|PORT|SERVER[123]?|WORKLOAD_URL)\\b(?!:\\.)");

    /** Names a server in words. */
    static String place(Where where) {
        return PLACES.getOrDefault(
                where, "on the " + where.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    /** Returns the commands of a page, in its order. A block of several lines is one command. */
    public static List<PageCommand> of(String page) {
        List<PageCommand> commands = new ArrayList<>();
        List<String> lines = page.lines().toList();
        String section = "";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("## ")) {
                section = line.substring(3);
            } else if (line.startsWith(FENCE)) {
                int end = i + 1;
                while (end < lines.size() && !lines.get(end).startsWith(FENCE)) {
                    end++;
                }
                if (line.equals(FENCE + "sh")) {
                    commands.add(parse(i + 2, section, lines.subList(i + 1, end)));
                }
                i = end;
            }
        }
        return commands;
    }

    /**
     * Returns the commands that only read.
     *
     * @param commands the commands of a page
     * @param verify true for those that verify the recovery, false for those before them
     */
    public static List<PageCommand> reading(List<PageCommand> commands, boolean verify) {
        return commands.stream()
                .filter(command -> !command.changes() && !command.isSetup())
                .filter(command -> command.verifies() == verify)
                .toList();
    }

    /** Returns the commands of a page that set variables for the others, one to a line. */
    public static String setup(List<PageCommand> commands) {
        return commands.stream()
                .filter(PageCommand::isSetup)
                .map(command -> command.text() + "\n")
                .collect(Collectors.joining());
    }

    private static PageCommand parse(int line, String section, List<String> block) {
        String first = block.isEmpty() || !block.getFirst().startsWith("# ") ? "" : block.getFirst();
        boolean changes = first.startsWith("# " + CHANGES) || first.startsWith("# writes a ");
        Optional<Where> where = Stream.of(Where.values())
                .filter(each -> first.endsWith(place(each)))
                .findFirst()
                .or(() -> Stream.of(Where.values())
                        .filter(each -> first.endsWith(" $" + each.name()))
                        .findFirst());
        boolean heading = changes || where.isPresent() || first.startsWith("# " + READS);
        return new PageCommand(
                heading ? line + 1 : line,
                section,
                where.orElse(Where.ANY),
                changes,
                String.join("\n", heading ? block.subList(1, block.size()) : block));
    }

    /** Returns whether it belongs to the part that verifies the recovery. */
    public boolean verifies() {
        return section.equals("Verify");
    }

    /** Returns whether it has a word that the operator must replace first, such as {@code NODE}. Knows those of commands that only read. */
    public boolean hasExample() {
        return EXAMPLE.matcher(text).find();
    }

    /** Returns whether it only sets variables for the commands that follow. */
    public boolean isSetup() {
        return text.startsWith(SETUP) || (!text.isEmpty() && text.lines().allMatch(line -> line.startsWith("export ")));
    }
}
