package muster.cli.flags;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import muster.engine.history.Member;
import muster.postgres.connection.ServerAddress;
import picocli.CommandLine.Option;

/** The flag that selects PostgreSQL servers by their addresses. */
public final class ServerFlags {

    private static final String EXAMPLE = "muster status --servers postgresql://10.0.0.1:5432/postgres";
    private static final int PORT = 5432;

    @Option(
            names = "--servers",
            split = ",",
            paramLabel = "URL",
            description = "PostgreSQL servers to read from, instead of the lab's. Login: PGUSER, PGPASSWORD.")
    private List<String> servers = new ArrayList<>();

    public boolean given() {
        return !servers.isEmpty();
    }

    public List<Member> members() {
        return servers.stream().map(each -> member("--servers", each, EXAMPLE)).toList();
    }

    /**
     * Parses the address of a server from a flag's value.
     *
     * @throws UserException if the address is invalid or contains a password; the message does not repeat a password
     */
    static Member member(String flag, String server, @CompileTimeConstant String example) {
        if (ServerAddress.holdsPassword(server)) {
            throw UserException.usage(
                    CliError.PASSWORD_IN_SERVER_ADDRESS.with(flag),
                    "remove it from the address and use PGPASSWORD or ~/.pgpass");
        }
        URI given = parse(flag, example, server.contains("://") ? server : "postgresql://" + server);
        String shown = ServerAddress.withoutUser(server);
        boolean known = "postgresql".equals(given.getScheme()) || "postgres".equals(given.getScheme());
        if (!known || given.getHost() == null) {
            throw UserException.usage(CliError.INVALID_SERVER_ADDRESS.with(flag, shown), example);
        }
        ServerAddress.findInvalidParameter(given).ifPresent(mistake -> {
            throw UserException.usage(
                    CliError.SERVER_ADDRESS_REJECTED.with(flag, shown, mistake),
                    "postgresql://10.0.0.1:5432/postgres?sslmode=verify-full");
        });
        int port = given.getPort() > 0 ? given.getPort() : PORT;
        String database = given.getPath().length() > 1 ? given.getPath() : "/postgres";
        try {
            URI whole =
                    new URI("postgresql", given.getUserInfo(), given.getHost(), port, database, given.getQuery(), null);
            return new Member("%s:%d".formatted(given.getHost(), port), given.getHost(), whole);
        } catch (URISyntaxException e) {
            throw UserException.usage(CliError.ENDPOINT_MALFORMED.with(flag, shown, e.getReason()), example);
        }
    }

    private static URI parse(String flag, @CompileTimeConstant String example, String address) {
        try {
            return new URI(address);
        } catch (URISyntaxException e) {
            throw UserException.usage(CliError.SERVER_ADDRESS_MALFORMED.with(flag, e.getReason()), example);
        }
    }
}
