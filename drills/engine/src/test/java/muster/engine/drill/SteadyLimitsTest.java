package muster.engine.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import muster.engine.check.DurationLimit;
import muster.engine.check.WriteGap;
import muster.engine.member.Prediction;
import org.junit.jupiter.api.Test;

class SteadyLimitsTest {

    @Test
    void predictedWriteGap_limitsOnlyARunWithAPrediction() {
        Drill drill = new Drill(
                "a-drill",
                "A drill",
                "Something.",
                List.of(),
                "etcd",
                new LoadSettings(9, 200, 16, 50, 0, Duration.ofSeconds(1)),
                List.of(),
                List.of(new WriteGap(new DurationLimit.Predicted())),
                new Runbook("s", "f", "d", "v"));

        assertThat(SteadyLimits.of(drill, new Prediction.NoGap()).writeGap()).isEqualTo(Duration.ofMillis(250));
        assertThat(SteadyLimits.of(drill, new Prediction.None()).writeGap()).isNull();
    }
}
