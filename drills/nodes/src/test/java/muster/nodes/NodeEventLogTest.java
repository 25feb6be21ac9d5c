package muster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.engine.evidence.NodeEvent;
import muster.engine.json.Json;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeEventLogTest {
    private static List<NodeEvent> read(Path file) throws IOException {
        return ChecksummedLog.read(file).lines().stream()
                .map(line -> Json.read(NodeEvent.class, line))
                .toList();
    }

    @Test
    void eventsBeforeTheRun_countFromItsTimeZero(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("messages.jsonl");
        try (NodeEventLog log = new NodeEventLog(10)) {
            log.add(new NodeEvent.Started("n0", 70, false));
            log.open(file, 100);
            log.add(new NodeEvent.Received("n0", 130, "n1", 90));
            log.add(new NodeEvent.Served("n0", 140, "seq-kv", "1", NodeEvent.Hazard.OVERWRITE));
        }

        assertThat(read(file))
                .containsExactly(
                        new NodeEvent.Started("n0", -30, false),
                        new NodeEvent.Received("n0", 30, "n1", -10),
                        new NodeEvent.Served("n0", 40, "seq-kv", "1", NodeEvent.Hazard.OVERWRITE));
    }

    @Test
    void limit_isMarkedOnceAndHidesNoCrash(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("messages.jsonl");
        NodeEvent crash = new NodeEvent.Failed("n1", 9, "n1 crashed", "see why", List.of());
        try (NodeEventLog log = new NodeEventLog(1)) {
            log.open(file, 0);
            log.add(new NodeEvent.Announced("n0", 1, 1));
            assertThat(log.truncated()).isFalse();
            log.add(new NodeEvent.Announced("n0", 2, 2));
            log.add(new NodeEvent.Announced("n0", 3, 3));
            log.add(crash);
            assertThat(log.truncated()).isTrue();
        }

        assertThat(read(file))
                .containsExactly(new NodeEvent.Announced("n0", 1, 1), new NodeEvent.Truncated("n0", 2), crash);
    }
}
