package muster.telemetry.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.function.Consumer;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.Ledger;
import muster.engine.json.FormatVersion;
import muster.engine.json.Json;
import muster.engine.run.StateLock;
import org.jspecify.annotations.Nullable;

/**
 * The receivers that keep a drill's last metrics: a file and a Pushgateway. After {@code kill -9} they show its faults as open for ever, so they
 * are recorded until a report has said that none is.
 *
 * @param file the absolute path of {@code --metrics-file}
 * @param gateway the address of {@code --push}
 */
@FormatVersion(1)
public record LastingReceivers(
        String drill,
        String site,
        String store,
        @Nullable String file,
        @Nullable URI gateway) {

    /** Records these receivers. */
    public void remember(StateFolder state) {
        try {
            Files.createDirectories(state.metricReceivers());
            Path fresh = Files.createTempFile(state.metricReceivers(), "", ".new");
            Files.writeString(fresh, Json.write(this) + "\n");
            Files.move(fresh, path(state), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the record, unless the site has open faults. */
    public void forgetIfRecovered(StateFolder state) throws IOException {
        if (openFaults(state, site) == 0) {
            Files.deleteIfExists(path(state));
        }
    }

    /** Reports the number of open faults to all recorded receivers, unless a drill is running. */
    public static void update(StateFolder state, Consumer<String> warning) throws IOException {
        if (!Files.isDirectory(state.metricReceivers())
                || StateLock.heldBy(state).isPresent()) {
            return;
        }
        try (DirectoryStream<Path> records = Files.newDirectoryStream(state.metricReceivers(), "*.json")) {
            for (Path record : records) {
                try {
                    Json.read(LastingReceivers.class, Files.readString(record)).report(state, warning);
                } catch (IllegalArgumentException e) {
                    warning.accept("%s cannot be read: %s".formatted(record, e.getMessage()));
                }
            }
        }
    }

    /** Returns how many faults of a site the ledger has open. */
    public static int openFaults(StateFolder state, String site) {
        return Math.toIntExact(Ledger.openIn(state.ledger()).stream()
                .filter(intent -> intent.site().equals(site))
                .count());
    }

    private void report(StateFolder state, Consumer<String> warning) throws IOException {
        MetricReceivers receivers =
                new MetricReceivers(LiveMetrics.ended(drill, site, store, openFaults(state, site)), warning);
        try (receivers) {
            if (file != null) {
                receivers.write(Path.of(file));
            }
            if (gateway != null) {
                receivers.push(gateway, drill, site);
            }
        }
        if (receivers.reachedAll()) {
            forgetIfRecovered(state);
        }
    }

    private Path path(StateFolder state) {
        return state.metricReceivers()
                .resolve(UUID.nameUUIDFromBytes(Json.write(this).getBytes(StandardCharsets.UTF_8)) + ".json");
    }
}
