package muster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayLinkTest {
    private ScriptedRelay relay;
    private RelayLink link;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("socket");
        try (ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket))) {
            relay = new ScriptedRelay(socket);
            link = new RelayLink(server.accept());
        }
    }

    @AfterEach
    void close() throws IOException {
        link.close();
        relay.close();
    }

    @Test
    void carriageReturn_endsNoLine_andALineCutByAKillIsDropped() throws IOException {
        relay.write("L 5 one\rtwo\nS 6 {");
        relay.close();

        assertThat(link.read()).isEqualTo(new RelayLink.Line('L', 5, "one\rtwo"));
        assertThat(link.read()).isNull();
    }

    @Test
    void pings_areAnsweredInOrder_andFailWhenTheLinkCloses() throws IOException {
        CompletableFuture<Boolean> first = link.listen();
        CompletableFuture<Boolean> second = link.ping();
        assertThat(List.of(relay.read(), relay.read())).containsExactly("B", "P");

        relay.write("P 1 \nX 2 0\n");
        assertThat(link.read()).isEqualTo(new RelayLink.Line('X', 2, "0"));
        assertThat(first).isCompletedWithValue(true);
        assertThat(second).isNotDone();

        link.close();
        assertThat(second).isCompletedWithValue(false);
        assertThat(link.ping()).isCompletedWithValue(false);
    }

    @Test
    void end_stillReadsTheRelaysLastLines() throws IOException {
        link.end();

        assertThat(relay.read()).isEqualTo("the end");
        relay.write("L 1 bye\n");
        assertThat(link.read()).isEqualTo(new RelayLink.Line('L', 1, "bye"));
    }
}
