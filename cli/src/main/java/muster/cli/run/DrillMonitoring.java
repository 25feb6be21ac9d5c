package muster.cli.run;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.function.Consumer;
import muster.cli.context.CliContext;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.ScrapeAddress;
import muster.engine.cluster.Site;
import muster.engine.error.UserException;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.StateFolder;
import muster.engine.run.RunRequest;
import muster.engine.run.monitor.LiveStats;
import muster.lab.PublishedPort;
import muster.telemetry.annotations.GrafanaAnnotations;
import muster.telemetry.metrics.LastingReceivers;
import muster.telemetry.metrics.LiveMetrics;
import muster.telemetry.metrics.MetricReceivers;
import org.jspecify.annotations.Nullable;

/** Sends metrics and events of a running drill to the operator's monitoring. */
final class DrillMonitoring implements AutoCloseable {

    private final Site site;
    private final LiveMetrics metrics;
    private final MetricReceivers receivers;
    private final Consumer<String> warning;
    private final StateFolder state;
    private @Nullable LastingReceivers lasting;
    private @Nullable PublishedPort published;
    private @Nullable GrafanaAnnotations annotations;

    private DrillMonitoring(CliContext context, Site site, RunRequest request, Consumer<String> warning) {
        this.site = site;
        this.warning = warning;
        this.state = context.state();
        metrics = new LiveMetrics(
                !request.plan().faults().isEmpty(), () -> LastingReceivers.openFaults(state, site.name()));
        receivers = new MetricReceivers(metrics, warning);
    }

    /**
     * Starts to serve, push and write metrics, according to the flags.
     *
     * @param warning receives one sentence for each receiver that fails later
     * @return null if no flag requests monitoring
     * @throws UserException if Muster cannot listen on the requested address
     * @throws InterruptedException if this thread is interrupted
     */
    static @Nullable DrillMonitoring begin(
            CliContext context, MetricsFlags flags, Site site, RunRequest request, Consumer<String> warning)
            throws InterruptedException {
        InetSocketAddress address = flags.address();
        URI gateway = flags.gateway();
        Path file = flags.file();
        URI grafana = flags.grafana();
        if (address == null && gateway == null && file == null && grafana == null) {
            return null;
        }
        DrillMonitoring monitoring = new DrillMonitoring(context, site, request, warning);
        if (address != null) {
            monitoring.published = ScrapeAddress.serve(context, monitoring.receivers, address);
        }
        if (gateway != null || file != null) {
            LastingReceivers lasting = new LastingReceivers(
                    request.drill().name(),
                    site.name(),
                    request.drill().store(),
                    file == null ? null : file.toAbsolutePath().toString(),
                    gateway);
            lasting.remember(context.state());
            monitoring.lasting = lasting;
        }
        if (gateway != null) {
            monitoring.receivers.push(gateway, request.drill().name(), site.name());
        }
        if (file != null) {
            monitoring.receivers.write(file);
        }
        if (grafana != null) {
            String token = context.environment().get("GRAFANA_TOKEN");
            monitoring.annotations = new GrafanaAnnotations(grafana, token, warning);
        }
        return monitoring;
    }

    /** Returns the receiver of the run's events. */
    Consumer<JournalEntry> subscriber() {
        return annotations == null ? metrics : metrics.andThen(annotations);
    }

    /** Starts to report the load. */
    void follow(LiveStats liveStats) {
        metrics.follow(liveStats, site.members());
    }

    @Override
    public void close() {
        try (PublishedPort _ = published;
                GrafanaAnnotations _ = annotations) {
            receivers.close();
            if (lasting != null && receivers.reachedAll()) {
                lasting.forgetIfRecovered(state);
            }
        } catch (IOException e) {
            warning.accept("cannot end the monitoring: " + e.getMessage());
        }
    }
}
