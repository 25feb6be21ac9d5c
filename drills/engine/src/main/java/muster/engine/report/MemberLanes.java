package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.evidence.Evidence;
import muster.engine.json.StoredNames;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/**
 * Determines each member's role over time. A period starts when its first status sample was requested, and ends where the next one starts.
 * Changes between two samples are unknown, with one exception: a role ends when its member dies, however late the next sample is.
 */
final class MemberLanes {

    private MemberLanes() {}

    static List<Findings.Lane> of(Evidence evidence) {
        return evidence.facts().members().stream()
                .map(Member::name)
                .map(member -> new Findings.Lane(
                        member,
                        stretches(
                                evidence,
                                evidence.statusSamples().stream()
                                        .filter(sample -> sample.member().equals(member))
                                        .toList())))
                .toList();
    }

    private static List<Findings.RolePeriod> stretches(Evidence evidence, List<StatusSample> samples) {
        List<Findings.RolePeriod> stretches = new ArrayList<>();
        int first = 0;
        for (int i = 1; i <= samples.size(); i++) {
            StatusSample begin = samples.get(first);
            if (i < samples.size() && same(begin, samples.get(i))) {
                continue;
            }
            long from = stretches.isEmpty()
                    ? begin.askedNanos()
                    : stretches.getLast().toNanos();
            long to = i < samples.size()
                    ? end(evidence, samples.get(i - 1), samples.get(i))
                    : samples.get(i - 1).answeredNanos();
            stretches.add(new Findings.RolePeriod(from, Math.max(from, to), state(begin), term(begin)));
            first = i;
        }
        return stretches;
    }

    /** Returns the end of a period, between its last sample and the first one of the next period. */
    private static long end(Evidence evidence, StatusSample last, StatusSample next) {
        if (last.state() == null || next.state() != null) {
            return next.askedNanos();
        }
        long gone = evidence.faults().stream()
                .filter(fault -> fault.member().equals(last.member()))
                .flatMap(fault -> Stream.ofNullable(fault.injected()))
                .filter(injected ->
                        injected.toNanos() >= last.askedNanos() && injected.fromNanos() <= next.askedNanos())
                .mapToLong(injected -> Math.clamp(last.answeredNanos(), injected.fromNanos(), injected.toNanos()))
                .min()
                .orElse(
                        next.response() instanceof StatusSample.ConnectionRefused
                                ? last.answeredNanos()
                                : Long.MAX_VALUE);
        return Math.min(gone, next.askedNanos());
    }

    private static boolean same(StatusSample one, StatusSample other) {
        return state(one).equals(state(other)) && term(one) == term(other);
    }

    private static String state(StatusSample sample) {
        return switch (sample.response()) {
            case StatusSample.MemberState state ->
                StoredNames.kebab(state.role().name());
            case StatusSample.ConnectionRefused closed -> "dead";
            case StatusSample.TimedOut timedOut -> "silent";
            case StatusSample.InvalidResponse invalid -> "garbled";
        };
    }

    private static long term(StatusSample sample) {
        StatusSample.MemberState state = sample.state();
        return state == null ? 0 : state.term();
    }
}
