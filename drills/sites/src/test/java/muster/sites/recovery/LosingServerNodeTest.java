package muster.sites.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.pods.ServerPod;
import muster.kubernetes.site.PodServer;
import muster.kubernetes.site.PodSite;
import muster.kubernetes.site.ServerSite;
import muster.postgres.connection.PostgresAccess;
import org.junit.jupiter.api.Test;

/** The losing server of a split brain, with data that take a day to copy. */
final class LosingServerNodeTest {

    private static final Duration DAY = Duration.ofDays(1);
    private static final List<String> COPYING = List.of("keep-as", "rewind-to", "copy-of", "rejoin");

    private final PodSite site = new PodSite(
            new PodSite.PodPlace(
                    new ServerSite.Identity("home", "cluster", List.of("n1", "n2", "n3")), List.of(), PodSet.USUAL),
            List.of(server(0), server(1), server(2)),
            (ShellOnlyAccess) node -> LosingServerNodeTest::run,
            (node, fault) -> {},
            Duration.ofMillis(1));

    private final LosingServerNode node = new LosingServerNode(
            new ReconciledServers(
                    site,
                    PostgresAccess.lab(),
                    (verb, server, words) -> ShellCommand.of("sh", verb),
                    (server, terminal, verb, words) -> List.of(),
                    ReconciledServers.COMMAND,
                    Map.of()),
            "pg-0",
            "pg-1");

    private static PodServer server(int ordinal) {
        URI client = URI.create("postgresql://127.0.0.1:1/postgres");
        return new PodServer(
                new ServerPod("pg-" + ordinal, "uid-" + ordinal, "n" + (ordinal + 1), "10.42.0." + (ordinal + 1)),
                client,
                client);
    }

    private static Shell.Result run(ShellCommand command, Duration deadline) {
        String verb = command.words().getLast();
        if (COPYING.contains(verb) && deadline.compareTo(DAY) < 0) {
            throw new ClusterException(FakeError.FAILED.with("%s was killed after %s".formatted(verb, deadline)));
        }
        return new Shell.Result(0, verb, "");
    }

    @Test
    void dataCopy_hasATimeoutOfAtLeastADay() throws InterruptedException {
        assertThat(node.keep("kept-1")).isEqualTo("keep-as");
        assertThat(node.rewind(false).done()).isTrue();
        assertThat(node.reseed()).isEqualTo("copy-of");
        assertThat(node.follow()).contains("rejoin");
    }
}
