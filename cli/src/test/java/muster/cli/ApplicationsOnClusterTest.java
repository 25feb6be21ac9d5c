package muster.cli;

import static muster.cli.TestApplications.NAMESPACE;
import static muster.cli.TestApplications.NODES;
import static muster.cli.TestApplications.SHORT;
import static muster.cli.TestApplications.deploy;
import static muster.cli.TestApplications.scalePostgres;
import static muster.cli.TestApplications.sh;
import static muster.cli.TestApplications.twice;
import static muster.cli.TestApplications.url;
import static muster.cli.TestApplications.web;
import static muster.cli.TestApplications.withBudget;
import static muster.cli.TestApplications.withVolume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationImpact;
import muster.engine.command.ShellCommand;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.ProbeResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Predictions and the four drills on applications, on the servers n1, n2 and n3 of MUSTER_TEST_KUBECONFIG and MUSTER_TEST_SSH_CONFIG. */
@Tag("cluster")
final class ApplicationsOnClusterTest {

    private static final String UNTIL_NODE = "down until the node is back";

    @TempDir
    static Path state;

    private String holder = "";
    private String idle = "";
    private String other = "";

    @BeforeAll
    static void addSite() throws Exception {
        String kubeconfig = "--kubeconfig=" + System.getenv("MUSTER_TEST_KUBECONFIG");
        String context = "--context=" + System.getenv().getOrDefault("MUSTER_TEST_CONTEXT", "default");
        String ssh = "--ssh=" + System.getenv("MUSTER_TEST_SSH_CONFIG");
        await().atMost(Duration.ofMinutes(2))
                .until(() ->
                        typed("site", "add", "home", kubeconfig, context, ssh).exit() == 0);
        assertThat(typed("site", "allow", "home").exit()).isZero();
        scalePostgres(0);
    }

    @AfterAll
    static void keepRunsAndRestorePostgres() throws Exception {
        RecordedState.keepRuns(state);
        scalePostgres(2);
    }

