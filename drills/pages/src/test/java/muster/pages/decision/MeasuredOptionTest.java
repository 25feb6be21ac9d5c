package muster.pages.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.json.Json;
import muster.engine.member.StoreKind;
import muster.engine.report.JudgedRun;
import muster.engine.workload.VariantComparison;
import muster.engine.workload.VariantResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasuredOptionTest {

    @ParameterizedTest
    @CsvSource({
        "etcd-leader-kill, ETCD, 0, k3s, lab, --timers k3s",
        "etcd-quorum-loss, ETCD, 5, '', home, --etcd 5",
        "my-kill, ETCD, 5, '', lab, --etcd 5",
        "postgres-disk-full, POSTGRES, 3, '', lab, --postgres 3",
        "my-election, RAFT_NODES, 3, '', lab, --nodes 3",
        "my-api, KUBERNETES, 5, '', home, --site NAME",
        "k3s-server-kill, ETCD, 5, '', home, --site NAME",
        "patroni-switchover, POSTGRES, 0, '', lab, --site NAME",
        "postgres-failover, POSTGRES, 0, '', home, --site home"
    })
    void command_startsTheClusterThatTheOptionNeeds(
            String drill, StoreKind store, int members, String timers, String site, String options) {
        DecisionOption option = new DecisionOption(
                "an option", List.of(drill), members, timers, "", "", "", false, "", options.equals("--site NAME"));

        assertThat(MeasuredOption.command(option, "another-drill", store, site).text())
                .isEqualTo("muster run %s %s".formatted(drill, options));
    }

    @Test
    void undecidedVariant_isShownWithItsReasonAndWithoutACount() throws IOException {
        List<DecisionOption> options = Stream.of("wrong", "right")
                .map(variant -> new DecisionOption(variant, List.of(), 0, "", "", "", "", false, variant, false))
                .toList();
        DrillDecision decision = new DrillDecision("Which?", options).measuredBy("etcd-leader-kill");
        String variants = Json.write(new VariantComparison(
                "losses", List.of(result("wrong", 7, null), result("right", 0, "the fault did not reach it"))));
        JudgedRun run =
                TimerRuns.on("2026-12-20", "\"facts\" : {", "\"variants\" : %s, \"facts\" : {".formatted(variants));

        EvidenceTable table = new EvidenceTable(
                DecisionBasis.of(List.of(new DecisionBasis.DecidingRun(run, decision))), OptionFigure.Kind.ANOMALIES);

        assertThat(table.rows())
                .flatExtracting(EvidenceTable.OptionCells::cells)
                .containsExactly(
                        "[7][1]; in that run, 7 were lost", "[undecided][1]; in that run, the fault did not reach it");
    }

    private static VariantResult result(String variant, int anomalies, @Nullable String undecided) {
        return new VariantResult(
                variant,
                variant,
                anomalies > 0,
                "",
                anomalies,
                List.of(),
                undecided,
                anomalies + " were lost",
                List.of(),
                List.of(),
                null,
                List.of(),
                List.of());
    }
}
