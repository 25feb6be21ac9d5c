package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.fault.HostileTextContract;
import muster.engine.member.Timers;
import muster.kubernetes.ApiServers;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.doctor.NodeCheckup;
import muster.kubernetes.hosts.HostSurvey;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.pods.ServerPod;
import muster.kubernetes.postgres.ManagedPod;
import muster.kubernetes.postgres.PostgresManager;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.PlannedStep;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import org.junit.jupiter.api.Nested;

/** Tests every kind of site with text from its cluster that would run a program. */
class HostileTextTest {

    private static final URI CLIENT = URI.create("https://127.0.0.1:2379");
    private static final Duration AMPLE = Duration.ofSeconds(30);

    /** Writes a unit that takes the data directory from its environment, where every character can be escaped. */
    private static final ShellCommand INSTALL = ShellCommand.script("""
            printf 'DATA="%s"\\n' "$(printf '%s.' "$1" | sed 's/[\\\\"]/\\\\&/g')" | sed '$s/\\."$/"/' >/etc/k3s.env
            printf '[Service]\\nEnvironmentFile=/etc/k3s.env\\nExecStart=/bin/k3s server -d ${DATA}\\n' >/etc/systemd/system/k3s.service
            """);

    private static ServerSite.Identity identity(String text, Stream<String> nodes) {
        return new ServerSite.Identity("home " + text, "cluster " + text, nodes.toList());
    }

    private static List<SiteServer> servers(String text) {
        return Stream.of("n1", "n2", "n3")
                .map(node -> new SiteServer(node + text, "10.0.0.1" + text, CLIENT, "/var/lib/k3s " + text))
                .toList();
    }

