package muster.telemetry.trace;

import io.opentelemetry.exporter.logging.otlp.internal.traces.OtlpStdoutSpanExporterBuilder;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.logging.Logger;
import muster.engine.evidence.ServerLog;
import muster.engine.report.Report;

/**
 * A run as one trace, with spans for the drill, its steps, faults, recoveries, outages and leader changes, and for a sample of its calls.
 * The same report always produces the same trace with the same IDs.
 */
public final class RunTrace {

    private final List<SpanData> spans;

    private RunTrace(List<SpanData> spans) {
        this.spans = spans;
    }

    /**
     * Creates the trace of a run.
     *
     * @param logs the servers' logs, whose entries become events; may be empty
     */
    public static RunTrace of(Report report, List<ServerLog> logs) {
        return new RunTrace(new ReportSpans(report).spans(logs));
    }

    List<SpanData> spans() {
        return spans;
    }

    /**
     * Writes the trace as one JSON object in OTLP format, which can be uploaded to Jaeger. An existing file is replaced atomically.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(Path file) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(fresh));
                SpanExporter exporter = new OtlpStdoutSpanExporterBuilder(Logger.getLogger(RunTrace.class.getName()))
                        .setWrapperJsonObject(true)
                        .setOutput(out)
                        .build()) {
            CompletableResultCode written = exporter.export(spans);
            if (!written.isSuccess()) {
                throw new IOException("%s cannot be written".formatted(file), written.getFailureThrowable());
            }
        }
        Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }
}
