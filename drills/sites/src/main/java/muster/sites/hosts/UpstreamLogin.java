package muster.sites.hosts;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.postgres.connection.ConnectionString;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.standby.StandbySource;
import muster.postgres.reconcile.standby.StandbyState;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;

/**
 * How a server on a plain host connects to the primary that it will follow. Each login was accepted by the primary when this was created.
 *
 * @param replication the login for pg_basebackup and for streaming
 * @param slot the replication slot on the primary
 */
public record UpstreamLogin(ConnectionString replication, String slot) {

    /** The host in PostgreSQL's message about {@code pg_hba.conf}, in any language. */
    private static final Pattern REFUSED_HOST = Pattern.compile("pg_hba\\.conf.*?([0-9a-fA-F]+[.:][0-9a-fA-F.:]+)");

    /** Forbids sending the password in clear text or as an MD5 hash. libpq 15 and older ignore this. */
    private static final String NO_PASSWORD_SENT = "!password,!md5";

    /** Parameters that belong to one server, or that its WAL receiver sets itself. */
    private static final List<String> ANOTHER_SERVERS =
            List.of("host", "hostaddr", "port", "dbname", "replication", "application_name", "target_session_attrs");

    /**
     * Finds the logins, and tries them from one host.
     *
     * @param script runs the attempts
     * @param access the credentials of a superuser
     * @param primary the primary
     * @param place the address of the primary
     * @param servers all servers; their settings may contain a login for replication
     */
    public record Search(
            HostServerScript script,
            PostgresAccess access,
            Member primary,
            PlainHosts.Server place,
            List<Member> servers) {

        /**
         * Returns the login for pg_rewind.
         *
         * @param server a server that is running or stopped
         * @throws UserException if the primary refuses the server's host
         */
        public ConnectionString superuser(Member server) throws InterruptedException {
            ConnectionString login = with(upstream(server), new StandbySource(primary, access).login())
                    .with("require_auth", NO_PASSWORD_SENT);
            refusal(server, login, "sql").ifPresent(refused -> {
                throw refused;
            });
            return login;
        }

        private ConnectionString upstream(Member server) throws InterruptedException {
            return ConnectionString.empty().with("host", address(server)).with("port", String.valueOf(place.port()));
        }

        /**
         * Returns the login for replication.
         *
         * @param server a server that is running or stopped
         * @throws UserException if the primary refuses the server's host
         */
        public UpstreamLogin from(Member server) throws InterruptedException {
            StandbySource source = new StandbySource(primary, access);
            ConnectionString upstream = upstream(server);
            List<UserException> refusals = new ArrayList<>();
            for (ConnectionString known : known(server, source)) {
                ConnectionString replication = with(upstream, known);
                Optional<UserException> refused = source.mayReplicate(known.get("user"))
                        ? refusal(server, replication, "replication")
                        : Optional.of(new UserException(
                                SiteError.ROLE_WITHOUT_REPLICATION.with(known.get("user"), primary.name()),
                                Suggestion.of(
                                        "on %s, run: ALTER ROLE \"%s\" REPLICATION; then: %s",
                                        primary.name(), known.get("user"), script.command())));
                if (refused.isEmpty()) {
                    return new UpstreamLogin(replication, slot(server));
                }
                refusals.add(refused.get());
            }
            throw refusals.getFirst();
        }

        private static ConnectionString with(ConnectionString upstream, ConnectionString login) {
            ConnectionString all = login.without(ANOTHER_SERVERS);
            return all.with("host", upstream.get("host")).with("port", upstream.get("port"));
        }

        /** Prefers the address that the operator gave. It may be a tunnel's or the loopback's, which the host cannot use. */
        private String address(Member server) throws InterruptedException {
            if (sharesMachine(server)) {
                return script.fact(primary, place.port(), "listens");
            }
            Set<String> addresses = new LinkedHashSet<>();
            Stream.of(URI.create(place.url()).getHost(), place.address())
                    .filter(each -> !each.startsWith("127.") && !each.equals("localhost"))
                    .forEach(addresses::add);
            addresses.addAll(
                    List.of(script.fact(primary, place.port(), "addresses").split(" ")));
            List<String> words = new ArrayList<>(List.of(String.valueOf(place.port())));
            words.addAll(addresses);
            try {
                return script.done(server, "find-address", words);
            } catch (ClusterException e) {
                throw new UserException(
                        SiteError.LOGIN_FAILED.with(String.valueOf(e.getMessage())),
                        Suggestion.of(
                                "see listen_addresses on %s and the firewalls; then: %s",
                                primary.name(), script.command()),
                        e);
            }
        }

        private boolean sharesMachine(Member server) throws InterruptedException {
            String identity = "identity " + script.fact(primary, place.port(), "identity");
            return script.run(server, "facts", List.of(String.valueOf(place.port())))
                    .out()
                    .lines()
                    .anyMatch(identity::equals);
        }

        /** Returns the logins that may replicate: those that standbys use or have used, and then the operator's. */
        private List<ConnectionString> known(Member server, StandbySource source) throws InterruptedException {
            List<String> settings = new ArrayList<>(List.of(script.recorded(server, "primary_conninfo")));
            Stream.concat(Stream.of(primary), servers.stream())
                    .distinct()
                    .filter(other -> !other.equals(server))
                    // The first connection of a process may take longer than a busy server is given.
                    .forEach(other -> StandbyState.ask(other, access)
                            .or(() -> StandbyState.ask(other, access))
                            .map(StandbyState::upstream)
                            .ifPresent(settings::add));
            return Stream.concat(
                            settings.stream()
                                    .flatMap(text -> ConnectionString.parse(text).stream())
                                    .filter(login -> !login.get("user").isEmpty()),
                            Stream.of(source.login()))
                    .toList();
        }

        private Optional<UserException> refusal(Member server, ConnectionString login, String mode)
                throws InterruptedException {
            List<String> words = new ArrayList<>(List.of(mode));
            words.addAll(login.variables());
            Shell.Result result = script.run(server, "reaches", words);
            if (result.ok()) {
                return Optional.empty();
            }
            String text = result.errorText();
            String role = login.get("user");
            if (!text.contains("pg_hba.conf")) {
                return Optional.of(new UserException(
                        SiteError.LOGIN_REJECTED.with(primary.name(), server.name(), role, text),
                        Suggestion.of("correct the login (PGUSER, PGPASSWORD), then: %s", script.command())));
            }
            Matcher host = REFUSED_HOST.matcher(text);
            String address = host.find() ? host.group(1) : "ADDRESS";
            String database = mode.equals("sql") ? "postgres" : "replication";
            return Optional.of(new UserException(
                    SiteError.LOGIN_NOT_IN_HBA.with(
                            primary.name(), server.name(), role, mode.equals("sql") ? "pg_rewind" : "replication"),
                    Suggestion.of(
                            "add to %s on %s: host %s %s %s scram-sha-256; run SELECT pg_reload_conf() there, then: %s",
                            new StandbySource(primary, access).accessFile(),
                            primary.name(),
                            database,
                            role,
                            address + (address.contains(":") ? "/128" : "/32"),
                            script.command())));
        }

        /** Reuses the server's own slot, because an unused one would retain WAL forever. */
        private String slot(Member server) throws InterruptedException {
            String own = script.recorded(server, "primary_slot_name");
            return own.isEmpty() ? server.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "_") : own;
        }
    }

    /** Returns the lines for {@code postgresql.auto.conf}. */
    public List<String> settings() {
        return List.of(
                "primary_conninfo = '%s'"
                        .formatted(replication.text().replace("\\", "\\\\").replace("'", "''")),
                "primary_slot_name = '%s'".formatted(slot));
    }
}
