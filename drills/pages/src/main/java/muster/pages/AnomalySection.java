package muster.pages;

import java.util.List;
import muster.checker.verdict.IsolationResult;
import muster.pages.picture.CyclePicture;
import org.jspecify.annotations.Nullable;

/** One anomaly of transactions on the {@link CheckPage}, drawn and told. */
record AnomalySection(String heading, String standing, String drawing, List<String> sentences, List<String> others) {
    static List<AnomalySection> of(@Nullable IsolationResult isolation) {
        if (isolation == null) {
            return List.of();
        }
        return isolation.anomalies().stream()
                .map(anomaly -> new AnomalySection(
                        anomaly.headline(),
                        "Found: %d. The level %s %s it."
                                .formatted(
                                        anomaly.count(),
                                        isolation.consistency(),
                                        anomaly.forbidden() ? "forbids" : "allows"),
                        CyclePicture.draw(anomaly),
                        anomaly.explanation(),
                        anomaly.witness().stream()
                                .filter(each -> !anomaly.onCycle(each))
                                .map(each -> each.name() + ": " + each.operation())
                                .toList()))
                .toList();
    }
}
