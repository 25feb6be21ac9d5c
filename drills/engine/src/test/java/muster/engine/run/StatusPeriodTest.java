package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.run.monitor.StatusPoller;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members are polled less often where the requests would disturb the measurement, or fill the memory. */
final class StatusPeriodTest {

    @ParameterizedTest
    @CsvSource({
        "etcd, false, false, 1, 25",
        "kubernetes, false, false, 1, 125",
        "kubernetes, true, false, 1, 25",
        "kubernetes, false, false, 31, 200",
        "etcd, false, true, 1, 500"
    })
    void period_followsTheDrill(String store, boolean elections, boolean closedLoop, int minutes, long millis) {
        LoadSettings load = new LoadSettings(Rehearsal.USUAL.workload(), 9, 200, Duration.ofSeconds(1), closedLoop);
        Drill usual = Rehearsal.leaderKill(load, Duration.ofMinutes(minutes));
        Drill drill = new Drill(
                usual.name(),
                usual.title(),
                usual.believes(),
                usual.teaches(),
                store,
                usual.load(),
                usual.timeline(),
                elections ? usual.expect() : List.of(),
                usual.runbook());

        assertThat(StatusPoller.period(drill)).hasMillis(millis);
    }
}
