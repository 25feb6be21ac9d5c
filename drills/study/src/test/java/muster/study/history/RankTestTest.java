package muster.study.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RankTestTest {

    private static List<Measurement> exact(long... values) {
        return LongStream.of(values)
                .mapToObj(value -> new Measurement(Indicator.LOST_WRITES, value, value))
                .toList();
    }

    @Test
    void threeLargerValues_areTheLeastLikelyOfTwentyOrders() {
        assertThat(RankTest.of(exact(7, 8, 9), exact(1, 2, 3))).isEqualTo(new RankTest(3, 3, 9, 1, 20));
        assertThat(RankTest.of(exact(1, 2, 3), exact(7, 8, 9))).isEqualTo(new RankTest(3, 3, 0, 20, 20));
    }

    /** From the tables of the distribution without ties: P(U >= 14) for samples of 3 and 5 is 2 of 56. */
    @Test
    void withoutTies_agreesWithThePublishedTable() {
        assertThat(RankTest.of(exact(5, 7, 8), exact(1, 2, 3, 4, 6))).isEqualTo(new RankTest(3, 5, 14, 2, 56));
    }

    @Test
    void equalValues_areNotSignificant() {
        RankTest test = RankTest.of(exact(0, 0, 0), exact(0, 0, 0, 0));
        assertThat(test.p()).isEqualTo(1);
        assertThat(test.u()).isEqualTo(6);
    }

    @Test
    void overlappingIntervals_areTies() {
        List<Measurement> newer = List.of(new Measurement(Indicator.WRITE_OUTAGE, 10, 20L));
        assertThat(RankTest.of(newer, List.of(new Measurement(Indicator.WRITE_OUTAGE, 5, 10L)))
                        .u())
                .isEqualTo(0.5);
        assertThat(RankTest.of(newer, List.of(new Measurement(Indicator.WRITE_OUTAGE, 5, 9L)))
                        .u())
                .isEqualTo(1);
    }

    @Test
    void unfinishedOutage_isLongerThanShorterFinishedOnes() {
        List<Measurement> open = List.of(new Measurement(Indicator.WRITE_OUTAGE, 10, null));
        assertThat(RankTest.of(open, exact(9)).u()).isEqualTo(1);
        assertThat(RankTest.of(open, exact(11)).u()).isEqualTo(0.5);
        assertThat(RankTest.of(open, open).u()).isEqualTo(0.5);
    }

    /** Applies the definition: computes U pair by pair for every possible choice of the newer values. */
    @Test
    void result_matchesTheExhaustiveCount() {
        Random random = new Random(14);
        for (int round = 0; round < 300; round++) {
            List<Measurement> all = new ArrayList<>();
            for (int i = 0; i < 4 + random.nextInt(6); i++) {
                long least = random.nextInt(12);
                Long most = random.nextInt(10) == 0 ? null : (Long) (least + random.nextInt(4));
                all.add(new Measurement(Indicator.WRITE_OUTAGE, least, most));
            }
            int newer = 1 + random.nextInt(3);
            int seen = 0;
            for (int index = 0; index < newer; index++) {
                seen |= 1 << index;
            }
            double u = u(all, seen);
            long ways = 0;
            long asExtreme = 0;
            for (int chosen = 0; chosen < 1 << all.size(); chosen++) {
                if (Integer.bitCount(chosen) == newer) {
                    ways++;
                    asExtreme += u(all, chosen) >= u ? 1 : 0;
                }
            }
            assertThat(RankTest.of(all.subList(0, newer), all.subList(newer, all.size())))
                    .as("round %d: %s", round, all)
                    .isEqualTo(new RankTest(newer, all.size() - newer, u, asExtreme, ways));
        }
    }

    private static double u(List<Measurement> all, int chosen) {
        double u = 0;
        for (int i = 0; i < all.size(); i++) {
            for (int j = 0; j < all.size(); j++) {
                if ((chosen >> i & 1) == 1 && (chosen >> j & 1) == 0) {
                    u += (1 + all.get(i).compare(all.get(j))) / 2.0;
                }
            }
        }
        return u;
    }
}
