package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.error.Exit;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.member.MetricScrape;
import muster.engine.report.SampleEvidence;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code muster alerts} on a recorded run in which m2 did not answer from 5 s to 20 s. */
@Tag("servers")
class AlertsCommandTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void record() throws Exception {
        StateFolder state = new StateFolder(folder);
        RunFolder run = state.begin("etcd-leader-kill/2026-11-21T02-03-04Z");
        Files.copy(Path.of("..", "drills", "catalog", "etcd-leader-kill.yaml"), run.drill());
        try (ChecksummedLog journal = ChecksummedLog.open(run.journal())) {
            for (JournalEntry entry : SampleEvidence.leaderKill().journal()) {
                journal.add(Json.write(entry));
            }
        }
        try (ChecksummedLog metrics = ChecksummedLog.open(run.serverMetrics())) {
            for (int second = 0; second < 27; second++) {
                boolean up = second < 5 || second > 20;
                long at = Duration.ofSeconds(second).toNanos();
                metrics.add(Json.write(new MetricScrape("m2", at, at, up, Map.of(), List.of())));
            }
        }
        state.markLatest(run);
    }

    @Test
    void alerts_areListedOnePerLine() throws Exception {
        Path rules = Files.writeString(folder.resolve("rules.yaml"), """
                groups:
                  - name: own
                    rules:
                      - {alert: Down, expr: up == 0}
                      - {alert: DownForLong, expr: up == 0, for: 5m}
                """);
        Typed typed = Typed.muster(folder, Map.of(), "alerts", "--rules", rules.toString());
        assertThat(typed.err()).isEmpty();
        assertThat(typed.exit()).isZero();
        assertThat(typed.out())
                .containsPattern("Down +FIRES 0 s to 30 s after the fault\n")
                .containsPattern("DownForLong +would fire 5 min to 5 min 30 s after");
        assertThat(typed.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(Typed.muster(folder, Map.of(), "alerts", "--rules", rules.toString(), "-o", "json")
                        .out())
                .contains("\"alert\" : \"DownForLong\"", "\"is\" : \"fires-if-it-lasts\"");
    }

    @Test
    void ruleThatPromtoolRefuses_endsWith64_andTheOthersAreAnswered() throws Exception {
        Path rules = Files.writeString(folder.resolve("rules.yaml"), """
                groups:
                  - name: own
                    rules:
                      - {alert: Down, expr: up == 0}
                      - {alert: Typo, expr: "rat(up[5m])"}
                """);
        Typed typed = Typed.muster(folder, Map.of(), "alerts", "--rules", rules.toString(), "--scrape-interval", "1m");
        assertThat(typed.exit()).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).contains("rules.yaml:5: ", "unknown function");
        assertThat(typed.out()).containsPattern("Down +FIRES .* in 3 of 10 cases");
    }

    @Test
    void invalidRuleFile_isRefusedWithThePromtoolCommand() throws Exception {
        Path rules = Files.writeString(folder.resolve("my rules.yaml"), "groups: [");
        Typed typed = Typed.muster(folder, Map.of(), "alerts", "--rules", rules.toString());
        assertThat(typed.exit()).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).contains("my rules.yaml:1:", "promtool check rules '");
    }
}
