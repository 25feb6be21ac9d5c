package muster.engine.plan;

import java.util.List;
import java.util.Optional;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.member.Terminology;

/**
 * Checks that a cluster is healthy, which a drill requires before it injects a fault: every member answers, reports no alarm, and follows
 * the same leader if the store has one.
 */
public final class ClusterHealth {

    private ClusterHealth() {}

    /** Returns the first problem of a cluster on one line; empty if it is healthy. */
    public static Optional<String> problem(LeadershipView view, StoreKind store) {
        Optional<String> reported = view.statusSamples().stream()
                .flatMap(one -> reported(one).stream())
                .findFirst();
        if (reported.isPresent()) {
            return reported;
        }
        List<String> absent = view.statusSamples().stream()
                .filter(sample -> sample.state() == null)
                .map(StatusSample::member)
                .toList();
        boolean led = store.leader() != StoreKind.Leader.NONE;
        if (!absent.isEmpty()) {
            return Optional.of("%s%s %s not answer"
                    .formatted(
                            led ? quorumPrefix(view) : "",
                            String.join(", ", absent),
                            absent.size() == 1 ? "does" : "do"));
        }
        if (!led) {
            return Optional.empty();
        }
        Terminology terms = store.terms();
        return switch (view.leadership()) {
            case LeadershipView.AgreedLeader agreed -> strays(view, agreed, terms);
            case LeadershipView.NoLeader noLeader -> Optional.of("no %s: %s".formatted(terms.leader(), noLeader.why()));
            case LeadershipView.ConflictingLeaders disagreement ->
                Optional.of("the %ss disagree about the %s: %s"
                        .formatted(terms.member(), terms.leader(), disagreement.claims()));
        };
    }

    /** Returns the problem that a responding but unhealthy member reports itself. */
    private static Optional<String> reported(StatusSample sample) {
        return switch (sample.response()) {
            case StatusSample.InvalidResponse invalid -> Optional.of("%s %s".formatted(sample.member(), invalid.why()));
            case StatusSample.MemberState answer
            when !answer.alarms().isEmpty() ->
                Optional.of("%s raises an alarm: %s".formatted(sample.member(), String.join(", ", answer.alarms())));
            case StatusSample.MemberState _, StatusSample.ConnectionRefused _, StatusSample.TimedOut _ ->
                Optional.empty();
        };
    }

    private static Optional<String> strays(LeadershipView view, LeadershipView.AgreedLeader agreed, Terminology terms) {
        List<String> strays = view.states().entrySet().stream()
                .filter(entry -> !agreed.leader().equals(entry.getValue().leader())
                        || entry.getValue().term() != agreed.term())
                .map(entry -> entry.getKey())
                .toList();
        return strays.isEmpty()
                ? Optional.empty()
                : Optional.of("%s%s %s not follow the %s %s"
                        .formatted(
                                quorumPrefix(view),
                                String.join(", ", strays),
                                strays.size() == 1 ? "does" : "do",
                                terms.leader(),
                                agreed.leader()));
    }

    private static String quorumPrefix(LeadershipView view) {
        return view.elects() ? view.quorum().describe() + ": " : "";
    }
}
