package muster.cli.flags;

import java.io.IOException;
import java.util.Optional;
import muster.cli.context.Terminal;
import muster.engine.command.ForeignText;
import muster.engine.evidence.RunFolder;
import muster.telemetry.trace.TraceCollector;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag for the receiver of a run's trace. The run's {@code traces.json} has the trace in any case. */
public final class TraceFlags {

    @Option(
            names = "--otlp",
            paramLabel = "URL",
            description = "OpenTelemetry collector for the run's trace, such as http://127.0.0.1:4318.")
    private @Nullable String url;

    /**
     * Returns the collector; empty if there is none.
     *
     * @throws muster.engine.error.UserException if the address is invalid or contains a password
     */
    public Optional<TraceCollector> collector() {
        return Optional.ofNullable(url)
                .map(given -> new TraceCollector(MetricsFlags.receiver("--otlp", given, "http://127.0.0.1:4318")));
    }

    /** Sends a run's trace. If the collector does not accept it, this prints one line and takes at most two seconds. */
    public static void send(TraceCollector collector, RunFolder run, Terminal terminal) throws InterruptedException {
        Optional<String> failure;
        try {
            failure = collector.send(run.traces());
        } catch (IOException e) {
            failure = Optional.of(ForeignText.line(e.toString()));
        }
        failure.ifPresent(why -> terminal.err()
                .println("muster: could not send the trace to %s: %s".formatted(collector.address(), why)));
    }
}
