package muster.postgres.status;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code synchronous_standby_names} asks for.
 *
 * @param quorum true for {@code ANY}: the first to confirm count, so that each commit may be on other standbys
 * @param count how many standbys must confirm a commit; 0 if the setting is empty
 * @param names the list of candidates, as written
 */
public record SynchronousStandbys(boolean quorum, int count, String names) {

    static final String SETTING = "synchronous_standby_names";

    private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^\\s,]+");

    private static final Pattern COUNTED =
            Pattern.compile("(?:(ANY|FIRST)\\s+)?(\\d{1,9})\\s*\\((.*)\\)", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** Parses a value that the server has accepted. A plain list means {@code FIRST 1}. */
    public static SynchronousStandbys parse(String setting) {
        Matcher counted = COUNTED.matcher(setting.strip());
        return counted.matches()
                ? new SynchronousStandbys(
                        "ANY".equalsIgnoreCase(counted.group(1)),
                        Integer.parseInt(counted.group(2)),
                        counted.group(3).strip())
                : new SynchronousStandbys(false, setting.isBlank() ? 0 : 1, setting.strip());
    }

    /** Returns the candidates without their quotes. */
    List<String> candidates() {
        return NAME.matcher(names)
                .results()
                .map(name ->
                        name.group(1) == null ? name.group() : name.group(1).replace("\"\"", "\""))
                .toList();
    }

    /** True if a standby with this {@code application_name} may confirm commits. */
    boolean admits(String name) {
        return candidates().stream().anyMatch(each -> each.equals("*") || each.equalsIgnoreCase(name));
    }

    /** Returns the setting with further candidates. */
    String including(List<String> more) {
        Stream<String> quoted = more.stream().distinct().map(name -> "\"%s\"".formatted(name.replace("\"", "\"\"")));
        return new SynchronousStandbys(
                        quorum, count, Stream.concat(Stream.of(names), quoted).collect(Collectors.joining(", ")))
                .with(count);
    }

    /** Returns the setting that asks for fewer of the same candidates; for none, the empty setting. */
    String with(int fewer) {
        return fewer == 0 ? "" : "%s %d (%s)".formatted(quorum ? "ANY" : "FIRST", fewer, names);
    }
}
