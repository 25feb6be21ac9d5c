package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RestoredWritesTest {
    private static Verdict verdict(Check check, long unarchivedMillis, long... found) {
        return check.evaluate(RestoredRuns.of(unarchivedMillis)
                .readBack(20_000, found)
                .ended(21_000)
                .build());
    }

    @Test
    void archive_givesTheLossBesideItsPrediction() {
        Verdict verdict = verdict(new RestoredToArchive(), 2_000, 0, 1, 4);
        assertThat(verdict.measured()).contains("2.00 s", "2 writes", "5 s");
        assertThat(verdict.why()).contains("IDs 2 to 3");
        assertThat(verdict(new RestoredToArchive(), 9_000, 0, 1, 4)).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void laterWriteThatStays_orNewWriteThatIsLost_isBroken() {
        for (Check check : List.of(new RestoredToArchive(), new RestoredToMark())) {
            assertThat(verdict(check, 2_000, 0, 4)).isInstanceOf(Verdict.Holds.class);
            assertThat(verdict(check, 2_000, 0, 2, 4)).isInstanceOf(Verdict.Broken.class);
            assertThat(verdict(check, 2_000, 0)).isInstanceOf(Verdict.Broken.class);
        }
    }
}
