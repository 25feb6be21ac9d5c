package muster.study.history;

import java.util.List;
import java.util.stream.Stream;

/**
 * The exact one-sided Mann-Whitney U test. It tests whether newer values are larger than earlier ones. Two values are tied if their
 * intervals overlap (Gehan's variant of the test). The distribution includes every possible selection of newer values from all values, so
 * that it is also exact for few values and with ties.
 *
 * @param newer the number of newer values
 * @param earlier the number of earlier values
 * @param u the number of pairs in which the newer value is larger; a tie counts one half
 * @param asExtreme the number of selections whose U is at least as large
 * @param ways the number of all selections
 */
public record RankTest(int newer, int earlier, double u, long asExtreme, long ways) {

    /** Performs the test. */
    static RankTest of(List<Measurement> newer, List<Measurement> earlier) {
        List<Measurement> all = Stream.concat(newer.stream(), earlier.stream()).toList();
        int[] scores = all.stream()
                .mapToInt(one -> all.stream().mapToInt(one::compare).sum())
                .toArray();
        int seen = 0;
        for (int i = 0; i < newer.size(); i++) {
            seen += scores[i];
        }
        long[] sums = sums(scores, newer.size());
        long asExtreme = 0;
        long ways = 0;
        for (int i = 0; i < sums.length; i++) {
            ways += sums[i];
            asExtreme += i - offset(scores, newer.size()) >= seen ? sums[i] : 0;
        }
        // Comparisons between two newer values cancel out, so the sum of their scores depends only on pairs with
        // earlier values.
        double u = (seen + newer.size() * (double) earlier.size()) / 2;
        return new RankTest(newer.size(), earlier.size(), u, asExtreme, ways);
    }

    /** Returns the probability of a U that is at least as large, if nothing has changed. */
    public double p() {
        return (double) asExtreme / ways;
    }

    /** Returns for each possible sum of scores, starting with the smallest, how many selections of {@code chosen} values have it. */
    private static long[] sums(int[] scores, int chosen) {
        int offset = offset(scores, chosen);
        long[][] counts = new long[chosen + 1][2 * offset + 1];
        counts[0][offset] = 1;
        for (int score : scores) {
            for (int size = chosen; size > 0; size--) {
                for (int sum = Math.max(0, score); sum <= Math.min(2 * offset, 2 * offset + score); sum++) {
                    counts[size][sum] += counts[size - 1][sum - score];
                }
            }
        }
        return counts[chosen];
    }

    private static int offset(int[] scores, int chosen) {
        return scores.length * chosen;
    }
}
