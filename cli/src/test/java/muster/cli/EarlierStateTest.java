package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import muster.engine.check.FaultEffective;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.Ledger;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a state folder that earlier versions wrote. */
class EarlierStateTest {

    @TempDir
    private Path state;

    @BeforeEach
    void copyRecordedState() throws Exception {
        RecordedState.copyTo(state);
    }

    @ParameterizedTest
    @ValueSource(strings = {RecordedState.ETCD_RUN, RecordedState.POSTGRES_RUN})
    void recordedRun_getsTheSameVerdictsAgain(String run) throws Exception {
        Findings then = findings(run);
        Typed typed = Typed.muster(state, Map.of(), "report", run);
        assertThat(typed.exit()).as(typed.err()).isEqualTo(then.exit());
        assertThat(verdicts(findings(run)).stream().filter(verdict -> !verdict.startsWith("service-returns holds")))
                .containsExactlyElementsOf(verdicts(then));
        assertThat(findings(run).gaps())
                .extracting(Findings.Gap::window)
                .isEqualTo(then.gaps().stream().map(Findings.Gap::window).toList());
        assertThat(findings(run).writeCounts()).isEqualTo(then.writeCounts());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres-isolation-levels/2026-12-27T04-55-29Z",
                "dynamo-quorums/2026-12-27T04-56-04Z",
                "etcd-lock-fencing/2026-12-27T07-36-52Z",
                "node-kv/2026-12-27T07-34-58Z"
            })
    void recordedProgram_getsTheSameVerdictsAndFiguresAgain(String run) throws Exception {
        RecordedState.addProgramRuns(state);
        Findings then = findings(run);

        recordedRun_getsTheSameVerdictsAgain(run);

        Findings now = findings(run);
        assertThat(now.verdicts()).as("written again").isNotEqualTo(then.verdicts());
        assertThat(now.traffic()).isNotEmpty().isEqualTo(then.traffic());
        assertThat(now.phases())
                .extracting(Findings.Phase::at)
                .isEqualTo(then.phases().stream().map(Findings.Phase::at).toList());
        assertThat(variants(now)).isEqualTo(variants(then));
    }

    private static List<String> variants(Findings findings) {
        return Stream.ofNullable(findings.variants())
                .flatMap(compared -> compared.results().stream())
                .map(result -> result.anomalies() + " " + result.figures())
                .toList();
    }

    @Test
    void returnOfRedundancy_isCountedFromTheInjection() throws Exception {
        Typed.muster(state, Map.of(), "report", RecordedState.ETCD_RUN);

        assertThat(findings(RecordedState.ETCD_RUN).verdicts())
                .extracting(Findings.CheckResult::measured)
                .contains("at 3.867 s");
    }

    @Test
    void openFault_isFoundWithItsRecoveryScript() {
        List<Ledger.Intent> open = Ledger.openIn(new StateFolder(state).ledger());
        assertThat(open).singleElement().satisfies(intent -> {
            assertThat(intent.fault()).isEqualTo("pause");
            assertThat(intent.member()).isEqualTo("m1");
            assertThat(intent.recover()).endsWith("member.sh resume m1");
        });
    }

    @Test
    void recordedSites_areListed() throws Exception {
        Typed typed = Typed.muster(state, Map.of(), "site", "list", "-o", "json");
        assertThat(typed.err()).isEmpty();
        assertThat(typed.out()).contains("\"home\"", "\"hosts\"", "09:00-17:00", "https://10.0.0.1:2379");
    }

    /** Each check with its verdict and figure; sentences may change, one check was renamed, and times are stated in another way. */
    private static List<String> verdicts(Findings findings) {
        return findings.verdicts().stream()
                .map(judged -> "%s %s %s"
                        .formatted(
                                FaultEffective.isNamed(judged.check()) ? "fault-effective" : judged.check(),
                                judged.verdict(),
                                List.of("redundancy-returns", "write-gap", "writes-return")
                                                .contains(judged.check())
                                        ? ""
                                        : judged.measured()))
                .toList();
    }

    private Findings findings(String run) throws IOException {
        return Json.read(
                Findings.class,
                Files.readString(state.resolve("runs").resolve(run).resolve("report.json")));
    }

    @Test
    void reportOfANewerVersion_isRefusedByName() throws Exception {
        Path report = state.resolve("runs").resolve(RecordedState.ETCD_RUN).resolve("report.json");
        Files.writeString(report, Files.readString(report).replace("muster.report/1", "muster.report/2"));

        Typed typed = Typed.muster(state, Map.of(), "runs", "show", RecordedState.ETCD_RUN, "-o", "json");

        assertThat(typed.exit()).isEqualTo(3);
        assertThat(typed.out()).contains("report.json", "has format 2, written by a newer Muster");
    }

    @Test
    void ticksWithoutAVersion_areRead_andThoseOfANewerOneAreKept() throws Exception {
        Path ticks = new StateFolder(state).studyTicks();
        Files.writeString(ticks, "{\"items\": [\"ddia\"]}");
        assertThat(Typed.muster(state, Map.of(), "progress", "--tick", "jepsen").exit())
                .isZero();
        assertThat(ticks).content().contains("\"format\" : 1", "ddia", "jepsen");

        Files.writeString(ticks, "{\"format\": 2, \"ticks\": []}");
        Typed newer = Typed.muster(state, Map.of(), "progress", "--tick", "ddia", "-o", "json");

        assertThat(newer.exit()).isEqualTo(3);
        assertThat(newer.out()).contains(ticks.toString(), "written by a newer Muster");
        assertThat(ticks).hasContent("{\"format\": 2, \"ticks\": []}");
    }
}
