package muster.telemetry.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.prometheus.client.CollectorRegistry;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.member.StatusSample;
import muster.telemetry.metrics.StoreSample.MemberSample;
import org.jspecify.annotations.Nullable;

/** The metrics of {@code muster status --watch}. If a member is removed, its series are removed as well. Thread-safe. */
@SuppressWarnings("deprecation") // For the same reason as in LiveMetrics.
public final class StatusMetrics {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Family roles = new Family(MetricNames.MEMBER_ROLE.metric(), MetricNames.MEMBER_ROLE.help());
    private final Family terms = new Family(MetricNames.MEMBER_TERM.metric(), MetricNames.MEMBER_TERM.help());
    private final Family lags = new Family(
            "muster_member_lag",
            "How far a member is behind the leader: entries of etcd's log, bytes of PostgreSQL's.");
    private final Family healthy =
            new Family("muster_store_healthy", "1 if every member answers, the store serves, and nothing is wrong.");
    private final Family taken = new Family("muster_status_timestamp_seconds", "Unix time of the last status query.");

    /** All series of one metric. */
    private final class Family {

        private final MultiGauge gauge;
        private volatile Map<Tags, Number> values = Map.of();

        Family(String name, String help) {
            gauge = MultiGauge.builder(name).description(help).register(registry);
        }

        /** Replaces the values. Existing series are not registered again, because a scrape at that moment would miss them. */
        void show(Map<Tags, Number> now) {
            values = Map.copyOf(now);
            gauge.register(now.keySet().stream()
                    .map(tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, Double.NaN)))
                    .toList());
        }
    }

    CollectorRegistry registry() {
        return registry.getPrometheusRegistry();
    }

    /** Replaces the shown status. */
    public void show(List<StoreSample> stores, Instant when) {
        Map<Tags, Number> role = new HashMap<>();
        Map<Tags, Number> term = new HashMap<>();
        Map<Tags, Number> lag = new HashMap<>();
        Map<Tags, Number> health = new HashMap<>();
        for (StoreSample store : stores) {
            Tags of = Tags.of("site", store.site(), "store", store.store());
            health.put(of, store.healthy() ? 1 : 0);
            for (MemberSample member : store.members()) {
                Tags tags = of.and("member", member.member());
                for (StatusSample.Role each : StatusSample.Role.values()) {
                    role.put(tags.and("role", MetricNames.role(each)), member.role() == each ? 1 : 0);
                }
                role.put(tags.and("role", MetricNames.UNREACHABLE), member.role() == null ? 1 : 0);
                put(term, tags, member.term());
                put(lag, tags, member.lag());
            }
        }
        roles.show(role);
        terms.show(term);
        lags.show(lag);
        healthy.show(health);
        taken.show(Map.of(Tags.empty(), when.toEpochMilli() / 1e3));
    }

    private static void put(Map<Tags, Number> values, Tags tags, @Nullable Long value) {
        if (value != null) {
            values.put(tags, value);
        }
    }
}
