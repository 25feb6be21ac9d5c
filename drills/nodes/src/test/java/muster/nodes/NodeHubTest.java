package muster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import muster.nodes.program.NodeMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node, whose relay the test plays. */
class NodeHubTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private Path socket;
    private NodeHub hub;
    private ScriptedRelay relay;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        socket = folder.resolve("socket");
        hub = new NodeHub(
                socket, List.of("n0"), new MessageMeanings(List.of()), new NodeEventLog(100), new NodeRoles());
        relay = connect();
    }

    @AfterEach
    void close() throws IOException {
        relay.close();
        hub.close();
    }

    private ScriptedRelay connect() throws IOException {
        ScriptedRelay started = new ScriptedRelay(socket);
        started.write("H 1 n0 0\n");
        assertThat(started.read()).contains("\"init\"", "\"node_ids\":[\"n0\"]");
        return started;
    }

    private void send(String to, String body) throws IOException {
        relay.write("S 2 {'dest':'%s','body':{%s}}\n".formatted(to, body));
    }

    private void start() throws Exception {
        send("c0", "'type':'init_ok','in_reply_to':1");
        assertThat(relay.read()).isEqualTo("B");
        assertThat(hub.link("n0")).isEmpty();
        relay.write("P 3 \n");
        hub.awaitStart(PATIENCE);
        assertThat(relay.read()).isEqualTo("G");
    }

    private String mistake() {
        return await().atMost(PATIENCE)
                .until(hub::failure, Optional::isPresent)
                .orElseThrow()
                .mistake()
                .what();
    }

    @Test
    void service_answersAlreadyDuringInit() throws Exception {
        send("lin-tso", "'type':'ts','msg_id':7");

        assertThat(relay.read()).contains("ts_ok", "\"in_reply_to\":7");
    }

    @Test
    void reply_reachesOnlyItsClient() throws Exception {
        start();
        BlockingQueue<NodeMessage> first = new LinkedBlockingQueue<>();
        BlockingQueue<NodeMessage> second = new LinkedBlockingQueue<>();
        var _ = hub.addClient(first::add);

        send(hub.addClient(second::add), "'type':'read_ok'");

        assertThat(second.take().type()).isEqualTo("read_ok");
        assertThat(first).isEmpty();
    }

    @Test
    void restartedNode_getsItsTopologyAgain() throws Exception {
        start();
        hub.repeatAtRestart("n0", NodeMessage.body("topology"));
        relay.close();
        await().atMost(PATIENCE).until(() -> hub.link("n0").isEmpty());

        relay = connect();
        send("c0", "'type':'init_ok','in_reply_to':1");

        assertThat(relay.read()).contains("topology");
        assertThat(hub.failure()).isEmpty();
    }

    @Test
    void wrongAnswerToInit_isTheFirstAndOnlyMistake() throws Exception {
        send("c0", "'type':'init_ok'");
        relay.write("X 3 1\n");

        assertThat(mistake()).startsWith("n0 answered init with");
    }

    @Test
    void messageToNobody_isAMistake() throws Exception {
        start();
        send("n7", "'type':'gossip'");

        assertThat(mistake()).contains("\"n7\", which does not exist");
    }
}
