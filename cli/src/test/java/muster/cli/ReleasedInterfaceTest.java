package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.error.Exit;
import muster.engine.json.StoredNames;
import muster.engine.report.RecordSchema;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Pins every command, option, exit code and JSON path that was released. {@code -Dmuster.interface=write} adds new ones to the list, and never
 * removes one.
 */
class ReleasedInterfaceTest {

    private static final Path PINNED = Path.of("src/test/resources/muster/cli/released-interface.txt");

    /** The types that {@code -o json} prints, alone or in a list, with their commands. By name, because some are private. */
    private static final Map<String, List<String>> OUTPUTS = Map.ofEntries(
            Map.entry("pages.decision.AdrCheck$Problem", List.of("adr check")),
            Map.entry("telemetry.alerts.AlertFinding", List.of("alerts")),
            Map.entry("cli.check.CheckReport", List.of("check")),
            Map.entry("study.comparison.StoreComparison", List.of("compare")),
            Map.entry("kubernetes.doctor.SiteFinding", List.of("doctor")),
            Map.entry("cli.screen.DrillScreen$Summary", List.of("drills")),
            Map.entry("cli.command.DrillsCommand$New$NewDrill", List.of("drills new")),
            Map.entry("engine.drill.Drill", List.of("drills show")),
            Map.entry("study.exam.ExamRecord", List.of("exam")),
            Map.entry("cli.command.ExportCommand$Export", List.of("export")),
            Map.entry("engine.application.ImpactReport", List.of("impact")),
            Map.entry("study.history.RunHistory", List.of("history")),
            Map.entry("cli.command.InstallCommand$Installation", List.of("install")),
            Map.entry("lab.LabStatus", List.of("lab status", "lab", "lab up")),
            Map.entry("lab.k3s.K3sStatus", List.of("lab status (K3s)")),
            Map.entry("cli.command.MetricsCommand$Serve$Served", List.of("metrics serve")),
            Map.entry("engine.report.ElectionTimes", List.of("elections")),
            Map.entry("engine.report.RingResult", List.of("node ring")),
            Map.entry("cli.command.NodeCommand$New$NewStarter", List.of("node new")),
            Map.entry("engine.plan.Plan", List.of("plan")),
            Map.entry("study.progress.StudyProgress", List.of("progress")),
            Map.entry("cli.command.ReconcileCommand$JsonOutput", List.of("reconcile")),
            Map.entry("sites.recovery.KeptCopies$Listing", List.of("reconcile list")),
            Map.entry("engine.report.Findings", List.of("report", "run", "observe", "runs show")),
            Map.entry("cli.command.RunbookCheckCommand$FileProblem", List.of("runbook check")),
            Map.entry("engine.backup.BackupReport", List.of("backup verify")),
            Map.entry("cli.command.ScheduleCommand$JobSummary", List.of("schedule list", "schedule add")),
            Map.entry("cli.schedule.JobResult", List.of("schedule run")),
            Map.entry("cli.command.RunsCommand$Summary", List.of("runs list", "runs")),
            Map.entry("sites.registry.SiteEntry", List.of("site list", "site")),
            Map.entry(
                    "cli.command.SiteCommand$SiteDetails",
                    List.of("site show", "site add", "site allow", "site deny", "site probe")),
            Map.entry("sites.status.StatusDocument", List.of("status")),
            Map.entry("telemetry.timeline.EventTimeline", List.of("timeline")));

    /** These print a map of variables, and a list of paths. */
    private static final List<String> WITHOUT_FIELDS = List.of("lab env", "package");

    private static final CommandSpec ROOT =
            Commands.of(CommandsTest.context("completion")).getCommandSpec();

    @Test
    void nothingReleased_isRemoved() throws IOException, ReflectiveOperationException {
        Set<String> offered = offered();
        Set<String> pinned = new TreeSet<>(Files.readAllLines(PINNED));
        if ("write".equals(System.getProperty("muster.interface"))) {
            pinned.addAll(offered);
            Files.write(PINNED, pinned);
        }

        // A string that has become an enum is still a string.
        Set<String> strings = offered.stream()
                .map(line -> line.replaceFirst("=[^=]*$", " string"))
                .collect(Collectors.toSet());
        assertThat(pinned.stream().filter(line -> !offered.contains(line) && !strings.contains(line)))
                .as("released, and gone; keep a field with @JsonProperty or @DeprecatedField")
                .isEmpty();
        assertThat(offered.stream().filter(line -> !pinned.contains(line)))
                .as("new; pin it with -Dmuster.interface=write")
                .isEmpty();
    }

