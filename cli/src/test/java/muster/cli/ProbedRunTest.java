package muster.cli;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import muster.applications.drill.ProbeSet;
import muster.applications.probe.ProbeNetwork;
import muster.catalog.DrillReader;
import muster.catalog.SourcedDrill;
import muster.engine.cluster.FakeStore;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.ScriptedSite;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.ProbeResult;
import muster.engine.run.ArmedFaults;
import muster.engine.run.CalmWait;
import muster.engine.run.RunRequest;
import muster.engine.run.Runner;
import muster.sites.OpenCluster;
import muster.sites.applications.ProbedDrill;
import muster.sites.registry.SiteEntry;
import muster.sites.registry.SiteRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A probe of a real web server, beside a drill on members in memory. */
class ProbedRunTest {

    private static final String DRILL = """
            title: A probe
            believes: It sees the fault.
            teaches: [probes]
            store: etcd
            workload: {clients: 3, rate: 10/s, keys: 4, reads: 50%, deadline: 1s}
            probes:
              - {name: wiki, url: "http://me:hunter2@127.0.0.1:PORT/diary?key=hunter2", headers: ["X-Key: hunter2"], rate: 20/s}
            timeline:
              - inject: {fault: kill, target: follower, for: 100ms}
              - await: {redundancy: full, within: 1m}
            expect: [{probe-gap: {probe: wiki, at-most: 1ms}}]
            runbook: {symptom: none, first: none, decide: none, verify: none}
            """;

    @TempDir
    Path state;

    private final AtomicInteger failuresLeft = new AtomicInteger();
    private final ScriptedSite site = new ScriptedSite(3, script -> {
        if (script.startsWith("inject") && failuresLeft.get() <= 0) {
            failuresLeft.set(30);
            await().atMost(Duration.ofMinutes(1)).until(() -> failuresLeft.get() < 10);
        }
        return new Shell.Result(0, "done", "");
    });

    @Test
    void outage_reachesEveryPage_andNoSecretAnyFile() throws Exception {
        RunFolder run = run(null);

        Typed report = Typed.muster(state, Map.of(), "report");
        ProbeResult probe = Json.read(Findings.class, Files.readString(run.report("json")))
                .probes()
                .getFirst();
        assertThat(probe.failure()).as(report.err()).isEqualTo("HTTP 503");
        assertThat(probe.outage().most())
                .as("the run waits until the probe answers")
                .isNotNull();
        assertThat(run.report("html")).content().contains("bar fails", "Your applications", "its outage was longer");
        assertThat(run.metrics()).content().containsPattern("muster_probe_success\\{.*probe=\"wiki\"} 0");
        assertThat(Typed.muster(state, Map.of(), "history").out()).contains("wiki in probed");
        Typed shared = Typed.muster(
                state, Map.of(), "share", "--out", state.resolve("shared.html").toString());
        assertThat(state.resolve("shared.html"))
                .as(shared.err())
                .content()
                .contains("its outage was longer")
                .doesNotContain("wiki", "diary");
        try (Stream<Path> files = Files.walk(state)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2"));
        }
    }

    @Test
    void probeThatFailsAtTheStart_stopsTheDrill_orIsNotAwaited() throws Exception {
        failuresLeft.set(Integer.MAX_VALUE);

        assertThatThrownBy(() -> run(CalmWait.USUAL)).satisfies(error(EngineError.PROBE_NOT_STEADY));
        assertThat(site.asked()).isEmpty();
        assertThat(run(null).evidence().events(Event.RedundancyMissed.class)).isEmpty();
    }

    @Test
    void site_keepsTheNameOfASecret_butNeverOne() throws Exception {
        new SiteRegistry(new StateFolder(state).sites())
                .put(new SiteEntry("home", "/kubeconfig", "home", null, false, null, null));

        Typed refused = Typed.muster(state, Map.of(), "site", "probe", "home", "wiki=https://wiki.test/?key=hunter2");
        assertThat(refused.exit()).isEqualTo(64);
        assertThat(refused.err()).doesNotContain("hunter2");
        Typed.muster(state, Map.of(), "site", "probe", "home", "wiki=https://wiki.test/?key=${KEY}");
        assertThat(Typed.muster(state, Map.of(), "site", "allow", "home").out()).contains("key=${KEY}");
        assertThat(Typed.muster(state, Map.of(), "plan", "etcd-leader-kill", "--site", "home")
                        .err())
                .contains("export KEY=");
        assertThat(Typed.muster(state, Map.of(), "site", "probe", "home", "--remove", "wiki")
                        .out())
                .contains("home")
                .doesNotContain("wiki");
    }

    private RunFolder run(@Nullable CalmWait wait) throws Exception {
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                0,
                "/",
                exchange -> exchange.sendResponseHeaders(failuresLeft.getAndDecrement() > 0 ? 503 : 200, -1));
        server.start();
        SourcedDrill sourced = DrillReader.ofText(
                "probed",
                DRILL.replace("PORT", String.valueOf(server.getAddress().getPort())));
        Drill drill = sourced.drill();
        try (OpenCluster cluster = new ProbedDrill(
                        drill, new ProbeSet(drill.probes(), Map.of(), ProbeNetwork.DIRECT), null)
                .on(new OpenCluster(site, new FakeStore("etcd", 3)))) {
            return new Runner(cluster.runContext(), new StateFolder(state), List.of(), _ -> {})
                    .run(new RunRequest(
                            drill,
                            DrillReader.withoutSecrets(sourced).text(),
                            cluster.plan(drill, cluster.status()),
                            "muster run probed",
                            "test",
                            false,
                            ArmedFaults.NONE,
                            wait));
        } finally {
            server.stop(0);
        }
    }
}
