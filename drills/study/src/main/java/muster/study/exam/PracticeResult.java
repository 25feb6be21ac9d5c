package muster.study.exam;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How somebody dealt with an incident. All times count from the start of the practice.
 *
 * @param incident the incident
 * @param happened when it happened
 * @param noticed when the person noticed it; null if never
 * @param diagnosed when the person named it; null if never
 * @param repaired when both clusters were healthy again; null if Muster had to recover them
 * @param wrong the number of wrong diagnoses
 * @param hints the number of hints; each counts as one minute
 */
public record PracticeResult(
        Incident incident,
        Duration happened,
        @Nullable Duration noticed,
        @Nullable Duration diagnosed,
        @Nullable Duration repaired,
        int wrong,
        int hints) {

    /** Returns the time from the incident until it was named, with one minute for each hint; null if it was not. */
    public @Nullable Duration diagnosis() {
        return diagnosed == null ? null : diagnosed.minus(happened).plusMinutes(hints);
    }

    /**
     * One line of the debriefing.
     *
     * @param at since the start of the practice
     */
    public record DebriefLine(Duration at, String text) {}

    /** Returns what happened and what the person noticed and did, without the commands. */
    public List<DebriefLine> moments() {
        return List.of(
                        new DebriefLine(
                                happened,
                                "%s: %s"
                                        .formatted(
                                                incident.member(),
                                                incident.kind().text())),
                        moment(noticed, "you noticed it"),
                        moment(diagnosed, "you named it"),
                        moment(repaired, "everything was healthy again"))
                .stream()
                .filter(moment -> !moment.at().isNegative())
                .toList();
    }

    private static DebriefLine moment(@Nullable Duration at, String text) {
        return new DebriefLine(at == null ? Duration.ofSeconds(-1) : at, text);
    }
}
