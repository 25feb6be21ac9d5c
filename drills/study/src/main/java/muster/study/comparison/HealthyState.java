package muster.study.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.drill.Observation;
import muster.engine.history.Terminology;
import muster.engine.report.JudgedRun;
import org.jspecify.annotations.Nullable;

/**
 * The latency and the throughput of one store without a failure, each from the newest complete run that measured it.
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

    /** The latency of a write under a light load with a fixed rate, and the name of its run. */
    public record Latency(String run, long medianNanos, long p99Nanos) {}

    /** The acknowledged writes per second of clients in a closed loop, and the name of their run. */
    public record WriteRate(String run, int clients, long perSecond) {}

    /** @param runs all runs, newest first */
    static HealthyState of(String store, List<JudgedRun> runs) {
        List<JudgedRun> healthy = runs.stream()
                .filter(run -> run.findings().facts().store().equals(store))
                .filter(run -> run.findings().exit() == 0 && run.findings().fault() == null)
                .toList();
        return new HealthyState(
                store,
                Terminology.product(store),
                healthy.stream().flatMap(HealthyState::latencyOf).findFirst().orElse(null),
                healthy.stream().flatMap(HealthyState::throughputOf).findFirst().orElse(null));
    }

    /** Returns the commands that measure what is missing. */
    List<String> missing() {
        List<String> commands = new ArrayList<>();
        if (latency == null) {
            commands.add(Observation.OBSERVE.command(store));
        }
        if (throughput == null) {
            commands.add(Observation.THROUGHPUT.command(store));
        }
        return commands;
    }

    private static Stream<Latency> latencyOf(JudgedRun run) {
        if (!Observation.named(run.findings().facts().drill()).equals(Optional.of(Observation.OBSERVE))) {
            return Stream.empty();
        }
        return run.findings().traffic().stream()
                .filter(traffic -> traffic.kind().equals("write") && traffic.acknowledged() > 0)
                .map(writes -> new Latency(run.run(), writes.medianNanos(), writes.p99Nanos()));
    }

    private static Stream<WriteRate> throughputOf(JudgedRun run) {
        return Optional.ofNullable(run.findings().throughput()).stream()
                .map(measured -> new WriteRate(run.run(), measured.clients(), measured.perSecond()));
    }
}
