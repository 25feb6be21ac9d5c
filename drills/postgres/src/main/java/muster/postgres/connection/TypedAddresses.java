package muster.postgres.connection;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.member.Member;

/**
 * Reads addresses as psql does: URIs with several hosts, {@code key=value}, services, socket folders, and libpq's environment variables for what an
 * address leaves out. It also reads JDBC URLs, {@code host:port}, and lists of all these with commas. pgjdbc's own parser knows neither
 * {@code key=value} nor sockets, and ignores parameters that it does not know.
 */
public final class TypedAddresses {

    /** The longest text, far above any real one. */
    private static final int MOST_CHARACTERS = 8_192;

    private static final int LAST_PORT = 65_535;
    private static final String USUAL_SOCKETS = "/var/run/postgresql";
    private static final String JDBC = "jdbc:";

    private static final Pattern KEY_VALUE = Pattern.compile("(?s)\\s*\\w+\\s*=.*");
    private static final Pattern URL =
            Pattern.compile("(?s)(?:([\\w+.-]+)://)?(?:([^/?@]*)@)?([^/?]*)(?:/([^?]*))?(?:\\?(.*))?");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?s)(\\[[^\\]]*\\]|[^:]*)(?::(.*))?");

    /** After such a beginning, a comma leads to another host of the same URI. */
    private static final Pattern GOES_ON = Pattern.compile("(?s)[\\w:]+://[^/?]*|.*[?&](host|hostaddr|port)=[^&]*");

    private static final Set<String> PLACE = Set.of("host", "hostaddr", "port", "dbname", "user", "service");

    /** These select among hosts, name the session or set limits. Muster asks every host, with its own name and limits. */
    private static final Set<String> WITHOUT_EFFECT = Set.of("""
            target_session_attrs load_balance_hosts connect_timeout application_name fallback_application_name client_encoding keepalives \
            keepalives_idle keepalives_interval keepalives_count tcp_user_timeout sslcompression targetServerType loadBalanceHosts \
            hostRecheckSeconds connectTimeout loginTimeout socketTimeout tcpKeepAlive ApplicationName currentSchema prepareThreshold \
            reWriteBatchedInserts""".split(" "));

    /** What a site stores with its addresses. {@link PostgresAccess} has the other variables, for each connection anew. */
    private static final Map<String, String> VARIABLES = Map.of(
            "host", "PGHOST",
            "hostaddr", "PGHOSTADDR",
            "port", "PGPORT",
            "dbname", "PGDATABASE",
            "sslrootcert", "PGSSLROOTCERT",
            "sslcert", "PGSSLCERT",
            "sslkey", "PGSSLKEY");

    private final Map<String, String> environment;

    /** An address that cannot be used. Its message is the reason, and repeats nothing that could be a password. */
    public static final class RefusedAddress extends Exception {
        private static final long serialVersionUID = 1L;

        RefusedAddress(String reason) {
            super(reason);
        }
    }

    public TypedAddresses(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns the variables that name a server without any address; empty if none is set. */
    public List<String> namingVariables() {
        return List.of("PGHOST", "PGHOSTADDR", "PGSERVICE").stream()
                .filter(name -> !environment.getOrDefault(name, "").isEmpty())
                .toList();
    }

    /** Returns the servers that the environment names. */
    public List<Member> ofEnvironment() throws RefusedAddress {
        return servers(new LinkedHashMap<>());
    }

    /**
     * Returns one server for each host of a text. The URI of a server on a socket has the host {@code localhost}, and the folder as its parameter
     * {@code host}.
     */
    public List<Member> parse(String text) throws RefusedAddress {
        if (text.length() > MOST_CHARACTERS) {
            throw new RefusedAddress("it is longer than %d characters".formatted(MOST_CHARACTERS));
        }
        List<Member> servers = new ArrayList<>();
        for (String address : split(text.strip())) {
            if (address.isEmpty()) {
                throw new RefusedAddress("an address is empty");
            }
            Map<String, String> given = KEY_VALUE.matcher(address).matches() ? keyValues(address) : url(address);
            if (given.containsKey("password")) {
                throw new RefusedAddress("it contains a password; use PGPASSWORD or ~/.pgpass");
            }
            servers.addAll(servers(given));
        }
        return servers;
    }

    private static List<String> split(String text) {
        if (KEY_VALUE.matcher(text).matches()) {
            return List.of(text.split(",(?=\\s*\\w+\\s*=|\\s*[\\w:]+://)"));
        }
        List<String> addresses = new ArrayList<>();
        for (String part : text.replaceFirst(",$", "").split(",", -1)) {
            boolean begins = part.matches("(?s)\\s*([\\w:]+://|service=).*|[^/?]*@.*");
            if (!addresses.isEmpty()
                    && !begins
                    && GOES_ON.matcher(addresses.getLast()).matches()) {
                addresses.add(addresses.removeLast() + "," + part.strip());
            } else {
                addresses.add(part.strip());
            }
        }
        return addresses;
    }

    private static Map<String, String> keyValues(String address) throws RefusedAddress {
        return ConnectionString.parse(address)
                .orElseThrow(
                        () -> new RefusedAddress("expected key=value, with single quotes around a value with spaces"))
                .parameters();
    }

    private static Map<String, String> url(String address) throws RefusedAddress {
        Map<String, String> given = new LinkedHashMap<>();
        if (address.startsWith("/")) {
            String[] place = address.split(":(?=\\d+$)", 2);
            given.put("host", place[0]);
            given.put("port", place.length == 1 ? "" : place[1]);
            return given;
        }
        Matcher url = URL.matcher(address.startsWith(JDBC) ? address.substring(JDBC.length()) : address);
        if (!url.matches() || (url.group(1) != null && !url.group(1).matches("postgres(ql)?"))) {
            throw new RefusedAddress("expected postgresql://user@host:port/database");
        }
        List<String> hosts = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        for (String each : url.group(3).split(",", -1)) {
            Matcher place = HOST_AND_PORT.matcher(each);
            hosts.add(place.matches() ? decoded(place.group(1).replaceAll("^\\[|\\]$", "")) : each);
            ports.add(place.matches() && place.group(2) != null ? place.group(2) : "");
        }
        given.put("host", String.join(",", hosts));
        given.put("port", String.join(",", ports));
        given.put("user", url.group(2) == null ? "" : decoded(url.group(2)));
        given.put("dbname", url.group(4) == null ? "" : decoded(url.group(4)));
        for (String parameter :
                url.group(5) == null ? new String[0] : url.group(5).split("&")) {
            String[] parts = parameter.split("=", 2);
            given.put(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
        }
        given.remove("");
        String ssl = given.remove("ssl");
        if (ssl != null && !ssl.equals("false")) {
            given.putIfAbsent("sslmode", address.startsWith(JDBC) ? "verify-full" : "require");
        }
        return given;
    }

    private static String decoded(String text) throws RefusedAddress {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new RefusedAddress("a % is not followed by two hexadecimal digits");
        }
    }

    /** The address comes first, then its service, then the environment. */
    private List<Member> servers(Map<String, String> given) throws RefusedAddress {
        Map<String, String> all = new LinkedHashMap<>(given);
        all.values().removeIf(String::isEmpty);
        String service = all.getOrDefault("service", environment.getOrDefault("PGSERVICE", ""));
        all.remove("service");
        if (!service.isEmpty()) {
            ServiceFiles.of(environment).find(service).forEach(all::putIfAbsent);
            // The password stays in its file, in which each connection finds it by the service's name. Without a name,
            // it would read PGSERVICE.
            if (all.remove("password") != null || !service.equals(environment.getOrDefault("PGSERVICE", service))) {
                all.put("service", service);
            }
        }
        VARIABLES.forEach((name, variable) -> all.putIfAbsent(name, environment.getOrDefault(variable, "")));
        all.values().removeIf(String::isEmpty);
        requireSupported(all);
        String[] hosts =
                all.getOrDefault("hostaddr", all.getOrDefault("host", "")).split(",", -1);
        String[] ports = all.getOrDefault("port", "").split(",", -1);
        if (ports.length != 1 && ports.length != hosts.length) {
            throw new RefusedAddress("it has %d ports for %d hosts".formatted(ports.length, hosts.length));
        }
        List<Member> servers = new ArrayList<>();
        for (int i = 0; i < hosts.length; i++) {
            String host = hosts[i].isEmpty() ? USUAL_SOCKETS : hosts[i];
            var _ = new SecuritySettings(all, environment).attempts(host.startsWith("/"));
            servers.add(server(host, port(ports[ports.length == 1 ? 0 : i]), all));
        }
        return servers;
    }

    private void requireSupported(Map<String, String> all) throws RefusedAddress {
        for (String name : all.keySet()) {
            if (!PLACE.contains(name)
                    && !SecuritySettings.VARIABLES.containsKey(name)
                    && !WITHOUT_EFFECT.contains(name)) {
                throw new RefusedAddress("Muster does not support the parameter " + name);
            }
        }
        String mode = new SecuritySettings(all, environment).get("sslmode");
        if (all.containsKey("hostaddr") && all.containsKey("host") && mode.equals("verify-full")) {
            throw new RefusedAddress("Muster does not support hostaddr with sslmode=verify-full");
        }
    }

    private static int port(String text) throws RefusedAddress {
        int port = text.isEmpty()
                ? ServerAddress.USUAL_PORT
                : text.strip().matches("\\d{1,5}") ? Integer.parseInt(text.strip()) : 0;
        if (port < 1 || port > LAST_PORT) {
            throw new RefusedAddress("the port is not a number from 1 to %d".formatted(LAST_PORT));
        }
        return port;
    }

    private static Member server(String place, int port, Map<String, String> all) throws RefusedAddress {
        boolean socket = place.startsWith("/");
        String host = socket ? "localhost" : place.contains(":") ? "[" + place + "]" : place;
        Map<String, String> query = new LinkedHashMap<>(all);
        query.keySet().removeIf(name -> !SecuritySettings.VARIABLES.containsKey(name) && !name.equals("service"));
        if (socket) {
            query.put("host", place);
        }
        String text = "postgresql://%s%s:%d/%s%s"
                .formatted(
                        all.containsKey("user") ? encoded(all.getOrDefault("user", "")) + "@" : "",
                        host,
                        port,
                        encoded(all.getOrDefault("dbname", "postgres")),
                        query.isEmpty()
                                ? ""
                                : query.entrySet().stream()
                                        .map(each -> each.getKey() + "="
                                                + encoded(each.getValue()).replace("%2F", "/"))
                                        .collect(Collectors.joining("&", "?", "")));
        try {
            URI address = URI.create(text);
            if (host.equals(address.getHost())) {
                return new Member("%s:%d".formatted(socket ? place : host, port), host, address);
            }
        } catch (IllegalArgumentException _) {
            // All other parts are encoded, so the host is the reason.
        }
        throw new RefusedAddress(
                "the host is no IP address, no folder of a socket, and no name of letters, digits, dots and hyphens");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
