package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import muster.engine.json.StoredNames;
import muster.engine.member.Member;
import muster.engine.run.monitor.ClusterStatus;
import muster.engine.run.monitor.Endpoints;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** What the tests of advice share: real members, their status, and a shell in which its commands are typed. */
abstract class AdviceCases {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    EtcdAccess access = EtcdAccess.plaintext();
    Callable<EtcdHosts> hosts = () -> EtcdHosts.UNSEEN;
    List<Member> asked = List.of();

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private List<String> last = List.of();

    @AfterEach
    void findingsWereSeenAndAreGone(TestInfo test) throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
        FollowsAdvice cures = test.getTestMethod().orElseThrow().getAnnotation(FollowsAdvice.class);
        if (cures != null) {
            List<String> codes = Stream.of(cures.value()).map(AdviceCases::code).toList();
            assertThat(seen).containsAll(codes);
            assertThat(last).doesNotContainAnyElementsOf(codes);
        }
    }

    /** Starts a cluster in plain text, and waits until it is healthy. */
    EtcdServers cluster(int size, String... options) throws IOException {
        return healthy(EtcdServers.start(size, "http", options));
    }

    EtcdServers healthy(EtcdServers servers) {
        opened.add(servers);
        asked = servers.members();
        awaitHealthy();
        return servers;
    }

    /** Starts a program, which ends with the test at the latest. */
    Process background(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        opened.add(() -> process.destroyForcibly().waitFor());
        return process;
    }

    ClusterStatus status() throws Exception {
        List<Member> typed = asked.stream()
                .map(member -> new Member(EtcdAddress.of(member.client()).toString(), member.node(), member.client()))
                .toList();
        try (EtcdStore store = new EtcdStore(typed, access)) {
            ClusterStatus status = new EtcdInspector(new Endpoints("endpoints", typed, null), store, new TestCommands())
                    .inspect(Duration.ofSeconds(2), hosts.call());
            last = status.findings().stream().map(ClusterStatus.Finding::code).toList();
            seen.addAll(last);
            return status;
        }
    }

    ClusterStatus await(Predicate<ClusterStatus> condition) {
        AtomicReference<ClusterStatus> newest = new AtomicReference<>();
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(300))
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> {
                    newest.set(status());
                    assertThat(newest.get()).matches(condition);
                });
        return Objects.requireNonNull(newest.get());
    }

    /** Waits for a status in which this is the most severe finding. */
    ClusterStatus await(EtcdFinding.Kind kind) {
        return await(status -> leads(status, kind));
    }

    ClusterStatus awaitHealthy() {
        return await(status -> status.exit() == 0);
    }

    ClusterStatus awaitGone(EtcdFinding.Kind kind) {
        return await(status -> status.serving() && !has(status, kind));
    }

    static boolean leads(ClusterStatus status, EtcdFinding.Kind kind) {
        return !status.findings().isEmpty()
                && status.findings().getFirst().code().equals(code(kind));
    }

    static boolean has(ClusterStatus status, EtcdFinding.Kind kind) {
        return status.findings().stream().anyMatch(finding -> finding.code().equals(code(kind)));
    }

    static ClusterStatus.Finding finding(ClusterStatus status, EtcdFinding.Kind kind) {
        return status.findings().stream()
                .filter(finding -> finding.code().equals(code(kind)))
                .findFirst()
                .orElseThrow();
    }

    /** Types a command until it succeeds, and returns its output. etcd refuses to change members that were connected for less than 5 s. */
    String type(String command) {
        AtomicReference<String> output = new AtomicReference<>("");
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> {
                    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                            .directory(folder.toFile())
                            .redirectErrorStream(true);
                    builder.environment().put("ETCDCTL_API", "3");
                    Process process = builder.start();
                    output.set(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
                    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
                });
        return String.valueOf(output.get());
    }

    /** Returns the command at the end of a step that begins with words. */
    static String command(String step) {
        return step.substring(step.indexOf(": ") + 2);
    }

    /** Returns the one member whose address a step names. */
    static Member addressed(EtcdServers servers, String step) {
        List<Member> named = servers.members().stream()
                .filter(member -> step.contains(member.client().toString()))
                .toList();
        assertThat(named).as(step).hasSize(1);
        return named.getFirst();
    }

    private static String code(EtcdFinding.Kind kind) {
        return StoredNames.kebab(kind.name());
    }
}
