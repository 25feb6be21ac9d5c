package muster.study.comparison;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.drill.Observation;
import muster.engine.member.Terminology;
import muster.engine.report.Figure;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.MeasuredThroughput;
import muster.engine.report.RunFigures;
import muster.engine.report.RunLoad;
import org.jspecify.annotations.Nullable;

/**
 * The latency and the throughput of one store without a failure, over the complete runs under the conditions of the newest one.
 *
 * @param store {@code etcd} or {@code postgres}
 * @param name the store's display name
 * @param latency null if no run has measured it
 * @param throughput null if no run has measured it
 */
public record HealthyState(
        String store,
        String name,
        @Nullable Latency latency,
        @Nullable WriteRate throughput) {

    /**
     * The latency of a write under a light load with a fixed rate.
     *
     * @param run the newest run
     * @param medianNanos the median in that run
     * @param p99Nanos the 99th percentile in that run
     * @param median the median over all runs
     * @param caveat why it is not the latency of real servers; null if nothing is known
     * @param busy true if the machine of that run was so busy that it delayed Muster itself
     * @param load the load of the runs; null if it is not known
     */
    public record Latency(
            String run,
            long medianNanos,
            long p99Nanos,
            Figure median,
            @Nullable String caveat,
            boolean busy,
            @Nullable RunLoad load) {}

    /**
     * The acknowledged writes per second of clients in a closed loop.
     *
     * @param run the newest run
     * @param clients the number of clients
     * @param perSecond the rate in that run
     * @param median the median over all runs
     * @param busy true if calls failed in that run because of the machine
     */
    public record WriteRate(String run, int clients, long perSecond, Figure median, boolean busy) {}

    /** @param runs all runs, newest first */
    static HealthyState of(String store, List<JudgedRun> runs) {
        List<JudgedRun> healthy = runs.stream()
                .filter(run -> run.findings().facts().store().equals(store))
                .filter(run ->
                        run.findings().exit() == 0 && (run.findings().fault() == null || onlyBusy(run.findings())))
                .toList();
        return new HealthyState(store, Terminology.product(store), latency(healthy), throughput(healthy));
    }

    /** On a busy machine, late answers look like a fault. They are none if every member ran and the leader stayed. */
    private static boolean onlyBusy(Findings findings) {
        return new RunFigures(findings).busyMachine()
                && findings.elections().elections() == 0
                && findings.lanes().stream()
                        .flatMap(lane -> lane.stretches().stream())
                        .noneMatch(period -> period.state().equals("dead"));
    }

    private static @Nullable Latency latency(List<JudgedRun> healthy) {
        List<JudgedRun> runs = ScenarioCost.comparable(healthy.stream()
                .filter(run ->
                        Observation.named(run.findings().facts().drill()).equals(Optional.of(Observation.OBSERVE))
                                && writes(run).isPresent())
                .toList());
        return Figure.median(runs.stream()
                        .flatMap(run -> new RunFigures(run.findings()).writeLatency().stream())
                        .toList())
                .map(median -> {
                    JudgedRun newest = runs.getFirst();
                    Findings.Traffic writes = writes(newest).orElseThrow();
                    return new Latency(
                            newest.run(),
                            writes.medianNanos(),
                            writes.p99Nanos(),
                            median,
                            newest.findings().facts().latencyCaveat(),
                            new RunFigures(newest.findings()).busyMachine(),
                            ScenarioCost.load(runs));
                })
                .orElse(null);
    }

    private static Optional<Findings.Traffic> writes(JudgedRun run) {
        return run.findings().traffic().stream()
                .filter(traffic -> traffic.kind().equals("write") && traffic.acknowledged() > 0)
                .findFirst();
    }

    private static @Nullable WriteRate throughput(List<JudgedRun> healthy) {
        List<JudgedRun> runs = ScenarioCost.comparable(healthy.stream()
                .filter(run -> run.findings().throughput() != null)
                .toList());
        List<MeasuredThroughput> rates = runs.stream()
                .flatMap(run -> Stream.ofNullable(run.findings().throughput()))
                .toList();
        return Figure.median(rates.stream()
                        .map(rate -> Figure.exactly(Figure.Unit.WRITES, rate.perSecond()))
                        .toList())
                .map(median -> new WriteRate(
                        runs.getFirst().run(),
                        rates.getFirst().clients(),
                        rates.getFirst().perSecond(),
                        median,
                        new RunFigures(runs.getFirst().findings()).busyMachine()))
                .orElse(null);
    }
}
