package muster.engine.drill;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.member.StoreKind;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.CallMix;
import muster.engine.workload.InsertWorkload;

/**
 * Runs that have no drill file. Their names are reserved. Most inject no fault; the report then infers from the observations what failed.
 */
public enum Observation {
    /** A run of {@code muster observe}. */
    OBSERVE("observe", "Observation without a fault", 9, 200),

    /** A run of {@code muster observe --throughput}. It inserts, so that no write waits for the lock on another's row. */
    THROUGHPUT("throughput", "Writing as fast as the store acknowledges", 32, 1_000),
    /** An exam. Its small load lets the evidence of an hour fit into memory. */
    EXAM("exam", "An exam", 4, 40),

    /** A practice, with the same load as an exam. */
    PRACTICE("practice", "A practice", 4, 40);

    private static final Pattern RATE = Pattern.compile("(?m)^rate: ([1-9][0-9]{0,3})/s$");

    private static final Runbook RUNBOOK = new Runbook(
            "Read the inferred fault in the report.",
            "muster status",
            "Compare it with the most similar drill.",
            "muster status");

    private final String id;
    private final String title;
    private final int clients;
    private final int callsPerSecond;

    Observation(String id, String title, int clients, int callsPerSecond) {
        this.id = id;
        this.title = title;
        this.clients = clients;
        this.callsPerSecond = callsPerSecond;
    }

    /** Finds the observation with the name of a run's drill; empty if a file describes that drill. */
    public static Optional<Observation> named(String drill) {
        return Stream.of(values()).filter(each -> each.id.equals(drill)).findFirst();
    }

    /** Returns the name that its runs have in place of a drill's. */
    public String id() {
        return id;
    }

    /** Returns the command that makes such a run on a store. */
    public String command(String store) {
        return switch (this) {
            case OBSERVE -> "muster observe --store " + store;
            case THROUGHPUT -> "muster observe --throughput --store " + store;
            case EXAM, PRACTICE -> "muster " + id;
        };
    }

    /**
     * Creates its drill.
     *
     * @param length how long to observe
     * @param store the store that gets the load
     * @param secondaryStores the names of the other stores to observe
     */
    public Drill drill(Duration length, String store, List<String> secondaryStores) {
        return drill(title, List.of(new Step.Steady(length)), store, secondaryStores);
    }

    /**
     * Creates its drill with faults.
     *
     * @param name a short sentence
     * @param timeline the steps
     * @param store the store that gets the load
     */
    public Drill drill(String name, List<Step> timeline, String store) {
        return drill(name, timeline, store, List.of());
    }

    /** Creates its drill with steps of its own, and other stores to observe. */
    public Drill drill(String name, List<Step> timeline, String store, List<String> secondaryStores) {
        return drill(name, timeline, store, secondaryStores, callsPerSecond);
    }

    /** Creates its drill as {@link #text} describes it. */
    public Drill described(String text, Duration length, String store, List<String> secondaryStores) {
        Matcher rate = RATE.matcher(text);
        return drill(
                title,
                List.of(new Step.Steady(length)),
                store,
                secondaryStores,
                rate.find() ? Integer.parseInt(rate.group(1)) : callsPerSecond);
    }

    /** Returns what its run stores in place of a drill's file; without a rate, the run has the usual one. */
    public static String text(Duration length, Optional<Integer> rate) {
        return "# observed for %s\n%s"
                .formatted(
                        QuantityFormat.describe(length),
                        rate.map("rate: %d/s\n"::formatted).orElse(""));
    }

    private Drill drill(String name, List<Step> timeline, String store, List<String> secondaryStores, int rate) {
        return new Drill(
                id,
                name,
                "Any failure in this time is measured from a client's side.",
                List.of("observation"),
                store,
                workload(rate),
                timeline,
                List.of(),
                RUNBOOK,
                secondaryStores,
                DrillDecision.acceptance(name).measuredBy(id),
                StoreKind.Needs.ANY);
    }

    /** A closed loop has no rate, so a low one takes away the same share of its clients. */
    private LoadSettings workload(int rate) {
        return switch (this) {
            case OBSERVE, EXAM, PRACTICE -> new LoadSettings(clients, rate, 16, 50, 0, QuantityFormat.DEADLINE_LIMIT);
            case THROUGHPUT ->
                new LoadSettings(
                        new InsertWorkload(new CallMix(16, 0, 0, 0)),
                        Math.clamp((long) clients * rate / OBSERVE.callsPerSecond, 1, clients),
                        rate,
                        QuantityFormat.DEADLINE_LIMIT,
                        true);
        };
    }
}
