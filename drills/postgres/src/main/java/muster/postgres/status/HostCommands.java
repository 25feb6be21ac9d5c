package muster.postgres.status;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;

/**
 * Commands for servers that Muster knows only by their addresses: psql connects to them, and ssh reaches their hosts.
 *
 * @param reconcile the command that ends a split brain; empty if Muster cannot change these servers
 */
record HostCommands(Optional<Suggestion> reconcile) implements OperatorCommands {

    static final String UNKNOWN_FOLDER = "DATA_DIRECTORY";

    private static final Pattern DEBIAN_FOLDER = Pattern.compile("/var/lib/postgresql/(\\d+)/");

    private static final Pattern DEBIAN_CLUSTER = Pattern.compile("/var/lib/postgresql/(\\d+)/([^/]+)");
    private static final Pattern RED_HAT_FOLDER = Pattern.compile("/var/lib/pgsql/(?:(\\d+)/)?data");

    @Override
    public Suggestion sql(Member server, String role, List<String> statements) {
        return Suggestion.of(
                "psql %s%s", address(server.client(), role, server.client().getPath()), options(statements));
    }

    @Override
    public Suggestion sqlIn(Member server, String role, String database, List<String> statements) {
        URI address = inDatabase(server.client(), database);
        return Suggestion.of(
                "psql %s%s",
                address(address, role, "").replaceFirst("^[^?]*", "$0" + address.getRawPath()), options(statements));
    }

    /** Returns a server's address with another database. */
    static URI inDatabase(URI server, String database) {
        return URI.create("%s://%s/%s%s"
                .formatted(
                        server.getScheme(),
                        server.getRawAuthority(),
                        URLEncoder.encode(database, StandardCharsets.UTF_8).replace("+", "%20"),
                        server.getRawQuery() == null ? "" : "?" + server.getRawQuery()));
    }

    @Override
    public Suggestion onServer(Member server, Suggestion command) {
        return on(server, Suggestion.of("sudo -u postgres %s", command));
    }

    @Override
    public boolean onHosts() {
        return true;
    }

    /** Returns the options of psql that run statements, with a space before each. */
    static Suggestion options(List<String> statements) {
        Suggestion options = Suggestion.of("");
        for (String statement : statements) {
            options = Suggestion.of("%s -c %s", options, statement);
        }
        return options;
    }

    /** Returns a server's address with a role and a path. */
    static String address(URI server, String role, String path) {
        try {
            return new URI(server.getScheme(), role, server.getHost(), server.getPort(), path, server.getQuery(), null)
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("no address of a server: " + server, e);
        }
    }

    /** A WAL sender does not count against {@code max_connections}, and runs SQL too. */
    @Override
    public Suggestion sqlWithoutConnection(Member server, String role, List<String> statements) {
        String address = address(server.client(), role, server.client().getPath());
        return Suggestion.of(
                "psql %s%s",
                address + (address.contains("?") ? "&" : "?") + "replication=database", options(statements));
    }

    @Override
    public Optional<Suggestion> generatedSql(Member server, String role, String query) {
        Suggestion psql = sql(server, role, List.of());
        return Optional.of(Suggestion.of("%s -XAtc %s | %s -f - -c %s", psql, query, psql, AdminSql.RELOAD));
    }

    @Override
    public Advice start(Member server) {
        return Advice.of(on(server, Suggestion.of("sudo systemctl start postgresql")));
    }

    /** No answer from ssh, no process, a process in the state T or D, and a sound one each tell another cause. */
    @Override
    public Advice findSilent(Member server) {
        return Advice.of(on(server, Suggestion.of("ps u -C postgres -C postmaster")));
    }

    /** A server that is down does not tell its data directory, and a guess could hit that of the primary. */
    @Override
    public Advice startAsStandby(Member server) {
        return Advice.of(Suggestion.of(
                "create the empty file standby.signal in the data directory of %s, or it may start as a second primary; then: %s",
                server.name(), start(server).next()));
    }

    @Override
    public Suggestion restart(Member server, String folder, String programs) {
        Matcher debian = DEBIAN_CLUSTER.matcher(folder);
        Matcher redHat = RED_HAT_FOLDER.matcher(folder);
        if (debian.matches()) {
            return on(server, Suggestion.of("sudo pg_ctlcluster %s %s restart", debian.group(1), debian.group(2)));
        }
        if (redHat.matches()) {
            String unit = redHat.group(1) == null ? "postgresql" : "postgresql-" + redHat.group(1);
            return on(server, Suggestion.of("sudo systemctl restart %s", unit));
        }
        return folder.isEmpty() || programs.isEmpty()
                ? on(server, Suggestion.of("sudo systemctl restart postgresql"))
                : on(
                        server,
                        Suggestion.of(
                                "sudo -u postgres %s restart -D %s -l %s",
                                programs + "/pg_ctl", folder, folder + "/server.log"));
    }

    /** Returns a command for a server's host. The remote shell splits it again, so that one with quotes needs another pair. */
    static Suggestion on(Member server, Suggestion command) {
        if (local(server)) {
            return command;
        }
        String host = server.client().getHost();
        return command.text().matches("[\\w @/.-]+")
                ? Suggestion.of("ssh %s %s", host, command)
                : Suggestion.of("ssh %s %s", host, command.text());
    }

    @Override
    public Suggestion log(Member server, String file) {
        // Debian's packages write the log there, and the server does not report it.
        Suggestion tail = file.isEmpty()
                ? Suggestion.of("sudo tail -n 50 /var/log/postgresql/*.log")
                : Suggestion.of("sudo tail -n 50 %s", file);
        return local(server) ? tail : Suggestion.of("ssh %s %s", server.client().getHost(), tail.text());
    }

    @Override
    public Advice rejoin(Rejoin rejoin) {
        return rejoin.by(replaceData(rejoin));
    }

    private static DestructiveStep replaceData(Rejoin rejoin) {
        String folder = rejoin.folder().isEmpty() ? UNKNOWN_FOLDER : rejoin.folder();
        Suggestion rewind = Suggestion.of(
                "stop %s, then run on its host, as the server's user: %s -R -D %s --source-server %s",
                rejoin.server().name(), program("pg_rewind", folder), folder, rejoin.source() + " dbname=postgres");
        Suggestion copy = Suggestion.of(
                "stop %s, move its data directory away, then run on its host, as the server's user: pg_basebackup -R -c fast -D %s -d %s",
                rejoin.server().name(), folder, rejoin.source());
        return new DestructiveStep(
                switch (rejoin.way()) {
                    case REWIND -> rewind;
                    case REWIND_OR_COPY -> Suggestion.of("%s; if it refuses: %s", rewind, copy);
                    case COPY -> copy;
                },
                rejoin.cost());
    }

    /** Returns the path of a program that Debian's packages do not add to PATH. */
    static String program(String name, String folder) {
        Matcher debian = DEBIAN_FOLDER.matcher(folder);
        return debian.lookingAt() ? "/usr/lib/postgresql/%s/bin/%s".formatted(debian.group(1), name) : name;
    }

    private static boolean local(Member server) {
        String host = server.client().getHost();
        return host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
    }
}
