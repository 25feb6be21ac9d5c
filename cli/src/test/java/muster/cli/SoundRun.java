package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Asserts the verdicts of a real run that do not depend on the machine's speed. A slow machine may break a limit of time, or make it undecided. */
final class SoundRun {

    private static final Set<String> ACCOUNTING = Set.of(
            "lost-writes",
            "secondary-lost-writes",
            "losses-salvaged",
            "restored-to-snapshot",
            "restored-to-archive",
            "restored-to-mark");
    private static final Set<String> NEVER_BROKEN =
            Set.of("linearizable", "bank", "elements-stay", "redundancy-returns");

    private SoundRun() {}

    /** Requires that the drill's newest run lost nothing, had its effect, was recovered, and ended as its verdicts demand. */
    static void require(Typed run, Path state, String drill) throws IOException {
        String output = run.err() + run.out();
        Path file = state.resolve("runs").resolve(drill).resolve("latest/report.json");
        assertThat(file).as(output).exists();
        JsonNode report = new ObjectMapper().readTree(file.toFile());
        Map<String, String> verdicts = new HashMap<>();
        for (JsonNode each : report.required("verdicts")) {
            String check = each.required("check").asText();
            String verdict = each.required("verdict").asText();
            verdicts.put(check, verdict);
            if (ACCOUNTING.contains(check)) {
                assertThat(verdict).as(check + "\n" + output).isEqualTo("holds");
            } else if (NEVER_BROKEN.contains(check)) {
                assertThat(verdict).as(check + "\n" + output).isNotEqualTo("broken");
            }
            if (check.equals("redundancy-returns")) {
                assertThat(each.required("measured").asText()).as(output).startsWith("at ");
            }
        }
        assertThat(verdicts.keySet()).as(output).containsAnyElementsOf(ACCOUNTING);
        assertThat(verdicts).as(output).containsEntry("fault-effective", "holds");
        assertThat(report.required("unhealed")).as(output).isEmpty();
        int demanded = verdicts.containsValue("broken") ? 1 : verdicts.containsValue("undecided") ? 2 : 0;
        assertThat(run.exit()).as(output).isEqualTo(demanded);
    }
}