    /** Creates data that the scripts look for, so that they run as far as possible. */
    private static void fill(List<SiteServer> servers, Function<String, Shell> shells) {
        for (SiteServer server : servers) {
            try {
                var _ = shells.apply(server.node())
                        .run(ShellCommand.of("mkdir", "-p", server.data() + "/server/db/etcd/member/wal"), AMPLE);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Sites whose servers each run one systemd unit. */
    abstract static class Servers extends HostileTextContract {

        abstract ServerUnit unit();

        @Override
        protected Site site(String text) {
            List<SiteServer> servers = servers(text);
            fill(servers, this::shell);
            return new ServerSite(
                    identity(text, servers.stream().map(SiteServer::node)),
                    unit(),
                    servers,
                    new Timers(Duration.ofMillis(500), Duration.ofSeconds(5)),
                    (ShellOnlyAccess) this::shell,
                    FaultPolicy.inspecting(),
                    ManualStep.unattended(),
                    folder);
        }
    }

    @Nested
    class K3sServers extends Servers {
        @Override
        ServerUnit unit() {
            return ServerUnit.K3S;
        }

        @Override
        protected List<Question> questions(String text) {
            SiteServer server = servers(text).getFirst();
            Shell shell = shell(server.node());
            return List.of(
                    new Question("checkup", () -> NodeCheckup.of(server.node(), shell, server.data())),
                    new Question("recovery", () -> recover(text)));
        }

        private void recover(String text) throws InterruptedException {
            List<SiteServer> servers = servers(text);
            fill(servers, this::shell);
            var _ = shell(servers.getFirst().node())
                    .run(INSTALL.with(servers.getFirst().data()), AMPLE);
            RecoveryEntry.Started startEntry = new RecoveryEntry.Started(
                    "20261121T064905Z",
                    "home",
                    Instant.now(),
                    servers.getFirst().node(),
                    "",
                    servers.stream()
                            .map(server -> new RecoverableServer(server.node(), server.address(), server.data()))
                            .toList(),
                    List.of());
            List<String> done = new ArrayList<>();
            try (RecoveryJournal journal =
                    RecoveryJournal.begin(folder.resolve(startEntry.id() + text.length()), startEntry)) {
                new EtcdRecovery((ShellOnlyAccess) this::shell).run(journal, new EtcdRecovery.RecoveryListener() {
                    @Override
                    public void begins(PlannedStep step) {}

                    @Override
                    public void done(PlannedStep step, String text) {
                        done.add(step.verb());
                    }
                });
            } finally {
                assertThat(done).as("steps that ran").contains("copy", "reset");
            }
        }
    }

    @Nested
    class PlainHosts extends Servers {
        @Override
        ServerUnit unit() {
            return new ServerUnit(ServerUnit.Kind.ETCD, "etcd", 2379, 2380);
        }

        @Override
        protected List<Question> questions(String text) {
            return List.of(new Question("survey", () -> HostSurvey.of("h1" + text, shell("h1" + text), "etcd", 2379)));
        }
    }

    @Nested
    class Pods extends HostileTextContract {

        private static ServerPod pod(String name, String node, String text) {
            return new ServerPod(name + text, "uid " + text, node + text, "10.42.0.7" + text);
        }

        @Override
        protected Site site(String text) {
            List<SiteServer> voters = servers(text);
            fill(voters, this::shell);
            URI client = URI.create("postgresql://127.0.0.1:1/muster");
            return new PodSite(
                    new PodSite.PodPlace(identity(text, voters.stream().map(SiteServer::node)), voters, PodSet.USUAL),
                    List.of(
                            new PodServer(pod("pg-0", "n1", text), client, client),
                            new PodServer(pod("pg-1", "n2", text), client, client)),
                    (ShellOnlyAccess) this::shell,
                    FaultPolicy.inspecting(),
                    Duration.ofMillis(1));
        }

        @Override
        protected List<Question> questions(String text) {
            PodExec entrance = new PodExec((ShellOnlyAccess) this::shell);
            ServerPod pod = pod("pg-0", "n1", text);
            return List.of(
                    new Question("survey", () -> entrance.survey(pod)),
                    new Question("password", () -> entrance.password(pod)));
        }
    }

    /** PostgreSQL sites whose manager performs the switchover. */
    abstract static class Managed extends HostileTextContract {

        abstract PostgresManager manager();

        abstract ManagerSwitchover resolve(String text);

        private static ManagedServer server(String name, String node, String text) {
            ManagedPod pod = new ManagedPod(
                    name + text, "uid " + text, node + text, "10.42.0.7" + text, "http://10.42.0.7:8008" + text, false);
            return new ManagedServer(pod, CLIENT);
        }

        @Override
        protected Site site(String text) {
            return new ManagedSite(
                    new PodSite.PodPlace(
                            identity(text, Stream.of("n1" + text, "n2" + text)), List.of(), new PodSet("db", "pg")),
                    new ManagedSite.ManagedInstance(
                            manager(), resolve(text), List.of(server("pg-0", "n1", text), server("pg-1", "n2", text))),
                    (ShellOnlyAccess) this::shell,
                    FaultPolicy.inspecting(),
                    Duration.ofMillis(1));
        }

        @Override
        protected List<Question> questions(String text) {
            return List.of();
        }
    }

    @Nested
    class Patroni extends Managed {
        @Override
        PostgresManager manager() {
            return new PostgresManager(PostgresManager.Kind.PATRONI, "Patroni");
        }

        @Override
        ManagerSwitchover resolve(String text) {
            return new PatroniSwitchoverFault();
        }
    }

    @Nested
    class CloudNativePg extends Managed {
        @Override
        PostgresManager manager() {
            return new PostgresManager(PostgresManager.Kind.CLOUD_NATIVE_PG, "CloudNativePG");
        }

        @Override
        ManagerSwitchover resolve(String text) {
            FakeApi nobody = new FakeApi();
            nobody.close();
            Kubeconfig kubeconfig = Kubeconfig.read(nobody.kubeconfig(Path.of(folder.toString())), "test");
            return new CloudNativePgSwitchoverFault(new ApiServers(kubeconfig, List.of()), "db" + text, "pg" + text);
        }
    }
}
