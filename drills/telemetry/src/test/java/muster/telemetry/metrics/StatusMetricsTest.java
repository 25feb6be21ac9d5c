package muster.telemetry.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import muster.engine.member.StatusSample.Role;
import muster.telemetry.metrics.StoreSample.MemberSample;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusMetricsTest {

    private static final Instant TAKEN = Instant.ofEpochSecond(1_796_000_000);

    private final StatusMetrics metrics = new StatusMetrics();

    @TempDir
    private Path folder;

    @Test
    void newStatus_replacesThePreviousOne() throws IOException {
        metrics.show(List.of(etcd(true, member("m1", Role.LEADER), member("m2", Role.FOLLOWER))), TAKEN);
        assertThat(page())
                .contains(
                        "muster_member_role{member=\"m1\",role=\"leader\",site=\"lab\",store=\"etcd\",} 1.0",
                        "muster_member_term{member=\"m1\",site=\"lab\",store=\"etcd\",} 4.0",
                        "muster_store_healthy{site=\"lab\",store=\"etcd\",} 1.0",
                        "muster_status_timestamp_seconds 1.796E9");

        metrics.show(List.of(etcd(false, member("m2", Role.LEADER), member("m3", null))), TAKEN);
        assertThat(page())
                .contains(
                        "muster_member_role{member=\"m2\",role=\"leader\",site=\"lab\",store=\"etcd\",} 1.0",
                        "muster_member_role{member=\"m2\",role=\"follower\",site=\"lab\",store=\"etcd\",} 0.0",
                        "muster_member_role{member=\"m3\",role=\"unreachable\",site=\"lab\",store=\"etcd\",} 1.0",
                        "muster_store_healthy{site=\"lab\",store=\"etcd\",} 0.0")
                .doesNotContain("m1", "muster_member_term{member=\"m3\"");
    }

    private static StoreSample etcd(boolean healthy, MemberSample... members) {
        return new StoreSample("lab", "etcd", healthy, List.of(members));
    }

    private static MemberSample member(String name, @Nullable Role role) {
        return new MemberSample(name, role, role == null ? null : 4L, 0L);
    }

    private String page() throws IOException {
        Path file = folder.resolve("muster.prom");
        try (MetricReceivers receivers = new MetricReceivers(metrics, warning -> {})) {
            receivers.write(file);
        }
        return Files.readString(file);
    }
}
