package muster.cli.status;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.flags.ScrapeAddress;
import muster.engine.member.StatusSample;
import muster.engine.run.monitor.ClusterStatus;
import muster.lab.LabSite;
import muster.lab.PublishedPort;
import muster.postgres.status.PostgresStatus;
import muster.telemetry.metrics.MetricReceivers;
import muster.telemetry.metrics.StatusMetrics;
import muster.telemetry.metrics.StoreSample;
import muster.telemetry.metrics.StoreSample.MemberSample;
import org.jspecify.annotations.Nullable;

/** Serves the metrics of {@code muster status --watch} to Prometheus. A signal that ends the process also closes it. */
final class StatusPage implements AutoCloseable {

    private final CliContext context;
    private final StatusMetrics metrics = new StatusMetrics();
    private final MetricReceivers receivers;
    private final @Nullable PublishedPort published;
    private final Thread hook = new Thread(this::end, "status-page");

    /**
     * Starts to listen.
     *
     * @throws muster.engine.error.UserException if Muster cannot listen on the address
     * @throws InterruptedException if this thread is interrupted
     */
    StatusPage(CliContext context, InetSocketAddress address) throws InterruptedException {
        this.context = context;
        receivers =
                new MetricReceivers(metrics, warning -> context.terminal().err().println(warning));
        published = ScrapeAddress.serve(context, receivers, address);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Replaces the served status. */
    void show(List<ClusterStatus> clusters, List<PostgresStatus> postgres) {
        List<StoreSample> stores = new ArrayList<>();
        for (ClusterStatus etcd : clusters) {
            stores.add(new StoreSample(
                    etcd.site(),
                    LabSite.ETCD,
                    etcd.exit() == 0,
                    etcd.members().stream()
                            .map(row -> new MemberSample(
                                    row.member(), row.answers() ? role(row.role()) : null, row.term(), row.lag()))
                            .toList()));
        }
        for (PostgresStatus servers : postgres) {
            stores.add(new StoreSample(
                    servers.site(),
                    LabSite.POSTGRES,
                    servers.exit() == 0,
                    servers.servers().stream().map(StatusPage::sample).toList()));
        }
        metrics.show(stores, Instant.now());
    }

    private static MemberSample sample(PostgresStatus.Row row) {
        Integer timeline = row.timeline();
        StatusSample.Role standby =
                row.streamsFrom() == null ? StatusSample.Role.NO_LEADER : StatusSample.Role.FOLLOWER;
        StatusSample.Role role = row.state().equals("primary") ? StatusSample.Role.LEADER : standby;
        return new MemberSample(
                row.server(),
                row.answers() ? role : null,
                timeline == null ? null : timeline.longValue(),
                row.lagBytes());
    }

    /** Returns the role; null if the member refuses to tell it. */
    private static StatusSample.@Nullable Role role(String state) {
        String name = state.replace(' ', '_').toUpperCase(Locale.ROOT);
        return Stream.of(StatusSample.Role.values())
                .filter(role -> role.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process is ending. The shutdown hook closes the page, and Java waits for it.
            return;
        }
        end();
    }

    private void end() {
        try (PublishedPort _ = published) {
            receivers.close();
        } catch (IOException e) {
            context.terminal().err().println("the address of --serve-metrics was not released: " + e.getMessage());
        }
    }
}
