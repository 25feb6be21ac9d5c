package muster.sites.hosts;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.ServerManager;

/** Asks a PostgreSQL server and its host what manages the server. Read-only. */
public final class HostManagers {

    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private HostManagers() {}

    /**
     * Returns the manager of a server; empty if it has none.
     *
     * @param host a shell on its host
     * @param port the port on which it listens there
     */
    public static Optional<ServerManager> find(Shell host, Member server, int port, PostgresAccess access)
            throws InterruptedException {
        List<String> lines = host.run(HostServerScript.command("programs", server, String.valueOf(port)), DEADLINE)
                .out()
                .lines()
                .toList();
        return ServerManager.find(
                server,
                access,
                new ServerManager.Processes(String.join("", values(lines, "parent ")), values(lines, "program ")));
    }

    /** Describes why Muster leaves a managed server alone. */
    public static String describe(Member server, ServerManager manager) {
        return "%s: %s manages PostgreSQL (%s) and would interfere"
                .formatted(server.name(), manager.title(), manager.evidence());
    }

    private static List<String> values(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
