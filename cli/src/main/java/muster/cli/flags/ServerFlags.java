package muster.cli.flags;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.postgres.connection.ServerAddress;
import muster.postgres.connection.TypedAddresses;
import picocli.CommandLine.Option;

/** The flag that selects PostgreSQL servers by their addresses. */
public final class ServerFlags {

    private static final String EXAMPLE = "muster status --servers postgresql://10.0.0.1:5432/postgres";

    @Option(
            names = "--servers",
            paramLabel = "URL",
            description = "PostgreSQL servers, as psql takes them, instead of the lab's. Login: PGUSER, PGPASSWORD.")
    private List<String> servers = new ArrayList<>();

    public boolean given() {
        return !servers.isEmpty();
    }

    /** Returns the servers of the flag, or else those that the environment names. */
    public List<Member> members(Map<String, String> environment) {
        if (given()) {
            return members("--servers", servers, environment, EXAMPLE);
        }
        TypedAddresses addresses = new TypedAddresses(environment);
        try {
            return addresses.ofEnvironment();
        } catch (TypedAddresses.RefusedAddress e) {
            throw UserException.usage(
                    CliError.SERVER_ADDRESS_MALFORMED.with(
                            String.join(", ", addresses.namingVariables()), e.getMessage()),
                    EXAMPLE);
        }
    }

    /** Like {@link #members(String, List, Map, String)}, for servers whose hosts Muster enters. */
    static List<Member> onHosts(
            String flag, List<String> values, Map<String, String> environment, @CompileTimeConstant String example) {
        List<Member> members = members(flag, values, environment, example);
        for (Member member : members) {
            if (ServerAddress.socketFolder(member.client()).isPresent()) {
                throw UserException.usage(
                        CliError.SERVER_ADDRESS_REJECTED.with(
                                flag, member.name(), "this is a socket, and other servers need a host name"),
                        example);
            }
        }
        return members;
    }

    /**
     * Parses the addresses of servers from a flag's values.
     *
     * @throws UserException if an address is invalid or contains a password; the message does not repeat a password
     */
    private static List<Member> members(
            String flag, List<String> values, Map<String, String> environment, @CompileTimeConstant String example) {
        List<Member> members = new ArrayList<>();
        for (String value : values) {
            if (ServerAddress.holdsPassword(value)) {
                throw UserException.usage(
                        CliError.PASSWORD_IN_SERVER_ADDRESS.with(flag),
                        "remove it from the address and use PGPASSWORD or ~/.pgpass");
            }
            try {
                members.addAll(new TypedAddresses(environment).parse(value));
            } catch (TypedAddresses.RefusedAddress e) {
                throw UserException.usage(CliError.SERVER_ADDRESS_MALFORMED.with(flag, e.getMessage()), example);
            }
        }
        return members;
    }
}
