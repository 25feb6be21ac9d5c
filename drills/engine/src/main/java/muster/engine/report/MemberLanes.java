package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import muster.engine.history.Evidence;
import muster.engine.history.Member;
import muster.engine.history.StatusSample;
import muster.engine.json.StoredNames;

/**
 * Determines each member's role over time. A period starts when its first status sample was requested, and ends where the next one starts.
 * Changes between two samples are unknown.
 */
final class MemberLanes {

    private MemberLanes() {}

    static List<Findings.Lane> of(Evidence evidence) {
        return evidence.facts().members().stream()
                .map(Member::name)
                .map(member -> new Findings.Lane(
                        member,
                        stretches(evidence.statusSamples().stream()
                                .filter(sample -> sample.member().equals(member))
                                .toList())))
                .toList();
    }

    private static List<Findings.RolePeriod> stretches(List<StatusSample> samples) {
        List<Findings.RolePeriod> stretches = new ArrayList<>();
        int first = 0;
        for (int i = 1; i <= samples.size(); i++) {
            StatusSample begin = samples.get(first);
            if (i < samples.size() && same(begin, samples.get(i))) {
                continue;
            }
            long to = i < samples.size()
                    ? samples.get(i).askedNanos()
                    : samples.get(i - 1).answeredNanos();
            stretches.add(new Findings.RolePeriod(begin.askedNanos(), to, state(begin), term(begin)));
            first = i;
        }
        return stretches;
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
