package muster.engine.report;

import java.time.Duration;
import muster.engine.check.Gap;
import muster.engine.evidence.Evidence;
import muster.engine.member.Prediction;
import muster.engine.member.StoreKind;

/** Compares the prediction with the measurement. */
final class PredictionComparison {

    private PredictionComparison() {}

    static Findings.Comparison of(Evidence evidence, Outage outage) {
        Prediction prediction = evidence.facts().prediction();
        if (outage.gap().isEmpty()) {
            return new Findings.Comparison(prediction.describe(), "no write was acknowledged", "not measured");
        }
        Gap gap = outage.gap().get();
        String fits = evidence.faultWindow().isEmpty() ? "not measured: no fault was injected" : fits(prediction, gap);
        return new Findings.Comparison(prediction.describe(), gap.describe(), fits);
    }

    private static String fits(Prediction prediction, Gap gap) {
        return switch (prediction) {
            case Prediction.None _ -> "not measured";
            case Prediction.NoGap none -> within(gap, none.most(), "as predicted");
            case Prediction.OneElection election -> fits(election, gap);
            case Prediction.Handover handover -> within(gap, handover.most(), "within the prediction");
            case Prediction.SecondPrimary second -> within(gap, second.most(), "as predicted");
            case Prediction.UntilRecovery until ->
                shorter(gap, until.held())
                        ? "shorter than predicted"
                        : within(gap, until.most(), "within the prediction");
            case Prediction.LeaseTaken lease ->
                shorter(gap, lease.least())
                        ? "shorter than predicted"
                        : within(
                                gap,
                                lease.mostWithElection(),
                                gap.mostNanos() <= lease.most().toNanos()
                                        ? "within the prediction"
                                        : "within the prediction, with an %s election"
                                                .formatted(StoreKind.DATASTORE.product()));
            case Prediction.Promotion promotion -> within(gap, promotion.most(), "within the prediction");
        };
    }

    private static String fits(Prediction.OneElection election, Gap gap) {
        if (shorter(gap, election.least())) {
            return "shorter than predicted";
        }
        if (!gap.open() && gap.mostNanos() <= election.mostOneRound().toNanos()) {
            return "within one round";
        }
        boolean split = gap.leastNanos() > election.mostOneRound().toNanos();
        return within(
                gap, election.mostTwoRounds(), split ? "within two rounds: a vote split" : "within one round or two");
    }

    private static boolean shorter(Gap gap, Duration least) {
        return !gap.open() && gap.mostNanos() < least.toNanos();
    }

    private static String within(Gap gap, Duration limit, String fits) {
        if (gap.leastNanos() > limit.toNanos()) {
            return "longer than predicted";
        }
        return gap.open() || gap.mostNanos() > limit.toNanos() ? "cannot be determined" : fits;
    }
}
