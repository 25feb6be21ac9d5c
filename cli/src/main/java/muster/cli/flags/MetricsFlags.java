package muster.cli.flags;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags for receivers of metrics during a drill. Afterwards, the run's {@code metrics.om} has the metrics. */
public final class MetricsFlags {

    @Mixin
    private ScrapeFlag scrape = new ScrapeFlag();

    @Option(names = "--push", paramLabel = "URL", description = "Pushgateway that receives metrics during the run.")
    private @Nullable String push;

    @Option(
            names = "--metrics-file",
            paramLabel = "FILE",
            description = "Metrics file for node_exporter's textfile collector.")
    private @Nullable Path file;

    @Option(
            names = "--annotate",
            paramLabel = "URL",
            description = "Grafana server to annotate with the drill and its faults. Token from GRAFANA_TOKEN.")
    private @Nullable String annotate;

    @Mixin
    private TraceFlags traces = new TraceFlags();

    /**
     * Checks the values of these flags.
     *
     * @throws UserException if an address or a file is invalid; call this before a lab is started for the drill
     */
    public void validate() {
        address();
        gateway();
        file();
        grafana();
    }

    /** Returns the flags for the receiver of the trace, which is sent after the drill. */
    public TraceFlags traces() {
        return traces;
    }

    /** Returns the address on which Muster serves metrics; null if it does not. */
    @Nullable
    public InetSocketAddress address() {
        return scrape.address();
    }

    /** Returns the address of the Pushgateway; null if there is none. */
    @Nullable
    public URI gateway() {
        return push == null ? null : receiver("--push", push, "http://127.0.0.1:9091");
    }

    /** Returns the address of the Grafana server that gets annotations; null if there is none. */
    @Nullable
    public URI grafana() {
        return annotate == null ? null : receiver("--annotate", annotate, "https://grafana.example.org");
    }

    /** Returns the metrics file; null if none is written. */
    @Nullable
    public Path file() {
        Path parent = file == null ? null : file.toAbsolutePath().getParent();
        if (parent != null && !Files.isWritable(parent)) {
            throw UserException.usage(
                    CliError.DIRECTORY_NOT_WRITABLE.with(parent),
                    "choose a file in the directory of node_exporter's --collector.textfile.directory");
        }
        return file;
    }

    /** Parses the address of an HTTP server that receives data. Rejects passwords, because the address is saved with the run. */
    public static URI receiver(String flag, String address, String example) {
        try {
            URI uri = URI.create(address);
            if (uri.getRawUserInfo() != null) {
                throw UserException.usage(
                        CliError.PASSWORD_IN_ADDRESS.with(flag), "remove the password from the address");
            }
            if (("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())) && uri.getHost() != null) {
                return uri;
            }
        } catch (IllegalArgumentException _) {
            // The error below reports it.
        }
        throw UserException.usage(
                CliError.INVALID_MONITORING_ADDRESS.with(flag, address),
                Suggestion.of("use an address such as %s %s", flag, example));
    }
}