    /** Finds the holder of the controller manager's lease, and a node that leads nothing. */
    @BeforeEach
    void chooseNodes() throws Exception {
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> sh("n1", "kubectl wait --for=condition=Ready nodes --all"));
        holder = sh(
                "n1",
                "kubectl -n kube-system get lease kube-controller-manager -o 'jsonpath={.spec.holderIdentity}' | cut -d _ -f 1");
        idle = nodeBeside(holder, TestApplications.etcdLeader());
        other = nodeBeside(holder, idle);
    }

    private static String nodeBeside(String... taken) {
        return NODES.stream()
                .filter(node -> !List.of(taken).contains(node))
                .findFirst()
                .orElseThrow();
    }

    @AfterEach
    void removeApplications() throws Exception {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(TestApplications::removeAll);
    }

    @Test
    void nodeOutage_costsWhatWasPredicted_unlessAnImageIsMissing() throws Exception {
        sh(
                idle,
                "ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images tag --force docker.io/library/busybox:1.37 docker.io/library/only-on:"
                        + idle);
        deploy(
                idle,
                web("one", SHORT),
                web("usual", ""),
                web("spread", SHORT),
                twice(web("both", SHORT)),
                web("stateful", SHORT).replace("Deployment", "StatefulSet"),
                withVolume("volume", idle),
                web("selector", SHORT + "nodeSelector: {kubernetes.io/hostname: %s},".formatted(idle)),
                web("image", SHORT).replace("busybox:1.37", "only-on:" + idle),
                withBudget("budget"));
        deploy(other, twice(web("spread", SHORT)), web("elsewhere", SHORT));
        String services = "one usual spread both stateful volume selector image budget elsewhere";
        List<String> words = run("k3s-node-outage", holder, services.split(" ", -1));
        words.addAll(List.of("--probe=address=" + url("elsewhere", idle), "--hold", "390s"));

        Findings report = confirmed(lightened(words));

        Stream.of("one", "both", "budget")
                .forEach(probe -> assertFits(report, probe, "down 60 s to 110 s", "tolerates 20 s"));
        assertFits(report, "usual", "down 340 s to 390 s", "tolerates 300 s");
        // This prediction has no room for a busy machine, which drops a dead endpoint seconds later.
        ProbeResult spread = probe(report, "spread");
        assertThat(Objects.requireNonNull(spread.predicted()).describe()).isEqualTo("50% fail for 40 s to 55 s");
        assertThat(spread.summary()).matches("[3-6]\\d% failed for \\d.*");
        assertFits(report, "elsewhere", "unaffected", "keeps");
        Map.of("stateful", "StatefulSet", "volume", "volume", "selector", "selector", "address", "address")
                .forEach((probe, reason) -> assertFits(report, probe, UNTIL_NODE, reason));
        assertThat(probe(report, "image").asPredicted()).isEqualTo(VerdictKind.BROKEN);
        assertThat(check(report, "as-predicted").toString()).contains("ErrImageNeverPull");
    }

    @Test
    void lossOfTheLeaseHolder_takesLonger_andShowsAHiddenDependency() throws Exception {
        deploy(holder, web("one", SHORT), web("usual", ""));
        deploy(idle, TestApplications.callingOne("hidden"));
        List<String> words = run("k3s-node-outage", other, "one", "usual", "hidden");
        words.addAll(List.of("--hold", "150s"));

        Findings report = confirmed(lightened(words));

        assertFits(report, "one", "down 80 s to 145 s", "1 replica");
        assertThat(probe(report, "usual").asPredicted())
                .as("the fault is too short")
                .isEqualTo(VerdictKind.UNDECIDED);
        assertThat(check(report, "as-predicted").why()).contains("hidden: predicted unaffected", "hidden dependency");
    }

    @Test
    void reboot_stopsTheApplicationOfTheLeadersNode_untilItIsBack() throws Exception {
        deploy(TestApplications.etcdLeader(), web("wiki", ""));
        deploy(idle, web("elsewhere", ""));

        Typed run = typed(run("k3s-server-reboot", idle, "wiki", "elsewhere").toArray(String[]::new));

        SoundRun.require(run, state, "k3s-server-reboot");
        Findings report = Json.read(Findings.class, run.out());
        ProbeResult wiki = probe(report, "wiki");
        assertThat(wiki.summary()).startsWith("down ");
        assertThat(wiki.lane().getLast().state()).isEqualTo("answers");
        assertThat(wiki.failed()).isGreaterThan(10 + probe(report, "elsewhere").failed());
    }

    @Test
    void killedPod_isDownForItsStart() throws Exception {
        deploy(idle, web("slow", "").replace("exec httpd", "sleep 5; exec httpd"));
        List<String> words = run("k3s-pod-kill", other, "slow");
        words.addAll(List.of("--hold", "32s"));

        Findings report = confirmed(words);

        assertFits(report, "slow", "down up to 30 s", "1 replica");
        assertThat(probe(report, "slow").outage().upper())
                .isGreaterThan(Duration.ofSeconds(3).toNanos());
    }

    @Test
    void blockedDrain_namesTheBudget_andTheNodeUncordonsItself() throws Exception {
        deploy(idle, withBudget("budget"), web("one", "volumes: [{name: cache, emptyDir: {}}],"));
        List<String> words = run("k3s-node-drain", other, "budget", "one");
        words.addAll(List.of("--hold", "32s"));
        String cordon = "kubectl get node %s -o 'jsonpath={.spec.unschedulable}'".formatted(idle);

        Findings report = confirmed(words);

        assertFits(report, "one", "down up to 30 s", "emptyDir");
        assertFits(report, "budget", "unaffected", "blocked");
        assertThat(check(report, "drain-completes").witness())
                .anyMatch(line -> line.contains("budget %s/keep".formatted(NAMESPACE)));
        assertThat(sh("n1", cordon)).isEmpty();
        Process drill = started(Typed.java(words));
        try {
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> sh("n1", cordon).equals("true"));
        } finally {
            drill.destroyForcibly().waitFor();
        }
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> sh("n1", cordon).isEmpty());
        assertThat(typed("heal").exit()).isZero();
    }

    /** An immediate reboot, which stops no service, stands for the power cut. */
    @Test
    void coldStart_timesEachLayer() throws Exception {
        deploy(idle, web("one", ""));
        sh("n1", "k3s etcd-snapshot save");
        List<String> words = run("k3s-cold-start", other, "one");
        words.addAll(List.of("--confirm", "home", "--hold", "1s"));
        Process drill = started(List.of(
                "script",
                "-qefc",
                ShellCommand.of("exec").with(Typed.java(words)).text(),
                "/dev/null"));
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = drill.inputReader(StandardCharsets.UTF_8);
                PrintStream keys = new PrintStream(drill.getOutputStream(), true, StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.append(line).append('\n');
                for (String node : line.contains(">> switch off") ? NODES : List.<String>of()) {
                    sh(node, "systemd-run --on-active=2 --timer-property=AccuracySec=10ms systemctl reboot -ff");
                }
                if (line.contains("then press Enter")) {
                    keys.println();
                }
            }
        }

        assertThat(drill.waitFor()).as(output.toString()).isIn(0, 2);
        Findings report =
                Json.read(Findings.class, Files.readString(state.resolve("runs/k3s-cold-start/latest/report.json")));
        assertThat(report.summary()).containsPattern("Back after the recovery began: .*API .*, Nodes .*, one ");
    }

    @Test
    void impact_needsOnlyItsRole_andItsPatchesHelp() throws Exception {
        deploy(
                idle,
                web("one", ""),
                withVolume("volume", idle),
                withBudget("budget"),
                web("forever", "tolerations: [{operator: Exists, effect: NoExecute}],"),
                web("selector", "nodeSelector: {kubernetes.io/hostname: %s},".formatted(idle)));
        sh(
                "n1",
                "kubectl apply -f - <<'END'\n%s---\n%sEND"
                        .formatted(
                                Files.readString(Path.of("../k8s-manifests/workload/namespace.yaml")),
                                Files.readString(Path.of("../k8s-manifests/impact/impact.yaml"))));
        try {
            String account = Files.readString(Path.of(System.getenv("MUSTER_TEST_KUBECONFIG")))
                    .replaceFirst(
                            "client-certificate-data: [\\w+/=]+",
                            "token: " + sh("n1", "kubectl -n muster create token muster-impact"))
                    .replaceFirst("(, )?client-key-data: [\\w+/=]+", "");
            Files.writeString(state.resolve("account"), account);
            assertThat(impact().out()).doesNotContain("may not list");
            for (Typed shown : List.of(impact(), impact("--drain"))) {
                for (var patch : Pattern.compile(
                                "(?s)kubectl -n %s patch (deployment (one|forever|selector)|pdb) .*?[}\\]]'"
                                        .formatted(NAMESPACE))
                        .matcher(shown.out())
                        .results()
                        .toList()) {
                    if (patch.group().contains("pdb") == shown.out().contains("is drained")) {
                        sh("n1", patch.group());
                    }
                }
            }
            sh("n1", "kubectl -n %s rollout status deployments --timeout=180s".formatted(NAMESPACE));
            assertThat(impact().out() + impact("--drain").out())
                    .doesNotContain("/one: down", "node forever", "node selector", NAMESPACE + "/keep");

            sh(
                    "n1",
                    "kubectl -n kube-system apply -f - <<'END'\n%sEND\nkubectl -n kube-system rollout status deployment/%s"
                            .formatted(
                                    web(NAMESPACE, "nodeName: %s,".formatted(idle))
                                            .replace("{labels: {", "{labels: {k8s-app: kube-dns, "),
                                    NAMESPACE));
            sh(
                    "n1",
                    "kubectl patch clusterrole muster-impact --type json -p '[{\"op\": \"remove\", \"path\": \"/rules/0/resources/4\"}]'");
            Typed blind = impact();
            assertThat(blind.out())
                    .contains("The cluster's DNS", NAMESPACE + "/volume", "may not list persistentvolumes");
            assertThat(blind.exit()).isEqualTo(2);
        } finally {
            sh("n1", "kubectl delete clusterrole,clusterrolebinding muster-impact");
        }
    }

    private Typed impact(String... more) throws Exception {
        Typed impact = typed(Stream.concat(
                        Stream.of(
                                "impact",
                                "--kubeconfig",
                                state.resolve("account").toString(),
                                "--nodes",
                                idle),
                        Stream.of(more))
                .toArray(String[]::new));
        assertThat(impact.exit()).as(impact.err()).isIn(0, 2);
        return impact;
    }

    /** On a busy machine, an interval may reach beyond its prediction, which is undecided. */
    private static void assertFits(Findings report, String name, String effect, String reason) {
        ProbeResult probe = probe(report, name);
        ApplicationImpact predicted = Objects.requireNonNull(probe.predicted());
        assertThat(predicted.describe() + ": " + predicted.reason())
                .as(name)
                .startsWith(effect)
                .contains(reason);
        assertThat(probe.asPredicted()).as(name + ": " + probe.summary()).isNotEqualTo(VerdictKind.BROKEN);
    }

    private static ProbeResult probe(Findings report, String name) {
        return report.probes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Findings.CheckResult check(Findings report, String name) {
        return report.verdicts().stream()
                .filter(each -> each.check().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> run(String drill, String entry, String... services) throws Exception {
        List<String> words = new ArrayList<>(List.of("run", drill, "--site", "home", "--allow-unsteady", "-o", "json"));
        for (String service : services) {
            words.add("--probe=%s=%s".formatted(service, url(service, entry)));
        }
        return words;
    }

    /** Moves the probes into a copy of the drill, at a rate that one machine can serve. The copy awaits nothing, because one application never returns. */
    private static List<String> lightened(List<String> words) throws IOException {
        String probes = words.stream()
                .filter(word -> word.startsWith("--probe="))
                .map(word -> word.replaceFirst("--probe=(.*)=(.*)", "  - {name: $1, url: '$2', rate: 2/s}\n"))
                .collect(Collectors.joining());
        String file = words.get(1) + ".yaml";
        String drill = Files.readString(Path.of("../drills/catalog", file))
                .replace("30/s", "6/s")
                .replace("steady: 10s", "steady: 3s")
                .replaceFirst(".*- await.*\n.*\n", "");
        words.removeIf(word -> word.startsWith("--probe="));
        words.set(
                1,
                Files.writeString(state.resolve(file), drill + "probes:\n" + probes)
                        .toString());
        return words;
    }

    /** Requires that the drill asks for a confirmation, adds that, and runs it. */
    private static Findings confirmed(List<String> words) throws Exception {
        Typed refused = typed(words.toArray(String[]::new));
        assertThat(refused.err()).containsPattern("deletes +" + NAMESPACE);
        assertThat(refused.exit()).isEqualTo(64);
        words.addAll(List.of("--confirm", "home"));
        Typed run = typed(words.toArray(String[]::new));
        SoundRun.require(run, state, words.get(1).replaceAll(".*/|\\.yaml", ""));
        return Json.read(Findings.class, run.out());
    }

    private static Process started(List<String> command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().put("MUSTER_STATE_HOME", state.toString());
        return process.start();
    }

    private static Typed typed(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }
}
