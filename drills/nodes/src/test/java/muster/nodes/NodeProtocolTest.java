package muster.nodes;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.engine.call.Outcome;
import muster.engine.evidence.NodeEvent;
import muster.nodes.program.GoStarter;
import muster.nodes.program.NodeError;
import muster.nodes.program.NodeMessage;
import muster.nodes.program.NodeProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProtocolTest {
    private static NodeMessage message(String destination, String body) {
        return NodeMessage.parse(
                        "{\"src\":\"n0\",\"dest\":\"%s\",\"body\":%s}".formatted(destination, body.replace('\'', '"')))
                .orElseThrow();
    }

    private static NodeEvent.Sent sent(String body) {
        return new MessageMeanings(List.of()).read("n0", 1, message("n1", body));
    }

    @Test
    void leader_isRecognisedWhateverTheSpelling() {
        assertThat(Stream.of("{'type':'AppendEntries','Term':3}", "{'type':'heart_beat','term':3,'in_reply_to':0}")
                        .map(NodeProtocolTest::sent))
                .allMatch(sent -> sent.meaning() == NodeEvent.Meaning.LEADS && Objects.equals(sent.term(), 3L));
        assertThat(new MessageMeanings(List.of("Ping"))
                        .read("n0", 1, message("n1", "{'type':'ping','term':3}"))
                        .meaning())
                .isEqualTo(NodeEvent.Meaning.LEADS);
    }

    @Test
    void repliesAndPreVotes_areNoClaimsAndNoVotes() {
        assertThat(Stream.of(
                                "{'type':'append_entries_res','term':3}",
                                "{'type':'heartbeat','term':3,'in_reply_to':7}",
                                "{'type':'heartbeat'}",
                                "{'type':'pre_vote_ok','term':3,'granted':true}",
                                "{'type':'request_vote_ok','term':3,'vote_granted':false}")
                        .map(NodeProtocolTest::sent))
                .allMatch(sent -> sent.meaning() == null);
    }

    @Test
    void clock_isAnIntegerAnArrayOrAnObject() {
        assertThat(sent("{'clock':4}").clock()).isEqualTo(Map.of("", 4L));
        assertThat(sent("{'clock':[1,2]}").clock())
                .isEqualTo(Map.of("n0", 1L, "n1", 2L))
                .isEqualTo(sent("{'clock':{'n0':1,'n1':2}}").clock());
        assertThat(sent("{'clock':'4'}").clock()).isNull();
    }

    @Test
    void mutatedLines_areReadOrRefusedWithoutException() {
        Random random = new Random(1);
        String line = message("n1", "{'type':'request_vote','term':3,'clock':[1,2],'msg_id':1}")
                .line();
        int read = 0;
        for (int round = 0; round < 2_000; round++) {
            char[] text = line.toCharArray();
            text[random.nextInt(text.length)] = "{}[]\",:9e.-\\".charAt(random.nextInt(12));
            read += NodeMessage.parse(new String(text))
                            .map(each -> new MessageMeanings(List.of()).read("n0", 1, each))
                            .isPresent()
                    ? 1
                    : 0;
        }
        assertThat(read).isBetween(1, 1_999);
    }

    @Test
    void onlyDefiniteErrors_areRefusals() {
        assertThat(NodeSession.outcome("cas", message("c1", "{'type':'error','code':22}"), "n0"))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(Stream.of(
                        "{'type':'error','code':13}",
                        "{'type':'error'}",
                        "{'type':'error','code':1000}",
                        "{'type':'write_ok'}"))
                .allMatch(body -> NodeSession.outcome("cas", message("c1", body), "n0") instanceof Outcome.Unknown);
    }

    @Test
    void sequentialService_isStaleForOthersButNeverGoesBack() {
        NodeServices services = new NodeServices(new Random(1), _ -> {});
        List<Long> reads = new ArrayList<>();
        for (int value = 1; value <= 100; value++) {
            var _ = services.answer(
                    "n0", 0, message("seq-kv", "{'type':'write','key':'k','value':%d}".formatted(value)));
            assertThat(services.answer("n0", 0, message("seq-kv", "{'type':'read','key':'k'}"))
                            .number("value"))
                    .isEqualTo(value);
            reads.add(Objects.requireNonNullElse(
                    services.answer("n1", 0, message("seq-kv", "{'type':'read','key':'k'}"))
                            .number("value"),
                    0L));
        }
        assertThat(reads)
                .isSorted()
                .isNotEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
    }

    @Test
    void linearizableService_createsOnlyOnRequestAndEchoesIdZero() {
        NodeServices services = new NodeServices(new Random(1), _ -> {});
        NodeMessage absent =
                services.answer("n0", 0, message("lin-kv", "{'type':'cas','key':1,'from':1,'to':2,'msg_id':0}"));

        assertThat(absent.number("code")).isEqualTo(20);
        assertThat(absent.answers(0)).isTrue();
        assertThat(services.answer(
                                "n0",
                                0,
                                message("lin-kv", "{'type':'cas','key':1,'from':1,'to':2,'create_if_not_exists':true}"))
                        .type())
                .isEqualTo("cas_ok");
        assertThat(services.answer("n1", 0, message("lin-kv", "{'type':'cas','key':1,'from':1,'to':3}"))
                        .number("code"))
                .isEqualTo(22);
    }

    @Test
    void commandLine_getsAbsolutePaths(@TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("my node.sh"), "");
        NodeProgram program = NodeProgram.of("A=1 sh 'my node.sh' --fast", folder, "/bin");

        assertThat(program.command()).isEqualTo("A=1 /bin/sh '%s' --fast".formatted(script));
        assertThat(program.label()).isEqualTo("sh my node.sh --fast");
        assertThatThrownBy(() -> NodeProgram.of("./gone", folder, "/bin"))
                .satisfies(error(NodeError.PROGRAM_NOT_FOUND));
        assertThatThrownBy(() -> NodeProgram.of("my node.sh", folder, "/bin"))
                .satisfies(error(NodeError.PROGRAM_NOT_EXECUTABLE));
        assertThatThrownBy(() -> NodeProgram.of("sh 'x", folder, "/bin")).satisfies(error(NodeError.UNCLOSED_QUOTE));
    }

    @Test
    void variableThatIsNotSetOrHasNoName_isRefused() {
        for (String added : List.of("UNSET", "=1", "A B=1")) {
            assertThatThrownBy(() -> NodeProgram.reference("ring").inheriting(Map.of(), List.of(added)))
                    .satisfies(error(NodeError.NO_SUCH_VARIABLE));
        }
    }

    @Test
    void starter_overwritesNothing(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("go.mod"), "mine");

        assertThatThrownBy(() -> GoStarter.ring.write(folder)).satisfies(error(NodeError.FOLDER_NOT_EMPTY));
        assertThat(folder.resolve("main.go")).doesNotExist();
        assertThat(GoStarter.ring.write(folder.resolve("new")).getFirst())
                .content()
                .contains("TODO");
    }

    @Test
    void restartedNode_isAskedOnlyByRivalsInTheTermOfItsLastVote() {
        LateVoteRequests requests = new LateVoteRequests();
        BiConsumer<String, NodeMessage> send = (node, message) -> requests.add(
                new MessageMeanings(List.of()).read(node, 1, message), node + " " + message.number("term"));
        for (String rival : List.of("n0", "n2", "n2")) {
            send.accept(rival, message("n1", "{'type':'request_vote','term':3}"));
            send.accept(rival, message("n1", "{'type':'request_vote','term':4}"));
        }
        assertThat(requests.to("n1")).isEmpty();

        send.accept("n1", message("n0", "{'type':'request_vote_ok','term':3,'vote_granted':true}"));
        assertThat(requests.to("n1"))
                .extracting(LateVoteRequests.VoteRequest::line)
                .containsExactly("n2 3");

        send.accept("n1", message("n0", "{'type':'request_vote','term':4}"));
        assertThat(requests.to("n1"))
                .extracting(LateVoteRequests.VoteRequest::line)
                .containsExactly("n2 4", "n0 4");
    }

    @Test
    void lastWriteWinsService_answersFromEitherReplica() {
        NodeServices services = new NodeServices(new Random(1), _ -> {});
        var _ = services.answer("n0", 0, message("lww-kv", "{'type':'write','key':'k','value':1}"));

        assertThat(Stream.generate(() -> services.answer("n0", 0, message("lww-kv", "{'type':'read','key':'k'}")))
                        .limit(20)
                        .map(NodeMessage::type))
                .contains("read_ok", "error");
    }
}
