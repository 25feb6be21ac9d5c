package muster.telemetry.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFacts;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.run.monitor.LiveStats;

/**
 * The metrics of a running drill, with the same names as in {@code metrics.om}. This class receives the drill's events and calls, but
 * cannot influence them. Thread-safe.
 */
// This client is deprecated in favor of another Prometheus client, but still released. adr/0013 explains the choice.
@SuppressWarnings("deprecation")
public final class LiveMetrics implements Consumer<JournalEntry> {

    private static final Duration[] BOUNDS = Arrays.stream(OperationMetrics.BOUNDS)
            .mapToObj(seconds -> Duration.ofNanos(Math.round(seconds * 1e9)))
            .toArray(Duration[]::new);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final IntSupplier openFaults;
    private final Map<Integer, AtomicInteger> faults = new ConcurrentHashMap<>();
    private final Map<String, Counter> counters = new ConcurrentHashMap<>();
    private final Map<String, Timer> durations = new ConcurrentHashMap<>();
    private final AtomicInteger active = new AtomicInteger(1);
    private final AtomicLong lastWriteNanos = new AtomicLong(-1);
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile Tags tags = Tags.empty();
    private volatile FaultPhase phase;

    /**
     * @param injects false for a run without injected faults
     * @param openFaults returns the number of the site's open faults in the ledger; called for each scrape
     */
    public LiveMetrics(boolean injects, IntSupplier openFaults) {
        this.phase = injects ? FaultPhase.BEFORE_FAULT : FaultPhase.FAULT;
        this.openFaults = openFaults;
    }

    /** Returns the metrics of a drill that has ended without a last report. */
    public static LiveMetrics ended(String drill, String site, String store, int openFaults) {
        LiveMetrics metrics = new LiveMetrics(true, () -> openFaults);
        metrics.active.set(0);
        metrics.begin(drill, site, store);
        return metrics;
    }

    /** Returns the registry with all metrics. */
    CollectorRegistry registry() {
        return registry.getPrometheusRegistry();
    }

    @Override
    public void accept(JournalEntry entry) {
        Event event = entry.event();
        if (event instanceof Event.RunStarted(RunFacts facts)) {
            begin(facts.drill(), facts.site(), facts.store());
        } else if (event instanceof Event.FaultIntended intended) {
            AtomicInteger state = new AtomicInteger();
            faults.put(intended.injection(), state);
            gauge(
                    MetricNames.FAULT_ACTIVE,
                    tags.and("fault", intended.fault(), "member", intended.member()),
                    state::get);
        } else if (event instanceof Event.FaultInjected injected) {
            set(injected.injection(), 1);
        } else if (event instanceof Event.FaultRecovered recovered) {
            set(recovered.injection(), 0);
        } else if (event instanceof Event.RunEnded) {
            active.set(0);
        }
    }

    /** Starts to count calls and to show the members' roles. */
    public void follow(LiveStats liveStats, List<Member> members) {
        showSilence(liveStats);
        gauge(MetricNames.LONGEST_OUTAGE, tags, () -> longest(liveStats) / 1e9);
        for (Member member : members) {
            Tags of = tags.and("member", member.name());
            for (StatusSample.Role role : StatusSample.Role.values()) {
                String label = MetricNames.role(role);
                gauge(
                        MetricNames.MEMBER_ROLE,
                        of.and("role", label),
                        () -> role(liveStats, member).equals(label) ? 1 : 0);
            }
            gauge(
                    MetricNames.MEMBER_ROLE,
                    of.and("role", MetricNames.UNREACHABLE),
                    () -> role(liveStats, member).equals(MetricNames.UNREACHABLE) ? 1 : 0);
        }
        liveStats.onEnded(this::count);
        liveStats.probes().forEach(this::followProbe);
    }

    private void followProbe(String name, LiveStats probe) {
        Tags of = tags.and("probe", name);
        AtomicInteger success = new AtomicInteger();
        gauge(MetricNames.PROBE_SUCCESS, of, success::get);
        probe.onEnded(call -> {
            success.set(call.outcome().acknowledged() ? 1 : 0);
            registry.counter(MetricNames.PROBE_CALLS.metric(), of.and("outcome", CallLabels.outcome(call.outcome())))
                    .increment();
        });
    }

    private void begin(String drill, String site, String store) {
        tags = Tags.of("drill", drill, "site", site, "store", store);
        gauge(MetricNames.DRILL_ACTIVE, tags, active::get);
        gauge(MetricNames.HEARTBEAT, tags, () -> Instant.now().getEpochSecond());
        gauge(MetricNames.FAULTS_OPEN, Tags.of("site", site), openFaults::getAsInt);
    }

    private void set(int injection, int state) {
        faults.getOrDefault(injection, new AtomicInteger()).set(state);
        phase = faults.values().stream().anyMatch(fault -> fault.get() > 0) ? FaultPhase.FAULT : FaultPhase.AFTER_FAULT;
    }

    /** Registers one gauge for each phase. Only the gauge of the current phase has a value other than 0. */
    private void showSilence(LiveStats liveStats) {
        for (FaultPhase each : FaultPhase.values()) {
            gauge(
                    MetricNames.TIME_SINCE_WRITE,
                    tags.and("phase", each.label()),
                    () -> phase == each ? Math.max(0, liveStats.sinceLastWriteNanos()) / 1e9 : 0);
        }
    }

    private long longest(LiveStats liveStats) {
        long now = phase == FaultPhase.BEFORE_FAULT ? 0 : liveStats.sinceLastWriteNanos();
        return longestNanos.accumulateAndGet(now, Math::max);
    }

    private void count(Operation call) {
        String outcome = CallLabels.outcome(call.outcome());
        // Cache the meters, because finding one in the registry takes longer than counting.
        counters.computeIfAbsent(
                        CallLabels.kind(call.kind()) + " " + outcome,
                        _ -> registry.counter(
                                MetricNames.OPERATIONS.metric(),
                                tags.and("kind", CallLabels.kind(call.kind()), "outcome", outcome)))
                .increment();
        durations
                .computeIfAbsent(
                        CallLabels.kind(call.kind()),
                        kind -> Timer.builder("muster_operation_duration")
                                .tags(tags.and("kind", kind))
                                .serviceLevelObjectives(BOUNDS)
                                .register(registry))
                .record(Duration.ofNanos(Math.max(0, call.latencyNanos())));
        if (call.mutates() && call.outcome().acknowledged()) {
            long last = lastWriteNanos.getAndAccumulate(call.doneNanos(), Math::max);
            if (last >= 0 && phase != FaultPhase.BEFORE_FAULT) {
                longestNanos.accumulateAndGet(call.doneNanos() - last, Math::max);
            }
        }
    }

    private static String role(LiveStats liveStats, Member member) {
        StatusSample sample = liveStats.latestSample(member.name());
        StatusSample.MemberState answer = sample == null ? null : sample.state();
        return answer == null ? MetricNames.UNREACHABLE : MetricNames.role(answer.role());
    }

    private void gauge(MetricNames metric, Tags of, Supplier<Number> value) {
        Gauge.builder(metric.metric(), value)
                .description(metric.help())
                .tags(of)
                .register(registry);
    }
}
