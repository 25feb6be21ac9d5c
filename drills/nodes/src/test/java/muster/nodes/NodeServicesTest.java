package muster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import muster.engine.evidence.NodeEvent;
import muster.nodes.program.NodeMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeServicesTest {
    private static final long QUIET = 10_000_000_000L;

    private final List<NodeEvent.Served> hazards = new ArrayList<>();
    private NodeServices services = new NodeServices(new Random(1), hazards::add);
    private long now;

    private NodeMessage ask(String node, String service, String body) {
        String line = "{'dest':'%s','body':{%s}}".formatted(service, body).replace('\'', '"');
        return services.answer(node, now, NodeMessage.parse(line).orElseThrow());
    }

    /** After this, n1 has seen the total 1, n0 has made it 2, and both have been idle. */
    private void leaveBehind(int seed) {
        services = new NodeServices(new Random(seed), hazards::add);
        var _ = ask("n1", "seq-kv", "'type':'write','key':'marker','value':0");
        var _ = ask("n1", "seq-kv", "'type':'write','key':'total','value':1");
        var _ = ask("n0", "seq-kv", "'type':'write','key':'total','value':2");
        now += QUIET;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'type':'read','key':'total'                  | 1
            'type':'cas','key':'total','from':1,'to':1   | 1
            'type':'write','key':'marker','value':0      | 1
            'type':'write','key':'marker','value':'new'  | 2
            """)
    void onlyAChange_bringsAnIdleNodeUpToDate(String before, long total) {
        for (int seed = 0; seed < 50; seed++) {
            leaveBehind(seed);

            assertThat(ask("n1", "seq-kv", before).type()).endsWith("_ok");
            assertThat(ask("n1", "seq-kv", "'type':'read','key':'total'").number("value"))
                    .isEqualTo(total);
        }
        assertThat(hazards.isEmpty()).isEqualTo(total == 2);
    }

    @Test
    void change_isDecidedOnTheNewestState() {
        leaveBehind(1);

        assertThat(ask("n1", "seq-kv", "'type':'cas','key':'total','from':1,'to':5")
                        .number("code"))
                .isEqualTo(22);
        assertThat(ask("n1", "seq-kv", "'type':'read','key':'total'").number("value"))
                .isEqualTo(2);
    }

    @Test
    void writeOverAValueThatChangedSinceItsRead_isAnOverwrite() {
        var _ = ask("n0", "lin-kv", "'type':'read','key':'total'");
        var _ = ask("n1", "lin-kv", "'type':'write','key':'total','value':1");
        var _ = ask("n2", "lin-kv", "'type':'write','key':'total','value':2");
        assertThat(hazards).isEmpty();

        var _ = ask("n0", "lin-kv", "'type':'write','key':'total','value':3");
        assertThat(hazards)
                .containsExactly(new NodeEvent.Served("n0", 0, "lin-kv", "\"total\"", NodeEvent.Hazard.OVERWRITE));
    }

    @Test
    void lastWriteWinsService_createsNoKeyByCompareAndSet() {
        assertThat(ask("n0", "lww-kv", "'type':'cas','key':1,'from':1,'to':2,'create_if_not_exists':true")
                        .number("code"))
                .isEqualTo(20);
    }
}
