package muster.postgres.connection;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parameters of a connection in libpq's format, such as {@code host=10.0.0.1 user=repl}. The setting {@code primary_conninfo} has this
 * format. May contain a password. Immutable.
 */
public final class ConnectionString {

    private static final Pattern PARAMETER = Pattern.compile(
            "\\s*([A-Za-z_]+)\\s*=\\s*(?:'((?:[^'\\\\]++|\\\\.)*+)'|((?:[^\\s'\\\\]++|\\\\.)*+))(?=\\s|$)");

    /** The parameters of libpq that have an environment variable, and that a program on another host needs. */
    private static final Map<String, String> VARIABLES = Map.ofEntries(
            Map.entry("host", "PGHOST"),
            Map.entry("port", "PGPORT"),
            Map.entry("user", "PGUSER"),
            Map.entry("password", "PGPASSWORD"),
            Map.entry("passfile", "PGPASSFILE"),
            Map.entry("sslmode", "PGSSLMODE"),
            Map.entry("sslrootcert", "PGSSLROOTCERT"),
            Map.entry("sslcert", "PGSSLCERT"),
            Map.entry("sslkey", "PGSSLKEY"),
            Map.entry("sslcrl", "PGSSLCRL"),
            Map.entry("ssl_min_protocol_version", "PGSSLMINPROTOCOLVERSION"),
            Map.entry("channel_binding", "PGCHANNELBINDING"),
            Map.entry("gssencmode", "PGGSSENCMODE"),
            Map.entry("krbsrvname", "PGKRBSRVNAME"),
            Map.entry("require_auth", "PGREQUIREAUTH"),
            Map.entry("connect_timeout", "PGCONNECT_TIMEOUT"));

    private final Map<String, String> parameters;

    private ConnectionString(Map<String, String> parameters) {
        this.parameters = parameters;
    }

    /** Returns a connection string without parameters. */
    public static ConnectionString empty() {
        return new ConnectionString(Map.of());
    }

    /** Parses a connection string; empty if it has no parameters, or is a URL or invalid. */
    public static Optional<ConnectionString> parse(String text) {
        Map<String, String> parameters = new LinkedHashMap<>();
        Matcher matcher = PARAMETER.matcher(text);
        int end = 0;
        while (matcher.find(end) && matcher.start() == end) {
            String value = matcher.group(2) == null ? matcher.group(3) : matcher.group(2);
            parameters.put(matcher.group(1), value.replaceAll("\\\\(.)", "$1"));
            end = matcher.end();
        }
        return parameters.isEmpty() || !text.substring(end).isBlank()
                ? Optional.empty()
                : Optional.of(new ConnectionString(parameters));
    }

    /** Returns the value of a parameter; empty if it is not set. */
    public String get(String name) {
        return parameters.getOrDefault(name, "");
    }

    Map<String, String> parameters() {
        return new LinkedHashMap<>(parameters);
    }

    /** Returns a copy with this parameter. */
    public ConnectionString with(String name, String value) {
        Map<String, String> changed = new LinkedHashMap<>(parameters);
        changed.put(name, value);
        return new ConnectionString(changed);
    }

    /** Returns a copy without these parameters. */
    public ConnectionString without(List<String> names) {
        Map<String, String> changed = new LinkedHashMap<>(parameters);
        changed.keySet().removeAll(names);
        return new ConnectionString(changed);
    }

    /** Returns the text for libpq. It contains the password, if there is one. */
    public String text() {
        return parameters.entrySet().stream()
                .map(each -> "%s='%s'"
                        .formatted(
                                each.getKey(),
                                each.getValue().replace("\\", "\\\\").replace("'", "\\'")))
                .collect(Collectors.joining(" "));
    }

    /** Returns the environment variables for libpq's programs, each as {@code NAME=VALUE}. */
    public List<String> variables() {
        List<String> variables = new ArrayList<>();
        parameters.forEach((name, value) -> {
            String variable = VARIABLES.get(name);
            if (variable != null) {
                variables.add(variable + "=" + value);
            }
        });
        return variables;
    }

    /** Omits all values except the host and the user. */
    @Override
    public String toString() {
        return "%s as %s".formatted(get("host"), get("user"));
    }
}
