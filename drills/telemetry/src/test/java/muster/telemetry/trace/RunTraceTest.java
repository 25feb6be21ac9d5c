package muster.telemetry.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.TraceContext;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.ServerLog;
import muster.engine.report.Report;
import muster.engine.report.Reporter;
import muster.engine.report.SampleEvidence;
import muster.telemetry.timeline.OutageInterval;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunTraceTest {

    private static final long MILLI = 1_000_000;

    @Test
    void leaderKill_isOneTraceWithStepsFaultLeaderAndOutage() {
        List<SpanData> spans = RunTrace.of(SampleEvidence.report(), List.of()).spans();

        assertThat(spans.stream().map(SpanData::getTraceId).distinct()).hasSize(1);
        assertThat(spans.stream().map(SpanData::getName))
                .contains(
                        "drill etcd-leader-kill",
                        "phase before fault",
                        "phase fault",
                        "phase after fault",
                        "step 2: inject",
                        "fault kill m2",
                        "inject kill m2",
                        "verify injected kill m2",
                        "recover kill m2",
                        "new leader m3: term 5",
                        "calls to etcd m1")
                .anyMatch(name -> name.startsWith("outage etcd: no acknowledged write for 1.0"));
    }

    @Test
    void spans_haveUniqueIdsAndExistingParents() {
        List<SpanData> spans = RunTrace.of(SampleEvidence.report(), List.of()).spans();

        assertThat(spans.stream().map(SpanData::getSpanId)).doesNotHaveDuplicates();
        assertThat(spans.stream().map(SpanData::getParentSpanId).filter(SpanId::isValid))
                .hasSize(spans.size() - 1)
                .isSubsetOf(spans.stream().map(SpanData::getSpanId).toList());
        assertThat(spans).allMatch(span -> span.getStartEpochNanos() <= span.getEndEpochNanos());
    }

    @Test
    void outage_isTheLongestGapOfTheReport() {
        Report report = SampleEvidence.report();
        Interval gap =
                Objects.requireNonNull(report.findings().gaps().getFirst().window());

        SpanData outage =
                named(RunTrace.of(report, List.of()).spans(), "outage").getFirst();

        assertThat(outage.getEndEpochNanos() - outage.getStartEpochNanos()).isEqualTo(gap.widthNanos());
        assertThat(outage.getStartEpochNanos()).isEqualTo(epochNanos(report.evidence()) + gap.fromNanos());
    }

    @Test
    void twoOutages_areTwoIntervalsAndTheLastIsUnfinished() {
        Evidence evidence = EvidenceBuilder.members(3)
                .steadyWrites(0, 1_000, 10)
                .refusedWrites(1_000, 2_000, 10)
                .steadyWrites(2_000, 3_000, 10)
                .refusedWrites(3_000, 4_000, 10)
                .ended(4_100)
                .build();

        List<OutageInterval> outages = OutageInterval.of(evidence);

        assertThat(outages)
                .containsExactly(
                        new OutageInterval(new Interval(991 * MILLI, 2_001 * MILLI), 101, true),
                        new OutageInterval(new Interval(2_991 * MILLI, 3_990 * MILLI), 100, false));
    }

    @Test
    void failedOperations_areSampledAndCounted() {
        Evidence evidence = EvidenceBuilder.members(3)
                .steadyWrites(0, 2_000, 1)
                .refusedWrites(2_000, 5_000, 1)
                .unknown("m2", 5_000, 6_000)
                .build();

        OperationSample few = OperationSample.of(evidence, 10_000);
        OperationSample sample = OperationSample.of(evidence, 100);

        assertThat(few.calls()).hasSize(5_001);
        assertThat(sample.calls()).hasSizeBetween(80, 100);
        assertThat(sample.notable()).isEqualTo(3_001);
        assertThat(sample.calls().stream().filter(op -> op.outcome() instanceof Outcome.Refused))
                .hasSizeGreaterThan(45);
        assertThat(sample.calls().stream().filter(op -> op.outcome() instanceof Outcome.Acked))
                .hasSizeGreaterThan(10);
    }

    @Test
    void fewFailedOperations_areAllIncluded() {
        EvidenceBuilder builder = EvidenceBuilder.members(3).steadyWrites(0, 2_000, 1);
        builder.refused("m1", 2_000, 2_001).unknown("m2", 2_001, 3_001).acked("m3", 2_002, 2_900);

        List<Operation> calls = OperationSample.of(builder.build(), 100).calls();

        assertThat(calls.stream().map(Operation::id))
                .contains(2_000L, 2_001L, 2_002L)
                .hasSizeLessThanOrEqualTo(100);
    }

    @Test
    void staleLocalRead_isLinkedToTheMissedWrite() {
        Evidence evidence = EvidenceBuilder.members(3)
                .op(call(0, Operation.Kind.WRITE, "old", 0))
                .op(call(1, Operation.Kind.WRITE, "new", 10))
                .op(call(2, Operation.Kind.LOCAL_READ, "old", 20))
                .op(call(3, Operation.Kind.LOCAL_READ, "new", 30))
                .ended(40)
                .build();

        List<SpanData> spans = RunTrace.of(Reporter.report(SampleEvidence.drill(), evidence), List.of())
                .spans();

        List<SpanData> reads = named(spans, "local read");
        assertThat(reads.getFirst().getLinks())
                .singleElement()
                .satisfies(link -> assertThat(link.getSpanContext().getSpanId())
                        .isEqualTo(named(spans, "write").getLast().getSpanId()));
        assertThat(reads.getLast().getLinks()).isEmpty();
    }

    @Test
    void serverLogEntries_areEventsOfTheServersSpan() {
        Evidence evidence = EvidenceBuilder.members(3)
                .steadyWrites(0, 2_000, 10)
                .ended(2_000)
                .build();
        ServerLog log = new ServerLog(
                "m1",
                new Interval(0, 0),
                List.of(new ServerLog.Line(
                        evidence.wallTime(0).plusMillis(500), "lost the TCP streaming connection", 1)),
                null);

        List<SpanData> spans = RunTrace.of(Reporter.report(SampleEvidence.drill(), evidence), List.of(log))
                .spans();

        assertThat(named(spans, "log of m1"))
                .singleElement()
                .satisfies(span -> assertThat(span.getEvents()).singleElement().satisfies(event -> {
                    assertThat(event.getName()).isEqualTo("lost the TCP streaming connection");
                    assertThat(event.getEpochNanos()).isEqualTo(epochNanos(evidence) + 500 * MILLI);
                }));
    }

    @Test
    void callsSpan_hasTheIdThatServersAreTold() {
        Evidence evidence = SampleEvidence.report().evidence();
        SpanData calls = named(RunTrace.of(SampleEvidence.report(), List.of()).spans(), "calls to etcd m1")
                .getFirst();

        assertThat(new TraceContext(evidence.facts().run()).traceparent("etcd", "m1"))
                .isEqualTo("00-%s-%s-01".formatted(calls.getTraceId(), calls.getSpanId()));
    }

    @Test
    void passwordInAnError_isNotInTheTrace() {
        Outcome refused = new Outcome.Refused("postgres://muster:hunter2@10.0.0.1/db refused; password=hunter2");
        Operation op = call(0, Operation.Kind.WRITE, "v", 0).ended(MILLI, refused);
        Evidence evidence = EvidenceBuilder.members(3).op(op).ended(10).build();

        SpanData span = named(
                        RunTrace.of(Reporter.report(SampleEvidence.drill(), evidence), List.of())
                                .spans(),
                        "write")
                .getFirst();

        assertThat(span.getStatus())
                .isEqualTo(StatusData.create(
                        io.opentelemetry.api.trace.StatusCode.ERROR,
                        "postgres://muster:…@10.0.0.1/db refused; password=…"));
    }

    @Test
    void traceFile_isValidOtlpJsonAndReproducible(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("traces.json");
        Path again = folder.resolve("again.json");

        RunTrace.of(SampleEvidence.report(), List.of()).write(file);
        RunTrace.of(SampleEvidence.report(), List.of()).write(again);

        assertThat(again).hasSameBinaryContentAs(file);
        JsonNode root = new ObjectMapper()
                .enable(com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .readTree(Files.readAllBytes(file));
        assertThat(root.properties()).extracting(java.util.Map.Entry::getKey).containsExactly("resourceSpans");
        int[] spans = {0};
        walk(root, (name, value) -> {
            assertThat(name).matches("[a-z][a-zA-Z]*");
            switch (name) {
                case "traceId" -> assertThat(value.textValue()).matches("[0-9a-f]{32}");
                case "spanId" -> {
                    assertThat(value.textValue()).matches("[0-9a-f]{16}");
                    spans[0]++;
                }
                case "parentSpanId" -> assertThat(value.textValue()).matches("[0-9a-f]{16}");
                case "startTimeUnixNano", "endTimeUnixNano", "timeUnixNano", "intValue" ->
                    assertThat(value.textValue()).matches("-?[0-9]+");
                case "kind", "code", "flags" ->
                    assertThat(value.isInt()).as(name).isTrue();
                default -> assertThat(value.isNumber()).as(name).isFalse();
            }
        });
        assertThat(spans[0]).isGreaterThan(500);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("traces.json", "again.json");
    }

    private static void walk(JsonNode node, BiConsumer<String, JsonNode> check) {
        node.properties().forEach(field -> check.accept(field.getKey(), field.getValue()));
        node.forEach(child -> walk(child, check));
    }

    private static List<SpanData> named(List<SpanData> spans, String start) {
        return spans.stream().filter(span -> span.getName().startsWith(start)).collect(Collectors.toList());
    }

    private static long epochNanos(Evidence evidence) {
        return evidence.wallTime(0).toEpochMilli() * MILLI;
    }

    private static Operation call(long id, Operation.Kind kind, String value, long atMillis) {
        @Nullable String argument = kind == Operation.Kind.WRITE ? value : null;
        long at = atMillis * MILLI;
        Outcome outcome = new Outcome.Acked(value, new LogPosition("m1", 4, id));
        return new Operation(id, 0, 0, kind, "k", argument, null, "m1", at, at, at + MILLI, outcome, null);
    }
}
