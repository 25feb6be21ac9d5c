package muster.engine.run.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MachineLoadTest {

    private static final Duration RUN = Duration.ofSeconds(25);

    private static MachineLoad load(double average) {
        return new MachineLoad(average, 2, Duration.ZERO);
    }

    /** Linux updates its average every five seconds, and keeps 1884/2048 of the old one. */
    private static MachineLoad afterRun(double before, int tasks) {
        double average = before;
        for (int second = 0; second < RUN.toSeconds(); second += 5) {
            average = (average * 1884 + tasks * (2048.0 - 1884)) / 2048;
        }
        return load(average);
    }

    @Test
    void loadThatEndedBeforeTheRun_doesNotCount() {
        assertThat(afterRun(20, 1).overloaded()).isTrue();
        assertThat(afterRun(20, 1).since(load(20), RUN).average()).isCloseTo(1, within(0.1));
    }

    @Test
    void loadThatLastsOrBegins_counts() {
        assertThat(afterRun(20, 18).since(load(20), RUN).average()).isCloseTo(18, within(0.1));
        assertThat(afterRun(0, 20).since(load(0), RUN).overloaded()).isTrue();
    }

    @Test
    void unknownLoad_staysUnknown() {
        assertThat(load(-1).since(load(3), RUN).percent()).isNull();
    }
}
