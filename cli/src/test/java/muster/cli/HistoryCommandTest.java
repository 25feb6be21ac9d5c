package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import muster.engine.error.Exit;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryCommandTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void record() throws IOException {
        for (int run = 1; run <= 7; run++) {
            RunFolder recorded = new StateFolder(folder).begin("etcd-leader-kill/" + run);
            Files.writeString(
                    recorded.report("json"), Json.write(SampleEvidence.report().findings()));
        }
        new StateFolder(folder).begin("etcd-leader-kill/8");
    }

    @Test
    void history_printsATableOf80ColumnsAndWritesAPage() throws Exception {
        Typed typed = Typed.muster(folder, Map.of(), "history", "--slo", "99.9");
        assertThat(typed.err()).isEmpty();
        assertThat(typed.exit()).isZero();
        assertThat(typed.out().lines())
                .allSatisfy(line -> assertThat(line)
                        .hasSizeLessThanOrEqualTo(line.contains(folder.toString()) ? Integer.MAX_VALUE : 80));
        assertThat(typed.out())
                .containsPattern("etcd-leader-kill +7 +holds +1\\.\\d\\d s +0 +none found")
                .contains("99.9% over 30 days allows 43.2 min without writes")
                .contains("etcd-leader-kill/8: it has neither a journal nor a report")
                .contains(folder.resolve("history.html").toString());
        assertThat(folder.resolve("history.html")).isRegularFile();
    }

    @Test
    void bothJsonOptions_giveTheSameData() throws Exception {
        Typed json = Typed.muster(folder, Map.of(), "history", "--json");
        assertThat(json.out()).contains("\"schema\" : \"muster.history/1\"", "\"result\" : \"no-regression-found\"");
        String written = "\"written\" : .*";
        assertThat(Typed.muster(folder, Map.of(), "history", "-o", "json").out().replaceAll(written, ""))
                .isEqualTo(json.out().replaceAll(written, ""));
    }

    @Test
    void invalidObjective_isRefused() throws Exception {
        for (String slo : new String[] {"100", "0", "-1", "99,9", "many"}) {
            Typed typed = Typed.muster(folder, Map.of(), "history", "--slo=" + slo);
            assertThat(typed.exit()).as(slo).isEqualTo(Exit.USAGE);
            assertThat(typed.err()).contains("--slo: " + slo, "muster history --slo 99.9");
        }
        assertThat(Typed.muster(folder, Map.of(), "history", "--window-days", "0")
                        .exit())
                .isEqualTo(Exit.USAGE);
    }

    @Test
    void withoutRuns_aFirstDrillIsSuggested() throws Exception {
        Typed typed = Typed.muster(folder.resolve("none"), Map.of(), "history");
        assertThat(typed.err()).contains("muster run etcd-leader-kill");
        assertThat(folder.resolve("none")).doesNotExist();
    }
}
