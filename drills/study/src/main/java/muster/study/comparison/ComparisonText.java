package muster.study.comparison;

import java.util.List;
import java.util.Optional;
import muster.engine.check.Quantities;
import muster.engine.report.Figure;
import muster.study.comparison.StoreComparison.Answer;
import muster.study.comparison.StoreComparison.Round;
import org.jspecify.annotations.Nullable;

/**
 * Answers in about 300 words how the guarantees of PostgreSQL's streaming replication and etcd's Raft differ, and when to pick which. The
 * guarantees are those of the manuals: PostgreSQL, "Log-Shipping Standby Servers"; etcd, "KV API guarantees". A measurement is evidence beside
 * a guarantee and never replaces it; an undecided one is left out.
 *
 * @param healthy both stores without a failure
 * @param rounds the results for each failure
 */
record ComparisonText(List<HealthyState> healthy, List<Round> rounds) {

    private static final String ETCD = "etcd";
    private static final String POSTGRES = "postgres";

    List<Answer> answers() {
        return List.of(
                new Answer(
                        "How do the guarantees differ?",
                        String.join("\n\n", raft(), asynchronous(), synchronous(), pacelc())),
                new Answer(
                        "When to pick which?",
                        "Pick etcd for a few gigabytes that must never exist in two versions: configuration, locks, leases. It needs three servers, close to each other."
                                + " Pick PostgreSQL for data"
                                + " that you query and join. Two servers suffice: asynchronous if losing the last commits costs less than stopping,"
                                + " synchronous if it costs more. RPO 0 with a short RTO also needs automatic failover and a"
                                + " witness against split brain, such as Patroni with etcd."));
    }

    private String raft() {
        ScenarioCost killed = side(Scenario.KILLED, ETCD);
        return "etcd's Raft acknowledges a write once a majority has it on disk, and is linearizable. Three members survive one"
                + " failure, five survive two. The RPO (the data that a failure costs) is 0, and the RTO (the time that it costs) is one automatic election"
                + decided(killed.times().total())
                        .map(outage -> ": %s here.".formatted(outage.brief()))
                        .orElse(" (%s).".formatted(gapIn(killed)))
                + (killed.missing() > 0 ? " Against that guarantee, %s missing here.".formatted(were(killed)) : "");
    }

    private String asynchronous() {
        ScenarioCost killed = side(Scenario.KILLED, POSTGRES);
        String loss = !killed.measured()
                ? ""
                : killed.missing() > 0
                        ? " Here %s missing after %s.".formatted(were(killed), failovers(killed))
                        : " Losing nothing in %s here was luck, not a guarantee.".formatted(failovers(killed));
        return "PostgreSQL's asynchronous streaming acknowledges on the primary alone: fast, but a failover loses what the standby"
                + " has not received, so the RPO is above 0."
                + loss
                + " Nothing elects: the RTO is the time until somebody promotes the standby"
                + decided(killed.times().afterPromotion())
                        .map(after -> ", plus %s here.".formatted(after.brief()))
                        .orElse(" (%s).".formatted(gapIn(killed)));
    }

    private String synchronous() {
        ScenarioCost lost = side(Scenario.REPLICAS_LOST, POSTGRES);
        return "Synchronous streaming waits for the standby: durable (RPO 0), but slower, and it needs the standby alive."
                + decided(lost.times().afterRecovery())
                        .map(_ -> " Here commits stopped while it was down.")
                        .orElse("");
    }

    private String pacelc() {
        return "PACELC asks: in a partition, availability or consistency; else, latency or consistency? etcd is PC/EC: a cut-off leader commits nothing%s, and every write pays for the majority%s."
                        .formatted(etcdPartition(), latency(ETCD))
                + " Asynchronous PostgreSQL is PA/EL: a cut-off primary keeps writing%s, and no commit waits for a standby%s."
                        .formatted(postgresPartition(), latency(POSTGRES))
                + " Synchronous streaming makes its writes PC/EC, but reads on a standby can still be stale."
                + latencyDoubt();
    }

    private String etcdPartition() {
        ScenarioCost cut = side(Scenario.ISOLATED, ETCD);
        if (!cut.measured()) {
            return " (not measured)";
        }
        return " (%s%s)"
                .formatted(
                        decided(cut.times().total())
                                .map(outage -> "the others resumed after %s; ".formatted(outage.brief()))
                                .orElse(""),
                        cut.missing() == 0 ? "no write was lost" : were(cut) + " missing");
    }

    private String postgresPartition() {
        ScenarioCost cut = side(Scenario.ISOLATED, POSTGRES);
        if (!cut.measured()) {
            return " (not measured)";
        }
        return cut.missing() == 0
                ? " (not seen in these runs)"
                : " (%s discarded after %s)"
                        .formatted(were(cut), Quantities.count(cut.runs().size(), "split brain"));
    }

    private String latency(String store) {
        return measuredLatency(store)
                .map(latency -> " (median %s)".formatted(latency.median().bounds()))
                .orElse(" (not measured)");
    }

    /** The text must not claim that the measurement shows what it does not show. */
    private String latencyDoubt() {
        Optional<HealthyState.Latency> etcd = measuredLatency(ETCD);
        Optional<HealthyState.Latency> postgres = measuredLatency(POSTGRES);
        if (etcd.isEmpty() || postgres.isEmpty()) {
            return "";
        }
        if (etcd.get().busy() || postgres.get().busy()) {
            return " A busy machine inflated these latencies.";
        }
        if (postgres.get().median().upper() >= etcd.get().median().least()) {
            return " These runs did not show PostgreSQL's lower latency.";
        }
        return etcd.get().caveat() == null && postgres.get().caveat() == null
                ? ""
                : " Real disks add to both latencies.";
    }

    private Optional<HealthyState.Latency> measuredLatency(String store) {
        return healthy.stream()
                .filter(state -> state.store().equals(store))
                .findFirst()
                .map(HealthyState::latency);
    }

    private ScenarioCost side(Scenario scenario, String store) {
        Round round = rounds.stream()
                .filter(each -> each.scenario() == scenario)
                .findFirst()
                .orElseThrow();
        return round.left().store().equals(store) ? round.left() : round.right();
    }

    private static Optional<Figure> decided(@Nullable Figure figure) {
        return Optional.ofNullable(figure).filter(Figure::decided);
    }

    private static String gapIn(ScenarioCost side) {
        return side.measured() ? "undecided here" : "not measured";
    }

    private static String failovers(ScenarioCost side) {
        return Quantities.count(side.runs().size(), "failover");
    }

    private static String were(ScenarioCost side) {
        return "%s %s"
                .formatted(
                        Quantities.count(side.missing(), "acknowledged write"), side.missing() == 1 ? "was" : "were");
    }
}
