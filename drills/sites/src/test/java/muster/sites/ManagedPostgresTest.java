package muster.sites;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.engine.fault.Fault;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.RequestedSwitchover;
import muster.kubernetes.ApiServers;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.postgres.LoginSecret;
import muster.kubernetes.postgres.ManagedCluster;
import muster.kubernetes.postgres.ManagedPod;
import muster.kubernetes.postgres.PostgresGroup;
import muster.kubernetes.postgres.PostgresManager;
import muster.kubernetes.postgres.PostgresPod;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.PodSite;
import muster.kubernetes.site.ServerSite;
import muster.sites.error.SiteError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drills that are refused on managed PostgreSQL before the first connection. */
class ManagedPostgresTest {

    private static final PostgresManager PATRONI = new PostgresManager(PostgresManager.Kind.PATRONI, "Patroni");

    @TempDir
    Path folder;

    @Test
    void conflictingDrill_isRefusedWithTheSwitchoverDrill() {
        refused(
                kept(PATRONI, 2),
                drill(new ProcessKill()),
                error(SiteError.MANAGED_BY_OPERATOR)
                        .with("cluster", "db/pg")
                        .with("operator", "Patroni")
                        .with("drill", "a-drill"),
                "muster run patroni-switchover --site home --statefulset db/pg");
    }

    @Test
    void unsupportedManager_isRefused() {
        refused(
                kept(new PostgresManager(PostgresManager.Kind.OTHER, "PostgresCluster pg"), 2),
                drill(new RequestedSwitchover()),
                error(SiteError.MANAGED_BY_OPERATOR)
                        .with("cluster", "db/pg")
                        .with("operator", "PostgresCluster pg")
                        .with("drill", "a-drill"),
                "see the manual of 'PostgresCluster pg'");
    }

    @Test
    void drillOfAnotherManager_isRefused() {
        refused(
                kept(new PostgresManager(PostgresManager.Kind.CLOUD_NATIVE_PG, "CloudNativePG"), 2),
                drill("patroni-switchover", new RequestedSwitchover()),
                error(SiteError.MANAGED_BY_OPERATOR)
                        .with("cluster", "db/pg")
                        .with("operator", "CloudNativePG")
                        .with("drill", "patroni-switchover"),
                "muster run cnpg-switchover --site home --statefulset db/pg");
        refused(
                kept(
                        new PostgresManager(PostgresManager.Kind.CLOUD_NATIVE_PG, "CloudNativePG"),
                        2,
                        "CloudNativePG is busy"),
                drill("cnpg-switchover", new RequestedSwitchover()),
                error(SiteError.CLUSTER_UNHEALTHY).with("reason", "CloudNativePG is busy"),
                "muster status");
    }

    @Test
    void unhealthyCluster_isRefused() {
        Drill drill = drill(new RequestedSwitchover());
        refused(
                kept(PATRONI, 2, "Patroni is paused"),
                drill,
                error(SiteError.CLUSTER_UNHEALTHY).with("reason", "Patroni is paused"),
                "muster status");
        refused(
                kept(PATRONI, 1),
                drill,
                error(SiteError.PODS_MISSING)
                        .with("cluster", "db/pg")
                        .with("running", "1")
                        .with("count", "2"),
                "kubectl get pods -n db");
    }

    @Test
    void drillWithoutFaults_doesNotConflictWithTheManager() {
        refused(
                kept(PATRONI, 2),
                watching(),
                error(SiteError.NO_CREDENTIALS).with("cluster", "db/pg"),
                "PGUSER=postgres");
    }

    @Test
    void missingCredentials_areRefusedWithTheCommandToReadThem() {
        refused(
                kept(PATRONI, 2),
                drill(new RequestedSwitchover()),
                error(SiteError.NO_CREDENTIALS).with("cluster", "db/pg"),
                "PGUSER=postgres PGPASSWORD=$(kubectl get secret -n db secret -o jsonpath={.data.key} | base64 -d)"
                        + " muster run a-drill --site home --statefulset db/pg");
    }

    private Kubeconfig nobodys() {
        try {
            return Kubeconfig.read(Files.writeString(folder.resolve("kubeconfig"), """
                            apiVersion: v1
                            kind: Config
                            clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
                            users: [{name: u, user: {token: none}}]
                            contexts: [{name: test, context: {cluster: c, user: u}}]
                            current-context: test
                            """), "test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void refused(ManagedCluster managed, Drill drill, ExpectedError why, String next) {
        ManagedPostgres cluster = new ManagedPostgres(
                new PodSite.PodPlace(
                        new ServerSite.Identity("home", "cluster", List.of("n1", "n2")),
                        List.of(),
                        new PodSet("db", "pg")),
                new RefusingAccess(),
                new ApiServers(nobodys(), List.of()),
                Map.of());
        assertThatThrownBy(() -> cluster.fit(managed, drill, FaultPolicy.inspecting()))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.remedy()).contains(next))
                .satisfies(why);
    }

    private static ManagedCluster kept(PostgresManager manager, int running, String... findings) {
        PostgresGroup group = new PostgresGroup(
                "db",
                "pg",
                manager,
                List.of(pod("pg-0", "primary"), pod("pg-1", "standby")),
                "pg-0",
                List.of(),
                List.of(findings),
                List.of(),
                new LoginSecret("postgres", "secret", "key"));
        return new ManagedCluster(
                group,
                List.of(
                                new ManagedPod("pg-0", "uid-0", "n1", "10.42.1.7", "http://10.42.1.7:8008", false),
                                new ManagedPod("pg-1", "uid-1", "n2", "10.42.2.7", "http://10.42.2.7:8008", false))
                        .subList(0, running));
    }

    private static PostgresPod pod(String name, String role) {
        return new PostgresPod(name, "n1", "10.42.1.7", 5432, true, "Running", 0, role);
    }

    private static Drill drill(Fault fault) {
        return drill("a-drill", fault);
    }

    private static Drill drill(String name, Fault fault) {
        return drill(name, List.of(new Step.Inject(fault, new Target.Leader(), Duration.ofSeconds(5), List.of())));
    }

    /** A drill without faults. */
    private static Drill watching() {
        return drill("a-drill", List.of(new Step.Steady(Duration.ofSeconds(5))));
    }

    private static Drill drill(String name, List<Step> timeline) {
        return new Drill(
                name,
                "a title",
                "a claim",
                List.of(),
                "postgres",
                new LoadSettings(3, 20, 4, 50, 0, Duration.ofSeconds(1)),
                timeline,
                List.of(),
                new Runbook("s", "f", "d", "v"));
    }

    /** Access to nodes that must not be used. */
    private static final class RefusingAccess implements ShellOnlyAccess {
        @Override
        public Shell shell(String node) {
            throw new AssertionError("no shell is wanted");
        }
    }
}
