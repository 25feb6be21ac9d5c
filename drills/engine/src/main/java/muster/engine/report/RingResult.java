package muster.engine.report;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import muster.engine.json.FormatVersion;

/**
 * The result of {@code muster node ring}, as it is stored and as {@code -o json} prints it.
 *
 * @param program its name; that of Muster's own begins with {@link muster.engine.member.StoreKind#REFERENCE}
 * @param exit 0 if all checks hold, 1 if one is broken, 2 if one is undecided
 * @param keys how many keys were asked for
 * @param load the keys of each node before any change
 * @param changes the failure of some nodes, then the join of one
 */
@FormatVersion(1)
public record RingResult(
        String program,
        Instant ended,
        int exit,
        String sentence,
        int keys,
        Map<String, Integer> load,
        List<Change> changes,
        List<Findings.CheckResult> verdicts) {
    /**
     * One change of the members.
     *
     * @param title such as "n2 fails"
     * @param moved the keys that got another owner
     * @param ideal how many would in a ring with equal loads
     * @param needless those of the moved keys whose old and new owner are members both before and after
     * @param load the keys of each node afterwards
     * @param gained how many of them each node did not have before
     */
    public record Change(
            String title, int moved, int ideal, int needless, Map<String, Integer> load, Map<String, Integer> gained) {}

    /** Formats a number of keys as a share of all. */
    public String share(int count) {
        return String.format(Locale.ROOT, "%.1f%%", 100.0 * count / keys);
    }
}
