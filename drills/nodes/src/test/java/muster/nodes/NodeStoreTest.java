package muster.nodes;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Request;
import muster.engine.evidence.NodeEvent;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.storage.ChecksummedLog;
import muster.nodes.program.NodeError;
import muster.nodes.program.NodeProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real program behind real relays. */
class NodeStoreTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private Path folder;
    private LoopbackHosts hosts;
    private NodeStore store;

    @BeforeEach
    void prepare(@TempDir Path temporary) throws IOException {
        folder = temporary;
        hosts = new LoopbackHosts(folder, 2);
        try (InputStream script = Objects.requireNonNull(NodeStoreTest.class.getResourceAsStream("test-node.pl"))) {
            Files.copy(script, folder.resolve("node.pl"));
        }
        store = storeOf("perl node.pl");
    }

    @AfterEach
    void end() {
        store.close();
    }

    private NodeStore storeOf(String typed) {
        Map<String, String> own = Map.of("PATH", "/usr/bin:/bin", "TOKEN", "secret", "LEVEL", "debug");
        NodeProgram program =
                NodeProgram.of(typed, folder, "/usr/bin:/bin").inheriting(own, List.of("LEVEL", "EMPTY="));
        return new NodeStore(StoreKind.RAFT_NODES, hosts, program, List.of());
    }

    private Outcome call(int node, String type) {
        return store.open("run", hosts.members().get(node))
                .send(Call.of(0, "main", new Request(type, List.of())), type.equals("crash") ? Duration.ZERO : PATIENCE)
                .join();
    }

    private String value(int node, String type) {
        return Objects.requireNonNull(((Outcome.Acked) call(node, type)).value());
    }

    private StatusSample.Response status(int node) throws InterruptedException {
        return store.inspect(hosts.members().get(node), 0, PATIENCE).response();
    }

    private List<NodeEvent> recorded(RunFolder run) throws IOException {
        return ChecksummedLog.read(run.messages()).lines().stream()
                .map(line -> Json.read(NodeEvent.class, line))
                .toList();
    }

    @Test
    void messageBetweenNodes_isRecordedAtBothEndsAndShowsTheLeader() throws Exception {
        store.start();
        RunFolder run = new RunFolder(folder);
        try (Closeable _ = store.record(run, System.nanoTime())) {
            assertThat(call(0, "forward").acknowledged()).isTrue();
            await().atMost(PATIENCE)
                    .until(() -> status(1) instanceof StatusSample.RaftSample sample && "n0".equals(sample.leader()));
        }

        NodeEvent.Sent heartbeat = (NodeEvent.Sent) recorded(run).stream()
                .filter(event -> event instanceof NodeEvent.Sent sent && sent.meaning() == NodeEvent.Meaning.LEADS)
                .findFirst()
                .orElseThrow();
        assertThat(heartbeat.atNanos()).isPositive();
        assertThat(recorded(run))
                .anyMatch(event -> event instanceof NodeEvent.Received received
                        && received.node().equals("n1")
                        && received.sentNanos() == heartbeat.atNanos());
        assertThat(run.programLog("n1")).content().contains("got heartbeat");
    }

    @Test
    void program_hasOnlyItsOwnEnvironment() throws Exception {
        store.start();

        assertThat(value(1, "variables"))
                .contains("PATH=/usr/bin:/bin", "LANG=C.UTF-8", "LEVEL=debug", "EMPTY=")
                .doesNotContain("TOKEN", "SECRET_OF_THE_LAB");
    }

    @Test
    void childInItsOwnSession_endsWithTheStore() throws Exception {
        store.start();
        ProcessHandle child = ProcessHandle.of(Long.parseLong(value(1, "fork"))).orElseThrow();

        store.close();

        assertThat(child.isAlive()).isFalse();
    }

    @Test
    void killedNode_losesItsChildrenAndStartsAgainWithoutFailing() throws Exception {
        store.start();
        ProcessHandle child = ProcessHandle.of(Long.parseLong(value(1, "fork"))).orElseThrow();

        hosts.kill(hosts.members().get(1));
        await().atMost(PATIENCE).until(() -> status(1) instanceof StatusSample.ConnectionRefused);
        assertThat(child.isAlive()).isFalse();
        assertThat(call(1, "variables")).isInstanceOf(Outcome.Refused.class);

        hosts.start(hosts.members().get(1));
        await().atMost(PATIENCE).until(() -> call(1, "variables").acknowledged());
        assertThat(store.failed()).isFalse();
    }

    @Test
    void crash_isRecordedWithItsLastLines() throws Exception {
        store.start();
        RunFolder run = new RunFolder(folder);
        try (Closeable _ = store.record(run, 0)) {
            assertThat(call(1, "crash")).isInstanceOf(Outcome.Unknown.class);
            await().atMost(PATIENCE).until(store::failed);
        }

        assertThat(recorded(run).getLast())
                .isInstanceOfSatisfying(
                        NodeEvent.Failed.class,
                        failed -> assertThat(failed.log()).hasSize(8).endsWith("the reason"));
    }

    @Test
    void textOnStdout_refusesTheStart() {
        store = storeOf("sh -c 'echo hello; cat'");

        assertThatThrownBy(store::start)
                .satisfies(error(NodeError.PROGRAM_FAILED))
                .hasMessageContaining("wrote text to stdout: hello");
    }
}
