package muster.study.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.check.Quantities;
import muster.study.comparison.StoreComparison.Answer;
import muster.study.comparison.StoreComparison.Round;
import org.jspecify.annotations.Nullable;

/**
 * Puts the comparison of PostgreSQL's replication with etcd's Raft into about 300 words. What the stores guarantee comes from their manuals:
 * PostgreSQL, "Log-Shipping Standby Servers"; etcd, "KV API guarantees". All figures are measured.
 *
 * @param healthy both stores without a failure
 * @param rounds the results for each failure
 */
record ComparisonText(List<HealthyState> healthy, List<Round> rounds) {

    private static final String UNKNOWN = "a time that no run has measured";

    List<Answer> answers() {
        return List.of(
                new Answer(
                        "What each guarantees",
                        "etcd acknowledges a write when a majority of its members has it on disk, and its reads are linearizable"
                                + " unless a client asks for local ones. PostgreSQL acknowledges a write when the primary has it on"
                                + " disk; only with synchronous_standby_names must a standby have it, too. A standby may answer with"
                                + " older data."),
                new Answer(
                        "Who decides",
                        "The members of etcd elect a leader themselves. PostgreSQL promotes no standby: you do, or a tool such as"
                                + " Patroni."),
                new Answer("What a failure costs", cost()),
                new Answer("What it costs without a failure", withoutFailure()),
                new Answer(
                        "What a client must handle",
                        "Some calls end without an answer, and their writes may have happened. With etcd, repeat them in a"
                                + " transaction that compares the revision. With PostgreSQL, give each row an id of the client's"
                                + " own and look for it before the second try."),
                new Answer(
                        "When to pick which",
                        "Pick etcd for a few gigabytes that must never exist in two versions: configuration, locks, the state of a"
                                + " cluster. It needs three servers to survive the loss of one. Pick PostgreSQL for data that you"
                                + " query and join. Two servers suffice if you accept that an asynchronous standby can lack the"
                                + " newest writes, or that writes stop while a synchronous one is gone."));
    }

    private String cost() {
        ScenarioCost etcd = side(Scenario.KILLED, "etcd");
        ScenarioCost postgres = side(Scenario.KILLED, "postgres");
        ScenarioCost partitioned = side(Scenario.ISOLATED, "postgres");
        String killed = (etcd.measured()
                        ? "After the leader was killed, etcd accepted no write for %s%s."
                                .formatted(length(etcd.gap()), kept(etcd))
                        : "No run has measured the loss of etcd's leader.")
                + (postgres.measured()
                        ? " PostgreSQL needed %s from the promotion request to the first write%s; add the time that an operator needs to react."
                                .formatted(length(postgres.afterOrder()), kept(postgres))
                        : " No run has measured a PostgreSQL failover. Its outage lasts until somebody promotes a standby.");
        String isolated =
                " A leader that is cut off from its peers commits nothing in etcd. A PostgreSQL primary keeps accepting writes";
        return killed
                + isolated
                + (partitioned.measured()
                        ? ": %s existed only there."
                                .formatted(Quantities.count(partitioned.diverged(), "acknowledged write"))
                        : ", and what it acknowledges exists only there.");
    }

    private String withoutFailure() {
        return healthy.stream().map(ComparisonText::describe).collect(Collectors.joining(" "));
    }

    private static String describe(HealthyState state) {
        List<String> figures = new ArrayList<>();
        if (state.latency() != null) {
            figures.add("took %s for the median write"
                    .formatted(Quantities.length(state.latency().medianNanos())));
        }
        if (state.throughput() != null) {
            figures.add("handles at least %s per second"
                    .formatted(Quantities.count(state.throughput().perSecond(), "write")));
        }
        return "%s %s.".formatted(state.name(), figures.isEmpty() ? "was not measured" : String.join(" and ", figures));
    }

    private ScenarioCost side(Scenario scenario, String store) {
        Round round = rounds.stream()
                .filter(each -> each.scenario() == scenario)
                .findFirst()
                .orElseThrow();
        return round.left().store().equals(store) ? round.left() : round.right();
    }

    private static String length(@Nullable DurationSpread spread) {
        return spread == null ? UNKNOWN : Quantities.length(spread.medianNanos());
    }

    private static String kept(ScenarioCost side) {

        if (side.lost() == 0 && side.diverged() > 0) {
            return " and left %s only on the old primary"
                    .formatted(Quantities.count(side.diverged(), "acknowledged write"));
        }
        return side.lost() == 0
                ? " and lost nothing"
                : " and lost %s of %s"
                        .formatted(
                                Quantities.grouped(side.lost()),
                                Quantities.count(side.acknowledged(), "acknowledged write"));
    }
}
