package muster.engine.report;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What reports of earlier versions said only in a sentence. This is the one place that reads such sentences. Its words are those that were
 * stored, and do not follow today's messages.
 */
final class EarlierWording {

    private EarlierWording() {}

    static boolean unsteady(String why) {
        return why.startsWith("Not steady");
    }

    static boolean limit(String allows) {
        return allows.startsWith("at most");
    }

    static boolean missed(String phase) {
        return phase.startsWith("not reached: ");
    }

    static boolean open(@Nullable String undecided) {
        return undecided != null && undecided.startsWith("ongoing when the load ended");
    }

    /** True if the headline is from an earlier version, and states an undecided outage as a fact. */
    static boolean hidesDoubt(Findings findings, Figure outage) {
        return findings.verdicts().stream().anyMatch(Findings.CheckResult::earlier)
                && !findings.sentence().contains(outage.bounds());
    }

    static @Nullable String synchronousCommit(String settings) {
        return Pattern.compile("synchronous_commit is (\\w+)")
                .matcher(settings)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(null);
    }
}
