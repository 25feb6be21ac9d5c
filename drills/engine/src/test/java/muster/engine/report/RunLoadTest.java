package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import muster.engine.drill.LoadSettings;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import org.junit.jupiter.api.Test;

class RunLoadTest {

    private static final String LOAD = "load 3.3 on 2 cores; Muster paused for up to 8 ms";

    private static boolean busy(Event event) {
        LoadSettings load = new LoadSettings(9, 200, 16, 50, 0, Duration.ofSeconds(1));
        return RunLoad.of(
                        load,
                        EvidenceBuilder.members(3).event(10, event).ended(20).build())
                .busyMachine();
    }

    @Test
    void failedCalls_markTheMachineOnlyIfNoFaultExplainsThem() {
        assertThat(busy(new Event.StepEnded("2.1", "530 failed", null, 530L, LOAD)))
                .isFalse();
        assertThat(busy(new Event.StepEnded("3", "530 failed", "not steady", 530L, LOAD)))
                .isTrue();
    }

    @Test
    void highLoadOrDelayedThreads_markTheMachine() {
        assertThat(busy(new Event.OwnCost(Duration.ZERO, Duration.ZERO, 0, 200L)))
                .isFalse();
        assertThat(busy(new Event.OwnCost(Duration.ZERO, Duration.ZERO, 0, 400L)))
                .isTrue();
        assertThat(busy(new Event.PausesMeasured(1000, 1_000_000, List.of()))).isFalse();
        assertThat(busy(new Event.PausesMeasured(1000, 30_000_000, List.of()))).isTrue();
    }
}
