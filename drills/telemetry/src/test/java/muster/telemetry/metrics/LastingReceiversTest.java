package muster.telemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import muster.engine.evidence.StateFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastingReceiversTest {

    @Test
    void fileOfAKilledDrill_saysThatNoFaultIsOpen_onceTheLedgerDoes(@TempDir Path folder) throws IOException {
        StateFolder state = new StateFolder(folder);
        Path file = Files.writeString(folder.resolve("muster.prom"), "muster_faults_open{site=\"lab\"} 1\n");
        new LastingReceivers("long-kill", "lab", "etcd", file.toString(), null).remember(state);
        List<String> warnings = new ArrayList<>();

        LastingReceivers.update(state, warnings::add);

        assertThat(warnings).isEmpty();
        assertThat(file)
                .content()
                .containsPattern("muster_faults_open.* 0.0")
                .containsPattern("muster_drill_active.* 0.0");
        assertThat(state.metricReceivers()).isEmptyDirectory();
    }
}
