package muster.nodes.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import muster.engine.report.RingResult;
import muster.nodes.program.NodeProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RingTrialTest {
    private static RingResult trial(BiFunction<List<String>, Integer, String> owner)
            throws IOException, InterruptedException {
        return new RingTrial(5, 1)
                .run(
                        "test",
                        (_, members) -> IntStream.range(0, RingTrial.KEYS)
                                .mapToObj(key -> owner.apply(members, key))
                                .toList());
    }

    @Test
    void rendezvousHashing_holds() throws IOException, InterruptedException {
        RingResult result = trial((members, key) -> Collections.max(
                members,
                Comparator.comparingLong(node -> new SplittableRandom(key * 1_000L + node.hashCode()).nextLong())));

        assertThat(result.exit()).isZero();
        assertThat(result.changes().getFirst().moved()).isEqualTo(result.load().get("n0"));
    }

    @Test
    void hashModN_isBrokenAndNamed() throws IOException, InterruptedException {
        RingResult result = trial((members, key) -> members.get(key % members.size()));

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.changes().getFirst().needless()).isEqualTo(3_000);
        assertThat(result.sentence()).contains("hash mod N");
    }

    @Test
    void oneOwnerForAll_andAnOwnerThatFailed_areBroken() throws IOException, InterruptedException {
        assertThat(trial((members, _) -> members.getFirst()).sentence()).contains("owns 100.0%");
        assertThat(trial((_, key) -> "n" + key % 5).sentence()).contains("not in node_ids");
    }

    @Test
    void beginnersMistakes_areNamed() {
        Map.of(
                        "echo hello; read x",
                        "wrote text to stdout",
                        "read x; echo boom >&2; exit 7",
                        "exit code 7\n  | boom",
                        "read x; printf {}",
                        "without a line end")
                .forEach((script, text) -> assertThatThrownBy(
                                () -> new RingTrial(5, 1).run(new NodeProgram(script, "test", List.of())))
                        .hasMessageContaining(text));
    }

    @Test
    void childInItsOwnSession_endsWithTheTrial(@TempDir Path folder) throws IOException {
        Path pid = folder.resolve("pid");
        String script =
                "(setsid sleep 600 >/dev/null 2>&1 </dev/null & echo $! >'%s'); echo no message; cat".formatted(pid);

        assertThatThrownBy(() -> new RingTrial(5, 1).run(new NodeProgram(script, "test", List.of())))
                .hasMessageContaining("no message");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())))
                .isEmpty();
    }
}
