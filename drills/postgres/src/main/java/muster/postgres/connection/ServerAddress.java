package muster.postgres.connection;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates server addresses. Besides host, port, database and role, an address may contain only TLS parameters. Muster sets all other
 * parameters itself. Passwords are not allowed, because everyone who can read the address would see them.
 */
public final class ServerAddress {

    /** The same names as in libpq's URLs. */
    private static final List<String> PARAMETERS = List.of("sslmode", "sslrootcert", "sslcert", "sslkey");

    private static final List<String> MODES =
            List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

    private static final Pattern USER = Pattern.compile("^(?:[a-z]+://)?([^/?#@]*)@", Pattern.CASE_INSENSITIVE);
    private static final Pattern PASSWORD = Pattern.compile("pass(word|wd|phrase)?\\s*=", Pattern.CASE_INSENSITIVE);

    private ServerAddress() {}

    /** True if a text contains a password where an address could have one. The text need not be a valid address. */
    public static boolean holdsPassword(String text) {
        Matcher user = USER.matcher(text);
        return (user.find() && user.group(1).contains(":"))
                || PASSWORD.matcher(decoded(text)).find();
    }

    /** Removes everything up to the last {@code @}, because it may contain a password. The rest is safe to print. */
    public static String withoutUser(String text) {
        return text.substring(text.lastIndexOf('@') + 1);
    }

    /**
     * Describes the first invalid parameter of an address; empty if all are valid.
     *
     * @param address an address without a password
     */
    public static Optional<String> findInvalidParameter(URI address) {
        for (Map.Entry<String, String> parameter : parameters(address).entrySet()) {
            if (!PARAMETERS.contains(parameter.getKey())) {
                return Optional.of("%s is none of %s".formatted(parameter.getKey(), String.join(", ", PARAMETERS)));
            }
            if (parameter.getKey().equals("sslmode") && !isMode(parameter.getValue())) {
                return Optional.of(
                        "sslmode %s is none of %s".formatted(parameter.getValue(), String.join(", ", MODES)));
            }
        }
        return Optional.empty();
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
