package muster.applications.probe;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.applications.error.ApplicationError;
import muster.engine.application.ProbeSecrets;
import muster.engine.application.ProbeSettings;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;

/**
 * What a probe calls, with its variables filled in. It may hold secrets, so it is never shown.
 *
 * @param path for HTTP, the path with the query; for DNS, the name to resolve
 * @param headers the lines of an HTTP request, Host first
 */
public record ProbeAddress(Scheme scheme, String host, int port, String path, List<String> headers) {

    private static final int LONGEST = 8_192;
    private static final int HIGHEST_PORT = 65_535;
    private static final int LONGEST_NAME = 253;
    private static final Pattern URL = Pattern.compile(
            "(?i)(?<scheme>https?|tcp|dns)://(?:(?<login>[^/?#]*)@)?(?<place>[^/?#]*)(?<path>[^#]*)(?:#.*)?");
    private static final Pattern PLACE =
            Pattern.compile("(?:\\[(?<six>[\\p{XDigit}:.]+)]|(?<host>\\w[\\w.-]*))(?::(?<port>\\d{1,5}))?");
    private static final Pattern HEADER = Pattern.compile("[\\w-]+:[^\\p{Cntrl}]*");
    private static final Pattern DNS_NAME = Pattern.compile("/[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");

    /** The protocols, with their usual ports. */
    public enum Scheme {
        HTTP(80),
        HTTPS(443),
        TCP(0),
        DNS(53);

        private final int port;

        Scheme(int port) {
            this.port = port;
        }
    }

    /**
     * Parses the URL and the headers of a probe, of at most 8 192 characters each.
     *
     * @param variables returns the value of a variable; null if it is not set
     * @throws UserException if they are invalid; the message quotes no secret
     */
    public static ProbeAddress of(ProbeSettings probe, Function<String, @Nullable String> variables) {
        UnaryOperator<String> filled = text -> fill(probe, text, variables);
        Matcher url = URL.matcher(probe.url());
        require(probe.url().length() <= LONGEST, probe, "its URL is too long");
        require(url.matches(), probe, "its URL must begin with http://, https://, tcp:// or dns://");
        Scheme scheme = Scheme.valueOf(url.group("scheme").toUpperCase(Locale.ROOT));
        Matcher place = PLACE.matcher(filled.apply(url.group("place")));
        require(place.matches(), probe, "its URL needs a host, as HOST or HOST:PORT");
        int port = place.group("port") == null ? scheme.port : Integer.parseInt(place.group("port"));
        require(port > 0 && port <= HIGHEST_PORT, probe, "its URL needs a port from 1 to 65535");
        String host = Objects.requireNonNullElse(place.group("six"), place.group("host"));
        String path = filled.apply(url.group("path"));
        if (scheme == Scheme.TCP || scheme == Scheme.DNS) {
            require(
                    probe.headers().isEmpty()
                            && probe.status() == null
                            && probe.contains() == null
                            && probe.ca() == null
                            && url.group("login") == null,
                    probe,
                    "only HTTP has a login, headers, a status, a body and certificates");
            require(scheme == Scheme.DNS || path.length() <= 1, probe, "TCP has no path");
            require(
                    scheme == Scheme.TCP
                            || (path.length() <= LONGEST_NAME + 1
                                    && DNS_NAME.matcher(path).matches()),
                    probe,
                    "its URL needs a name to resolve, as dns://SERVER/NAME");
            return new ProbeAddress(scheme, host, port, path.replaceFirst("/", ""), List.of());
        }
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("host", "Host: " + place.group());
        headers.put("user-agent", "User-Agent: muster-probe");
        headers.put("accept", "Accept: */*");
        if (url.group("login") != null) {
            String login = URLDecoder.decode(
                    url.group("login").replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
                    StandardCharsets.UTF_8);
            headers.put(
                    "authorization",
                    "Authorization: Basic "
                            + Base64.getEncoder()
                                    .encodeToString(filled.apply(login).getBytes(StandardCharsets.UTF_8)));
        }
        for (String header : probe.headers().stream().map(filled).toList()) {
            require(
                    header.length() <= LONGEST && HEADER.matcher(header).matches(),
                    probe,
                    "a header must be one line, as \"Name: value\"");
            headers.put(header.substring(0, header.indexOf(':')).toLowerCase(Locale.ROOT), header);
        }
        headers.put("connection", "Connection: close");
        return new ProbeAddress(
                scheme, host, port, encoded(path.startsWith("/") ? path : "/" + path), List.copyOf(headers.values()));
    }

    public boolean http() {
        return scheme == Scheme.HTTP || scheme == Scheme.HTTPS;
    }

    /** The name by which an ingress controller and TLS choose the application. */
    public String virtualHost() {
        return http() ? headers.getFirst().substring("Host:".length()).strip().replaceAll(":\\d+$|[\\[\\]]", "") : host;
    }

    @Override
    public String toString() {
        return scheme.toString();
    }

    private static String fill(ProbeSettings probe, String text, Function<String, @Nullable String> variables) {
        return ProbeSecrets.VARIABLE
                .matcher(text)
                .replaceAll(variable -> Matcher.quoteReplacement(Optional.ofNullable(variables.apply(variable.group(1)))
                        .orElseThrow(() -> UserException.usage(
                                ApplicationError.PROBE_VARIABLE_MISSING.with(probe.name(), variable.group(1)),
                                Suggestion.of("export %s=VALUE", variable.group(1))))));
    }

    private static String encoded(String path) {
        StringBuilder ascii = new StringBuilder();
        for (byte each : path.getBytes(StandardCharsets.UTF_8)) {
            ascii.append(each > ' ' && each <= '~' ? Character.toString(each) : "%%%02X".formatted(each));
        }
        return ascii.toString();
    }

    private static void require(boolean valid, ProbeSettings probe, String problem) {
        if (!valid) {
            throw invalid(probe.name(), problem);
        }
    }

    /** Returns the error for a probe that cannot run as it is written. */
    public static UserException invalid(String probe, String problem) {
        return UserException.usage(ApplicationError.INVALID_PROBE.with(probe, problem), "muster site probe --help");
    }
}
