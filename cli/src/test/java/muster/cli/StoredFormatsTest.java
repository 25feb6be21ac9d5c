package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.json.FormatVersion;
import muster.engine.json.StoredNames;
import muster.engine.report.RecordSchema;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Pins every name and type in the files that Muster reads again, so that a rename in Java cannot make an open ledger or an unfinished
 * recovery unreadable. {@code -Dmuster.formats=write} writes the list.
 */
class StoredFormatsTest {

    private static final Path PINNED = Path.of("src/test/resources/muster/cli/stored-formats.txt");

    /** The type of each file, or of its lines. By name, because some of these types are private. */
    private static final Map<String, String> FILES = new TreeMap<>(Map.ofEntries(
            Map.entry("backup-report", "muster.engine.backup.BackupReport"),
            Map.entry("barman-catalog", "muster.backups.BarmanCatalog"),
            Map.entry("commands", "muster.engine.evidence.TypedCommand"),
            Map.entry("exam", "muster.study.exam.ExamRecord"),
            Map.entry("exercise", "muster.study.exam.ExerciseResult"),
            Map.entry("journal", "muster.engine.evidence.JournalEntry"),
            Map.entry("k3s-lab", "muster.lab.k3s.K3sFacts"),
            Map.entry("lab", "muster.lab.LabFacts"),
            Map.entry("ledger", "muster.engine.fault.Ledger$Line"),
            Map.entry("messages", "muster.engine.evidence.NodeEvent"),
            Map.entry("ring", "muster.engine.report.RingResult"),
            Map.entry("metric-receivers", "muster.telemetry.metrics.LastingReceivers"),
            Map.entry("progress", "muster.study.progress.ManualTicks"),
            Map.entry("reconciliation", "muster.postgres.reconcile.ReconcileEntry"),
            Map.entry("recovery", "muster.kubernetes.recover.RecoveryEntry"),
            Map.entry("report", "muster.engine.report.Findings"),
            Map.entry("runbook-recording", "muster.pages.runbook.RunbookRecording"),
            Map.entry("schedule", "muster.cli.schedule.ScheduledJob"),
            Map.entry("schedule-result", "muster.cli.schedule.JobResult"),
            Map.entry("server-logs", "muster.engine.evidence.ServerLog"),
            Map.entry("server-metrics", "muster.engine.member.MetricScrape"),
            Map.entry("site", "muster.sites.registry.SiteEntry"),
            Map.entry("site-lock", "muster.engine.fault.LockRecord$Holder"),
            Map.entry("site-nodes", "muster.sites.registry.SiteRegistry$KnownNodes"),
            Map.entry("views", "muster.engine.member.StatusSample"),
            Map.entry("workload", "muster.engine.run.load.WorkloadRecord$KeyLocation")));

    @Test
    void storedNames_arePinned() throws IOException, ClassNotFoundException {
        StringBuilder formats = new StringBuilder();
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            lines(file.getKey(), Class.forName(file.getValue()))
                    .sorted()
                    .forEach(line -> formats.append(line).append('\n'));
        }
        if ("write".equals(System.getProperty("muster.formats"))) {
            Files.writeString(PINNED, formats);
        }
        assertThat(formats.toString().lines().toList())
                .as("keep a former name with @JsonProperty; after adding an optional field: -Dmuster.formats=write")
                .containsExactlyElementsOf(Files.readAllLines(PINNED));
    }

    @Test
    void everyTypeThatIsRead_isListed() throws IOException {
        Pattern reading = Pattern.compile("\\b(?:read|lines|StepLog\\.\\w+)\\(\\s*(?:[\\w()]+,\\s*)?(\\w+)\\.class");
        List<String> listed = FILES.values().stream()
                .map(name -> name.replaceAll(".*[.$]", ""))
                // It has a parser of its own.
                .filter(name -> !name.equals("LabFacts"))
                .toList();
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            for (Path file : files.filter(each -> each.toString().matches(".*/src/main/java/.*\\.java"))
                    .toList()) {
                sources.append(Files.readString(file));
            }
        }

        assertThat(reading.matcher(sources).results().map(found -> found.group(1)))
                .filteredOn(type -> !List.of("String", "Object").contains(type))
                .hasSameElementsAs(listed);
    }

    /** Returns one line for each object within a value: its path, and its fields with their types. */
    private static Stream<String> lines(String path, Type type) {
        if (type instanceof ParameterizedType generic) {
            return lines(path, element(generic));
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isRecord()) {
            return objectLines(path, raw);
        }
        return raw.isSealed() && raw.isInterface()
                ? Arrays.stream(Objects.requireNonNull(raw.getPermittedSubclasses()))
                        .flatMap(variant ->
                                lines(variant.isSealed() ? path : path + "/" + StoredNames.of(variant), variant))
                : Stream.empty();
    }

    private static Stream<String> objectLines(String path, Class<?> record) {
        List<RecordComponent> components = List.of(Objects.requireNonNull(record.getRecordComponents()));
        FormatVersion format = record.getAnnotation(FormatVersion.class);
        String line = "%s%s {%s}"
                .formatted(
                        path,
                        format == null ? "" : " format " + format.value(),
                        components.stream()
                                .map(StoredFormatsTest::field)
                                .sorted()
                                .collect(Collectors.joining(", ")));
        return Stream.concat(
                Stream.of(line),
                components.stream()
                        .flatMap(component ->
                                lines(path + "." + RecordSchema.name(component), component.getGenericType())));
    }

    private static String field(RecordComponent component) {
        boolean optional = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        return RecordSchema.name(component) + (optional ? "?: " : ": ") + typeName(component.getGenericType());
    }

    private static String typeName(Type type) {
        if (type instanceof ParameterizedType generic) {
            return (generic.getRawType() == List.class ? "list of " : "map of ") + typeName(element(generic));
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isEnum()) {
            return Arrays.stream(Objects.requireNonNull(raw.getEnumConstants()))
                    .map(constant -> StoredNames.of((Enum<?>) constant))
                    .sorted()
                    .collect(Collectors.joining("|"));
        }
        return raw.isRecord() || raw.isSealed() ? "object" : raw.getSimpleName();
    }

    private static Type element(ParameterizedType collection) {
        return List.of(collection.getActualTypeArguments()).getLast();
    }
}
