package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.checker.verdict.VerdictKind;
import muster.engine.report.Figure.Unit;
import org.junit.jupiter.api.Test;

class FigureTest {

    private static final long MILLI = 1_000_000;

    private static Figure millis(long least, long most) {
        return Figure.between(Unit.NANOSECONDS, least * MILLI, most * MILLI);
    }

    @Test
    void narrowInterval_isOneNumber() {
        assertThat(millis(1_115, 1_125).brief()).isEqualTo("1.12 s");
        assertThat(millis(1_115, 1_125).text()).isEqualTo("1.12 s ± 0.005 s");
    }

    @Test
    void wideInterval_isNeverItsMiddle() {
        assertThat(millis(0, 4_600).value()).isEmpty();
        assertThat(millis(0, 4_600).brief()).isEqualTo("at most 4.60 s");
        assertThat(millis(240, 4_690).text()).isEqualTo("240 ms to 4.69 s");
        assertThat(millis(1_000, 2_000).brief()).isEqualTo("1.00 s to 2.00 s");
    }

    @Test
    void undecidedFigure_isABoundWithItsReason() {
        Figure figure = millis(4_590, 4_600).undecided("not steady");

        assertThat(figure.value()).isEmpty();
        assertThat(figure.text()).isEqualTo("at most 4.60 s (undecided: not steady)");
        assertThat(figure.brief()).isEqualTo("at most 4.60 s (undecided)");
        assertThat(Figure.between(Unit.NANOSECONDS, 30_000 * MILLI, null)
                        .undecided("ongoing")
                        .text())
                .isEqualTo("more than 30.0 s (undecided: ongoing)");
    }

    @Test
    void median_leavesOutUndecidedFiguresAndKeepsTheRange() {
        Figure undecided = millis(0, 9_000).undecided("not steady");
        List<Figure> runs = List.of(undecided, millis(1_700, 1_710), millis(1_020, 1_030), millis(1_325, 1_335));

        assertThat(Figure.median(runs).orElseThrow().text()).isEqualTo("1.33 s (1.02 s to 1.71 s in 3 runs)");
        assertThat(Figure.median(List.of(millis(10, 10), millis(20, 20)))
                        .orElseThrow()
                        .value())
                .contains(15 * MILLI);
        assertThat(Figure.median(List.of(undecided))).contains(undecided);
        assertThat(Figure.median(List.of())).isEmpty();
    }

    @Test
    void median_ofOutagesWithoutAnEnd_hasNoUpperBound() {
        Figure open = Figure.between(Unit.NANOSECONDS, 9_000 * MILLI, null).judged(VerdictKind.BROKEN);

        Figure median = Figure.median(List.of(open, millis(1_000, 1_000))).orElseThrow();

        assertThat(median.bounds()).isEqualTo("more than 5.00 s");
        assertThat(median.verdict()).isEqualTo(Figure.Standing.BROKEN);
    }
}
