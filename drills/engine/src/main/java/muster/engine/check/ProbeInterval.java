package muster.engine.check;

import java.util.Arrays;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/**
 * How often one member was polled for its status.
 *
 * @param member its name
 * @param medianNanos the median time between two status samples
 * @param count the number of status samples
 * @param answered the number of samples in which the member answered
 */
public record ProbeInterval(String member, long medianNanos, long count, long answered) {

    /** Returns the polling intervals of each member during the fault, or during the whole run if there was no fault. */
    public static List<ProbeInterval> of(Evidence evidence) {
        Interval window = evidence.faultWindow().orElse(new Interval(0, Long.MAX_VALUE));
        List<StatusSample> within = evidence.statusSamples().stream()
                .filter(sample -> sample.askedNanos() >= window.fromNanos() && sample.askedNanos() <= window.toNanos())
                .toList();
        return evidence.facts().members().stream()
                .map(Member::name)
                .map(member -> probeInterval(
                        member,
                        within.stream()
                                .filter(sample -> sample.member().equals(member))
                                .toList()))
                .toList();
    }

    private static ProbeInterval probeInterval(String member, List<StatusSample> samples) {
        long[] gaps = new long[Math.max(0, samples.size() - 1)];
        for (int i = 0; i < gaps.length; i++) {
            gaps[i] = samples.get(i + 1).askedNanos() - samples.get(i).askedNanos();
        }
        Arrays.sort(gaps);
        long answered =
                samples.stream().filter(sample -> sample.state() != null).count();
        return new ProbeInterval(
                member, gaps.length == 0 ? Long.MAX_VALUE : gaps[gaps.length / 2], samples.size(), answered);
    }
}
