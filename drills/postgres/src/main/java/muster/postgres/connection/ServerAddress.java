package muster.postgres.connection;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URI of one server, as {@link TypedAddresses} makes it. Besides host, port, database and role, it has only TLS parameters, the folder of a
 * socket, and the service that has its password. A password is not allowed, because everyone who can read the address would see it.
 */
public final class ServerAddress {

    static final int USUAL_PORT = 5432;

    static final List<String> MODES = List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

    private static final Pattern USER = Pattern.compile("(?:^|,|://)([^/?#@,]*(?::(?!\\d+,)[^/?#@]*)?)@");
    private static final Pattern PASSWORD = Pattern.compile("pass(word|wd|phrase)?\\s*=", Pattern.CASE_INSENSITIVE);

    private ServerAddress() {}

    /** True if a text contains a password where an address could have one. The text need not be a valid address. */
    public static boolean holdsPassword(String text) {
        return USER.matcher(text).results().anyMatch(user -> user.group(1).contains(":"))
                || PASSWORD.matcher(decoded(text)).find();
    }

    /** Returns the folder of the server's Unix socket; empty if it is reached by TCP. */
    public static Optional<String> socketFolder(URI address) {
        return Optional.ofNullable(parameters(address).get("host"));
    }

    /** True if libpq accepts this value for {@code sslmode}. */
    public static boolean isMode(String word) {
        return MODES.contains(word);
    }

    /** Returns the parameters of an address by name. */
    static Map<String, String> parameters(URI address) {
        Map<String, String> parameters = new LinkedHashMap<>();
        String query = address.getRawQuery();
        if (query == null || query.isEmpty()) {
            return parameters;
        }
        for (String each : query.split("&", -1)) {
            String[] parts = each.split("=", 2);
            parameters.put(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
        }
        return parameters;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