    @Test
    void everyCommandWithJson_hasItsType() {
        assertThat(commands(ROOT)
                        .filter(command -> command.findOption("--output") != null)
                        .map(command -> command.qualifiedName().replaceFirst("^muster ", "")))
                .isSubsetOf(Stream.concat(OUTPUTS.values().stream().flatMap(List::stream), WITHOUT_FIELDS.stream())
                        .toList());
    }

    private static Set<String> offered() throws ReflectiveOperationException {
        Set<String> lines = new TreeSet<>();
        commands(ROOT).forEach(command -> addCommand(command, lines));
        for (Field code : Exit.class.getFields()) {
            lines.add("exit %s %s".formatted(code.getName(), code.get(null)));
        }
        for (Map.Entry<String, List<String>> output : OUTPUTS.entrySet()) {
            addPaths(
                    "json %s: ".formatted(output.getValue().getFirst()),
                    Class.forName("muster." + output.getKey()),
                    Set.of(),
                    lines);
        }
        return lines;
    }

    private static Stream<CommandSpec> commands(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().distinct().flatMap(each -> commands(each.getCommandSpec())));
    }

    private static void addCommand(CommandSpec command, Set<String> lines) {
        String name = command.qualifiedName();
        lines.add(name);
        Stream.of(command.aliases()).forEach(alias -> lines.add("%s, as %s".formatted(name, alias)));
        for (OptionSpec option : command.options()) {
            if (!option.inherited()) {
                Stream.of(option.names()).forEach(each -> lines.add(name + " " + each));
                constants(option.type())
                        .forEach(value -> lines.add("%s %s=%s".formatted(name, option.longestName(), value)));
            }
        }
        command.positionalParameters()
                .forEach(each ->
                        lines.add("%s, argument %d".formatted(name, each.index().min() + 1)));
        Matcher codes = Pattern.compile("(?s)Exit:(.*?)(\n\n|$)")
                .matcher(String.join("\n", command.usageMessage().footer()));
        if (codes.find()) {
            Pattern.compile("(?:^|[,;])\\s*(\\d+) ")
                    .matcher(codes.group(1))
                    .results()
                    .forEach(code -> lines.add("%s, exit %s".formatted(name, code.group(1))));
        }
    }

    /** Adds each field below a path with its JSON type, and each value of an enum. */
    private static void addPaths(String path, Type type, Set<Class<?>> within, Set<String> lines) {
        if (type instanceof ParameterizedType generic) {
            String step = generic.getRawType() == Map.class ? ".*" : generic.getRawType() == Optional.class ? "" : "[]";
            addPaths(path + step, List.of(generic.getActualTypeArguments()).getLast(), within, lines);
            return;
        }
        Class<?> raw = (Class<?>) type;
        Set<Class<?>> deeper = new HashSet<>(within);
        if (!deeper.add(raw)) {
            lines.add(path + " object");
        } else if (raw.isRecord()) {
            for (RecordComponent component : Objects.requireNonNull(raw.getRecordComponents())) {
                boolean unwrapped = component.getAccessor().isAnnotationPresent(JsonUnwrapped.class);
                addPaths(
                        unwrapped ? path : path + "." + RecordSchema.name(component),
                        component.getGenericType(),
                        deeper,
                        lines);
            }
            RecordSchema.deprecatedFields(raw)
                    .forEach(former ->
                            addPaths(path + "." + former.getName(), former.getGenericReturnType(), deeper, lines));
        } else if (raw.isInterface() && raw.isSealed()) {
            for (Class<?> variant : Objects.requireNonNull(raw.getPermittedSubclasses())) {
                String named = variant.isRecord() ? "%s(%s)".formatted(path, StoredNames.of(variant)) : path;
                lines.add(named + " object");
                addPaths(named, variant, deeper, lines);
            }
        } else if (raw.isEnum()) {
            Stream.of(Objects.requireNonNull(raw.getEnumConstants()))
                    .forEach(constant -> lines.add(path + "=" + StoredNames.of((Enum<?>) constant)));
        } else {
            lines.add(path + " " + scalar(raw));
        }
    }

    private static String scalar(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return "boolean";
        }
        return type.isPrimitive() || Number.class.isAssignableFrom(type) ? "number" : "string";
    }

    private static Stream<String> constants(Class<?> type) {
        return type.isEnum()
                ? Stream.of(Objects.requireNonNull(type.getEnumConstants())).map(String::valueOf)
                : Stream.empty();
    }
}
