package muster.cli.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import muster.postgres.reconcile.survey.DataProgress;
import org.junit.jupiter.api.Test;

final class ReconcileProgressTest {

    private static String describe(long bytes, long size) {
        return ReconcileProgress.describe("copied", new DataProgress(bytes, size, Duration.ofSeconds(10)));
    }

    @Test
    void copy_isDescribedWithRateAndRemainingTime() {
        assertThat(describe(1_000_000_000, 5_000_000_000L))
                .isEqualTo(", 1.0 GB of 5.0 GB copied, 100.0 MB/s, 40 s left");
        assertThat(describe(1_000_000_000, 0)).isEqualTo(", 1.0 GB copied, 100.0 MB/s");
        assertThat(describe(0, 5_000_000_000L)).isEqualTo(", 0 B of 5.0 GB copied");
        assertThat(describe(5_000_000_000L, 5_000_000_000L)).isEmpty();
    }
}
