package muster.engine.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestoreFiguresTest {
    private static RestoreFigures figures(long seconds, long hours, long rows) {
        return new RestoreFigures(
                seconds * 1_000_000_000,
                new RestoreFigures.DataAge(Instant.EPOCH, hours * 3600, false, ""),
                Map.of("row", rows));
    }

    @Test
    void worse_needsMoreThanNoise() {
        List<RestoreFigures> earlier =
                List.of(new RestoreFigures(null, null, Map.of()), figures(60, 2, 1000), figures(100, 20, 5000));
        assertThat(figures(150, 30, 750).worseThan(earlier)).isEmpty();
        assertThat(figures(151, 31, 749).worseThan(earlier)).hasSize(3);
        assertThat(figures(151, 31, 749).worseThan(List.of())).isEmpty();
        assertThat(figures(9, 1, 1).worseThan(List.of(figures(1, 0, 1)))).isEmpty();
    }
}
