package muster.pages.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import muster.engine.report.Figure;
import muster.pages.decision.OptionRanking.Sample;
import org.junit.jupiter.api.Test;

class OptionRankingTest {

    private static Sample option(String name, long... values) {
        return new Sample(
                name,
                LongStream.of(values)
                        .mapToObj(value -> Figure.exactly(Figure.Unit.NANOSECONDS, value))
                        .toList(),
                "");
    }

    private static String ranking(Sample... samples) {
        return new OptionRanking(List.of(samples)).sentence();
    }

    @Test
    void fewRuns_areCalledTooFew() {
        assertThat(ranking(option("a", 597), option("b", 618))).startsWith("Too few runs to compare, with only 1 run");
        assertThat(ranking(option("a", 1, 2, 3), option("b", 90, 91))).contains("3 runs of each would tell");
        assertThat(ranking(option("a", 1, 2, 3), option("b"))).contains("no decided run");
    }

    @Test
    void separateRanges_areAClearDifference() {
        assertThat(ranking(option("b", 20, 21, 25), option("a", 10, 12, 19)))
                .isEqualTo("Clearly better with a than with b.");
    }

    @Test
    void overlappingRanges_sayHowManyRunsWouldTell() {
        assertThat(ranking(option("a", 80, 100, 120), option("b", 105, 125, 145), option("c", 300, 310, 320)))
                .isEqualTo(
                        "Clearly better with a than with c. Too close to call between a and b: their intervals overlap."
                                + " About 16 runs of each would tell.");
        assertThat(ranking(option("a", 500, 597, 700), option("b", 520, 618, 720)))
                .endsWith("Even 50 runs of each would hardly tell.");
    }

    @Test
    void measuringError_countsAsOverlap() {
        Figure wide = Figure.between(Figure.Unit.NANOSECONDS, 0, 30L);

        assertThat(ranking(new Sample("a", List.of(wide, wide, wide), ""), option("b", 25, 26, 27)))
                .startsWith("Too close to call");
    }

    @Test
    void oneOutlier_countsOnlyAmongFewRuns() {
        Sample b = option("b", 20, 21, 22, 23, 24, 25, 26, 27, 28);

        assertThat(ranking(option("a", 1, 2, 3, 4, 5, 6, 7, 99), b)).startsWith("Too close to call");
        assertThat(ranking(option("a", 1, 2, 3, 4, 5, 6, 7, 8, 99), b)).startsWith("Clearly better with a");
    }

    @Test
    void equalCounts_areNoDifference() {
        assertThat(ranking(option("a", 0, 0, 0), option("b", 0, 0, 0))).isEqualTo("No difference was measured.");
    }
}
