package muster.kubernetes.site;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.ApiServers;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.postgres.ManagedPod;
import muster.kubernetes.postgres.PostgresManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sites managed by Patroni or CloudNativePG: the only supported fault is a switchover, all others are refused. */
class ManagedSiteTest {

    private static final ShellOnlyAccess DOORS = node -> {
        throw new AssertionError("nothing is asked of " + node);
    };

    private final List<String> broken = new ArrayList<>();
    private final ManagedSite site = new ManagedSite(
            new PodSite.PodPlace(
                    new ServerSite.Identity("home", "cluster-1", List.of("n1", "n2", "n3")),
                    List.of(),
                    new PodSet("db", "pg")),
            new ManagedSite.ManagedInstance(
                    new PostgresManager(PostgresManager.Kind.PATRONI, "Patroni"),
                    new PatroniSwitchoverFault(),
                    List.of(
                            server("pg-0", "n1", "10.42.1.7", false),
                            server("pg-1", "n2", "10.42.2.7", false),
                            server("pg-2", "n3", "10.42.3.7", true))),
            DOORS,
            (node, fault) -> broken.add("%s on %s".formatted(fault, node)),
            Duration.ofMillis(2));

    private static ManagedServer server(String name, String node, String address, boolean synchronous) {
        ManagedPod pod =
                new ManagedPod(name, "uid-" + name, node, address, "http://%s:8008".formatted(address), synchronous);
        return new ManagedServer(pod, URI.create("postgresql://127.0.0.1:1/postgres"));
    }

    @Test
    void patroniSwitchover_isRequestedFromAndVerifiedByPatroni() {
        List<Member> members = site.members();
        FaultScripts scripts = site.scripts(new ResolvedFault.Switchover(members.getFirst(), members.subList(1, 2)));
        assertThat(scripts.inject().text())
                .endsWith("/patroni.sh switchover pg-0 http://10.42.1.7:8008 pg-1 http://10.42.2.7:8008");
        assertThat(scripts.verifyInjected().text())
                .endsWith("/patroni.sh moved pg-0 http://10.42.1.7:8008 pg-1 http://10.42.2.7:8008");
        assertThat(scripts.recover().text()).endsWith("/patroni.sh return uid-pg-0 pg-0 http://10.42.1.7:8008");
        assertThat(scripts.verifyRecovered().text()).endsWith("/patroni.sh serves uid-pg-0 pg-0 http://10.42.1.7:8008");
        assertThat(broken).containsExactly("switchover on n1");
        assertThat(site.order(new ResolvedFault.Switchover(members.getFirst(), members.subList(1, 2))))
                .isEmpty();
        assertThat(site.blastRadius(new ResolvedFault.Switchover(members.getFirst(), members)))
                .contains("the switchover uses Patroni's REST API at pg-0");
    }

    @Test
    void cloudNativePgSwitchover_isVerifiedByItsInstances(@TempDir Path folder) {
        FakeApi nobody = new FakeApi();
        nobody.close();
        ManagedPod first = new ManagedPod("pg-1", "uid-1", "n1", "10.42.1.7", "https://10.42.1.7:8000", false);
        ManagedPod second = new ManagedPod("pg-2", "uid-2", "n2", "10.42.2.7", "https://10.42.2.7:8000", false);
        URI client = URI.create("postgresql://127.0.0.1:1/postgres");
        ManagedSite theirs = new ManagedSite(
                new PodSite.PodPlace(
                        new ServerSite.Identity("home", "cluster-1", List.of("n1", "n2")),
                        List.of(),
                        new PodSet("db", "pg")),
                new ManagedSite.ManagedInstance(
                        new PostgresManager(PostgresManager.Kind.CLOUD_NATIVE_PG, "CloudNativePG"),
                        new CloudNativePgSwitchoverFault(
                                new ApiServers(Kubeconfig.read(nobody.kubeconfig(folder), "test"), List.of()),
                                "db",
                                "pg"),
                        List.of(new ManagedServer(first, client), new ManagedServer(second, client))),
                DOORS,
                FaultPolicy.inspecting(),
                Duration.ofMillis(2));
        List<Member> members = theirs.members();
        ResolvedFault resolvedFault = new ResolvedFault.Switchover(members.getFirst(), members.subList(1, 2));
        FaultScripts scripts = theirs.scripts(resolvedFault);
        assertThat(scripts.inject().text()).endsWith("/cnpg.sh is-primary pg-1 https://10.42.1.7:8000");
        assertThat(scripts.verifyInjected().text())
                .endsWith("/cnpg.sh moved pg-1 https://10.42.1.7:8000 pg-2 https://10.42.2.7:8000");
        assertThat(scripts.recover().text()).endsWith("/cnpg.sh return uid-1 pg-1 https://10.42.1.7:8000");
        assertThat(scripts.verifyRecovered().text()).endsWith("/cnpg.sh serves uid-1 pg-1 https://10.42.1.7:8000");
        assertThat(theirs.order(resolvedFault)).isPresent();
        assertThat(theirs.order(new ResolvedFault.Kill(members.getFirst()))).isEmpty();
        assertThatThrownBy(() -> theirs.scripts(new ResolvedFault.Kill(members.getFirst())))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.remedy())
                                .isEqualTo("muster run cnpg-switchover --site home --statefulset db/pg"))
                .satisfies(error(KubernetesError.FAULT_CONFLICTS_WITH_OPERATOR)
                        .with("member", "pg-1")
                        .with("operator", "CloudNativePG"));
    }

    @Test
    void switchover_prefersSynchronousStandby() {
        List<Member> members = site.members();
        FaultScripts scripts = site.scripts(new ResolvedFault.Switchover(members.getFirst(), members.subList(1, 3)));
        assertThat(scripts.inject().text())
                .endsWith("/patroni.sh switchover pg-0 http://10.42.1.7:8008 pg-2 http://10.42.3.7:8008");
    }

    @Test
    void otherFaults_areRefusedWithReason() {
        Member primary = site.members().getFirst();
        refused(
                () -> site.scripts(new ResolvedFault.Kill(primary)),
                error(KubernetesError.FAULT_CONFLICTS_WITH_OPERATOR)
                        .with("member", "pg-0")
                        .with("operator", "Patroni")
                        .with("fault", "kill"));
        refused(
                () -> site.scripts(new ResolvedFault.LoseNode(primary)),
                error(KubernetesError.FAULT_CONFLICTS_WITH_OPERATOR).with("fault", "node-loss"));
        ResolvedFault everybody = new ResolvedFault.Switchover(primary, List.of());
        refused(
                () -> site.scripts(everybody),
                error(KubernetesError.NO_OTHER_SERVER).with("member", "pg-0"));
        refused(
                () -> site.script(new ResolvedAction.Promote(primary)),
                error(KubernetesError.FAULT_CONFLICTS_WITH_OPERATOR)
                        .with("member", "pg-0")
                        .with("operator", "Patroni"));
        assertThat(site.blastRadius(new ResolvedFault.Kill(primary))).isEmpty();
        assertThat(site.group()).contains("db/pg");
    }

    private static void refused(Runnable asked, ExpectedError why) {
        assertThatThrownBy(asked::run)
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.remedy())
                                .containsAnyOf("muster run patroni-switchover --site home", "target: primary"))
                .satisfies(why);
    }
}
