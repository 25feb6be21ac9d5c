package muster.study.comparison;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.drill.Observation;
import muster.engine.report.Figure;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunLoad;

/**
 * The comparison of two stores under the same failures.
 *
 * @param schema {@link #SCHEMA}
 * @param left the first store's name
 * @param right the second store's name
 * @param healthy the latency and the throughput of each store without a failure, the first store first
 * @param rounds the results for each failure
 * @param answers the differences in words
 */
public record StoreComparison(
        String schema,
        String left,
        String right,
        List<HealthyState> healthy,
        List<Round> rounds,
        List<Answer> answers) {

    /** The name and version of this record's format. */
    public static final String SCHEMA = "muster.compare/3";

    public StoreComparison {
        healthy = List.copyOf(healthy);
        rounds = List.copyOf(rounds);
        answers = List.copyOf(answers);
    }

    /**
     * One part of the comparison in words.
     *
     * @param question what it answers
     * @param text the answer, with the measured figures; an empty line separates its paragraphs
     */
    public record Answer(String question, String text) {

        /** Returns the paragraphs of the text. */
        public List<String> paragraphs() {
            return List.of(text.split("\n\n", -1));
        }
    }

    /**
     * One failure in both stores.
     *
     * @param scenario the failure
     * @param left its cost in the first store
     * @param right its cost in the second store
     * @param sentence the difference between them
     */
    public record Round(Scenario scenario, ScenarioCost left, ScenarioCost right, String sentence) {}

    /**
     * Compares two stores.
     *
     * @param runs all runs to consider, newest first
     */
    public static StoreComparison of(String left, String right, List<JudgedRun> runs) {
        List<Round> rounds = new ArrayList<>();
        for (Scenario scenario : Scenario.values()) {
            ScenarioCost one = ScenarioCost.of(left, scenario.drill(left), runs);
            ScenarioCost other = ScenarioCost.of(right, scenario.drill(right), runs);
            rounds.add(new Round(scenario, one, other, "%s %s".formatted(sentence(one), sentence(other))));
        }
        List<HealthyState> healthy = List.of(HealthyState.of(left, runs), HealthyState.of(right, runs));
        return new StoreComparison(SCHEMA, left, right, healthy, rounds, new ComparisonText(healthy, rounds).answers());
    }

    /** True if its figures were measured at different rates. */
    boolean mixesRates() {
        return Stream.concat(
                                healthy.stream()
                                        .flatMap(state -> Stream.ofNullable(state.latency()))
                                        .flatMap(latency -> Stream.ofNullable(latency.load())),
                                rounds.stream()
                                        .flatMap(round -> Stream.of(round.left(), round.right()))
                                        .flatMap(side -> Stream.ofNullable(side.load())))
                        .map(RunLoad::callsPerSecond)
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns the commands that measure what a complete comparison lacks. */
    public List<String> missing() {
        return needed(1).stream().map(NeededRun::command).toList();
    }

    /**
     * Returns the runs that are needed until each figure is decided in a number of runs. Each kind of run comes once before any is repeated,
     * so that a measurement that is interrupted is as complete as it can be.
     */
    public List<NeededRun> needed(int repeat) {
        Map<NeededRun, Integer> decided = new LinkedHashMap<>();
        for (HealthyState state : healthy) {
            decided.put(
                    new NeededRun(Observation.OBSERVE.id(), state.store()),
                    state.latency() == null ? 0 : state.latency().median().count());
            decided.put(
                    new NeededRun(Observation.THROUGHPUT.id(), state.store()),
                    state.throughput() == null ? 0 : state.throughput().median().count());
        }
        rounds.stream()
                .flatMap(round -> Stream.of(round.left(), round.right()))
                .forEach(side -> decided.put(new NeededRun(side.drill(), side.store()), side.decided()));
        return IntStream.range(0, repeat)
                .boxed()
                .flatMap(done -> decided.entrySet().stream().filter(entry -> entry.getValue() <= done))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String sentence(ScenarioCost side) {
        if (!side.measured()) {
            return "%s was not measured.".formatted(side.name());
        }
        return "%s %s, and %s.".formatted(side.name(), paused(side), kept(side));
    }

    /**
     * Describes the write outage. If two servers led at the same time, says so, because the outage alone
     * would be misleading.
     */
    private static String paused(ScenarioCost side) {
        Figure outage = side.times().total();
        if (outage == null) {
            return "had no measurable outage";
        }
        String two = side.hadTwoLeaders() ? "had two leaders at once, " : "";
        return two
                + (side.times().unnoticed()
                        ? "kept accepting writes"
                        : "accepted no write " + side.times().clause());
    }

    private static String kept(ScenarioCost side) {
        String all = Quantities.count(side.acknowledged(), "acknowledged write");
        List<String> missing = new ArrayList<>();
        if (side.lost() > 0) {
            missing.add("lost %s".formatted(Quantities.grouped(side.lost())));
        }
        if (side.diverged() > 0) {
            missing.add("left %s only on the losing server (salvaged)".formatted(Quantities.grouped(side.diverged())));
        }
        return missing.isEmpty() ? "kept all of " + all : "of %s %s".formatted(all, String.join(" and ", missing));
    }
}
