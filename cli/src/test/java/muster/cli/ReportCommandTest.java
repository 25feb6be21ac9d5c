package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {

    @TempDir
    private Path state;

    /** Only the last lines of a long output stay visible. */
    @Test
    void output_endsWithVerdictsSummaryAndReportPath() throws Exception {
        RecordedState.copyTo(state);

        List<String> lines = Typed.muster(state, Map.of(), "report", RecordedState.ETCD_RUN)
                .out()
                .lines()
                .toList();

        int last = lines.size() - 1;
        assertThat(lines.get(last)).matches("  report +.*/report\\.html");
        assertThat(lines.get(last - 1))
                .isEqualTo("For 1.29 s nothing could be written; every acknowledged write survived.");
        assertThat(lines.subList(last - 7, last - 2))
                .extracting(line -> line.strip().split(" ", 2)[0])
                .containsExactly(
                        "lost-writes", "linearizable", "fault-effective", "redundancy-returns", "service-returns");
    }
}
