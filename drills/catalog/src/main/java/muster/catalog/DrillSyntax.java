package muster.catalog;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.check.Check;
import muster.engine.check.ProbeGap;
import muster.engine.drill.Drill;
import muster.engine.drill.DrillDecision;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.member.StoreKind;
import muster.engine.shape.Choice;
import muster.engine.shape.ConvertedShape;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.FormattedShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.ProseShape;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.CallCapability;
import muster.engine.workload.Workload;
import muster.engine.yaml.YamlPosition;

/**
 * Defines the fields of a drill, and the constraints between their values. Both the reader and the schema use these
 * definitions.
 */
final class DrillSyntax {

    private static final Field<String> TITLE =
            new Field<>("title", "Short title of the drill.", new ProseShape(72, true));

    private static final Field<String> BELIEVES =
            new Field<>("believes", "The claim that the drill tests, in one sentence.", new ProseShape(240, true));

    private static final Field<List<LocatedValue<String>>> TEACHES = new Field<>(
            "teaches",
            "Search keywords.",
            new ListShape<>(
                    "tag",
                    new FormattedShape<>(
                            "lowercase letters, digits and hyphens such as leader-election",
                            Pattern.compile("^[a-z0-9]+(-[a-z0-9]+)*$"),
                            Optional::of)));

    private static final Field<String> STORE = new Field<>(
            "store",
            "Store under test.",
            new Choice<>(
                    "store",
                    Stream.of(StoreKind.values())
                            .filter(kind -> kind != StoreKind.UNKNOWN)
                            .<Keyword<String>>map(
                                    kind -> new Keyword.WithoutValue<>(kind.id(), kind.summary(), kind.id()))
                            .toList()));

    private static final Field<Optional<StoreKind.Needs>> NEEDS = new Field<>(
            "needs",
            "Site that the drill needs beyond its store.",
            new Choice<>(
                    "site",
                    List.of(
                            new Keyword.WithoutValue<>("k3s", "A K3s cluster.", Optional.of(StoreKind.Needs.K3S)),
                            new Keyword.WithoutValue<>(
                                    "any",
                                    "Any site that has the store and supports the faults.",
                                    Optional.of(StoreKind.Needs.ANY)))),
            Optional.of(Optional.empty()));

    private static final Field<List<LocatedValue<String>>> ALSO_OBSERVE = new Field<>(
            "also-observe",
            "Other stores on the same nodes to measure too, each under a small load.",
            new ListShape<>(
                    "store",
                    new Choice<>(
                            "store",
                            List.of(
                                    new Keyword.WithoutValue<>("etcd", "The etcd of the K3s servers.", "etcd"),
                                    new Keyword.WithoutValue<>(
                                            "kubernetes", "The API of each K3s server.", "kubernetes"),
                                    new Keyword.WithoutValue<>(
                                            "k3s-pods",
                                            "The API of each K3s server, and a web server in a pod on its node.",
                                            "k3s-pods")))),
            Optional.of(List.of()));

    private static final Field<LoadSettings> WORKLOAD =
            new Field<>("workload", "Open-loop load during the drill, or a client program.", WorkloadSyntax.SHAPE);

    private static final Field<List<LocatedValue<Step>>> TIMELINE =
            new Field<>("timeline", "The steps, in order.", new ListShape<>("step", StepSyntax.STEP));

    private static final Field<List<LocatedValue<Check>>> EXPECT = new Field<>(
            "expect",
            "Checks that the run must pass. Required unless the workload has a client program with checks of its own.",
            new ListShape<>("check", ExpectSyntax.SHAPE),
            Optional.of(List.of()));

    private static final Field<Runbook> RUNBOOK = new Field<>(
            "runbook",
            "What an operator does in a real incident. Required unless the store is a program.",
            RunbookSyntax.SHAPE,
            Optional.of(Runbook.NONE));

    /** Without a decision, the record of a run only asks whether the cost is acceptable. */
    private static final Field<Optional<DrillDecision>> DECISION = new Field<>(
            "decision",
            "The decision of an operator that a run supports with figures.",
            new ConvertedShape<>(DecisionSyntax.SHAPE, Optional::of),
            Optional.of(Optional.empty()));

    /** The fields of a drill. The result is a function of the drill's name, which comes from the file's name. */
    static final Fields<Function<String, Drill>> SHAPE = new Fields<>(
            List.of(
                    TITLE,
                    BELIEVES,
                    TEACHES,
                    STORE,
                    NEEDS,
                    ALSO_OBSERVE,
                    WORKLOAD,
                    ProbeSyntax.PROBES,
                    TIMELINE,
                    EXPECT,
                    DECISION,
                    RUNBOOK),
            DrillSyntax::make);

    private DrillSyntax() {}

    private static Optional<Function<String, Drill>> make(FieldValues values) {
        boolean timelineFits = timelineFits(values);
        boolean expectFits = expectFits(values);
        boolean workloadFits = workloadFits(values);
        boolean decisionFits = values.get(DECISION)
                .map(decision -> ProgramRules.decisionFits(
                        values.get(WORKLOAD), decision, problem -> values.refuse(values.position(DECISION), problem)))
                .orElse(true);
        if (!timelineFits
                || !decisionFits
                || !expectFits
                || !workloadFits
                || !alsoObserveFits(values)
                || !needsFits(values)
                || !ProbeSyntax.namesFit(values)
                || !runbookFits(values)) {
            return Optional.empty();
        }
        return Optional.of(name -> new Drill(
                name,
                values.get(TITLE),
                values.get(BELIEVES),
                plain(values.get(TEACHES)),
                values.get(STORE),
                values.get(WORKLOAD),
                plain(values.get(TIMELINE)),
                plain(values.get(EXPECT)),
                values.get(RUNBOOK),
                plain(values.get(ALSO_OBSERVE)),
                values.get(DECISION)
                        .orElseGet(() -> DrillDecision.acceptance(values.get(TITLE)))
                        .measuredBy(name),
                values.get(NEEDS)
                        .orElse(
                                name.startsWith("k3s-") && !kind(values).labOnly()
                                        ? StoreKind.Needs.K3S_BY_NAME
                                        : StoreKind.Needs.ANY),
                plain(values.get(ProbeSyntax.PROBES))));
    }

    private static boolean needsFits(FieldValues values) {
        if (kind(values).labOnly() && values.get(NEEDS).equals(Optional.of(StoreKind.Needs.K3S))) {
            values.refuse(values.position(NEEDS), "%s run only in the lab: remove needs".formatted(values.get(STORE)));
            return false;
        }
        return true;
    }

    private static boolean runbookFits(FieldValues values) {
        Runbook runbook = values.get(RUNBOOK);
        boolean program = kind(values).program();
        if (!program && runbook.equals(Runbook.NONE)) {
            values.refuse(
                    values.position(RUNBOOK),
                    "the key \"runbook\" is missing; expected "
                            + RUNBOOK.shape().expected());
            return false;
        }
        if (program && runbook.hasCommands()) {
            values.refuse(
                    values.position(RUNBOOK),
                    "a program has no server on which a command could run: write steps without run and change");
            return false;
        }
        return true;
    }

    private static StoreKind kind(FieldValues values) {
        return StoreKind.of(values.get(STORE));
    }

    private static boolean alsoObserveFits(FieldValues values) {
        List<LocatedValue<String>> secondary = values.get(ALSO_OBSERVE);
        if (!secondary.isEmpty() && kind(values) != StoreKind.POSTGRES) {
            values.refuse(
                    values.position(ALSO_OBSERVE),
                    "other stores can be observed only beside PostgreSQL in pods: use store postgres");
            return false;
        }
        Set<String> seen = new HashSet<>();
        boolean fits = true;
        for (LocatedValue<String> each : secondary) {
            if (!seen.add(each.value())) {
                values.refuse(each.position(), "%s is watched already".formatted(each.value()));
                fits = false;
            }
        }
        if (seen.contains("kubernetes") && seen.contains("k3s-pods")) {
            values.refuse(values.position(ALSO_OBSERVE), "k3s-pods asks the API too: remove kubernetes");
            return false;
        }
        return fits;
    }

    private static boolean timelineFits(FieldValues values) {
        List<Step> steps = plain(values.get(TIMELINE));
        if (!ProgramRules.timelineFits(
                values.get(WORKLOAD), steps, problem -> values.refuse(values.position(TIMELINE), problem))) {
            return false;
        }
        if (steps.stream().noneMatch(step -> step instanceof Step.Inject || step instanceof Step.Provoke)) {
            values.refuse(
                    values.position(TIMELINE),
                    "the timeline injects no fault: add a step such as "
                            + "\"- inject: {fault: kill, target: leader, for: 15s}\"");
            return false;
        }
        Duration longest = StepSyntax.longest(steps);
        if (longest.compareTo(QuantityFormat.DRILL_LIMIT) > 0) {
            values.refuse(
                    values.position(TIMELINE),
                    "the timeline takes up to %s, longer than the %s that a drill may take"
                            .formatted(
                                    QuantityFormat.describe(longest),
                                    QuantityFormat.describe(QuantityFormat.DRILL_LIMIT)));
            return false;
        }
        return true;
    }

    private static boolean workloadFits(FieldValues values) {
        Workload workload = values.get(WORKLOAD).workload();
        if (!workload.bindings().isEmpty()) {
            return ProgramRules.storeFits(
                    workload, values.get(STORE), problem -> values.refuse(values.position(WORKLOAD), problem));
        }
        if (kind(values).program()) {
            values.refuse(
                    values.position(WORKLOAD),
                    "a program needs a workload of its protocol: use a kind such as lin-kv or broadcast");
            return false;
        }
        if (kind(values) != StoreKind.POSTGRES && workload.capabilities().contains(CallCapability.ACCOUNTS)) {
            values.refuse(
                    values.position(WORKLOAD),
                    "%s does not support the bank workload: use kind register or insert, or store postgres"
                            .formatted(values.get(STORE)));
            return false;
        }
        boolean leased = kind(values).leader() == StoreKind.Leader.LEASED;
        if (leased && !workload.capabilities().contains(CallCapability.ELEMENTS)) {
            values.refuse(
                    values.position(WORKLOAD), "the lease holder processes each object only once: use kind insert");
            return false;
        }
        return true;
    }

    private static boolean expectFits(FieldValues values) {
        if (values.get(EXPECT).isEmpty()
                && values.get(WORKLOAD).workload().checks().isEmpty()) {
            values.refuse(
                    values.position(EXPECT),
                    "the key \"expect\" is missing; expected " + EXPECT.shape().expected());
            return false;
        }
        Map<String, YamlPosition> seen = new HashMap<>();
        boolean fits = true;
        for (LocatedValue<Check> expected : values.get(EXPECT)) {
            Check check = expected.value();
            YamlPosition first = seen.putIfAbsent(
                    check.id() + (check instanceof ProbeGap gap ? gap.probe() : ""), expected.position());
            if (first != null) {
                values.refuse(
                        expected.position(), "%s is expected twice; the first is at %s".formatted(check.id(), first));
                fits = false;
            }
            if (kind(values) == StoreKind.K3S_PODS && ExpectSyntax.readsValuesLocally(check)) {
                values.refuse(
                        expected.position(),
                        "%s checks the values of local reads, but pods store no registers: use store kubernetes"
                                .formatted(check.id()));
                fits = false;
            }
            Optional<String> reason =
                    ExpectSyntax.undecidable(check, values.get(WORKLOAD).workload());
            if (reason.isPresent()) {
                values.refuse(expected.position(), reason.get());
                fits = false;
            }
        }
        return fits;
    }

    private static <T> List<T> plain(List<LocatedValue<T>> placed) {
        return placed.stream().map(LocatedValue::value).toList();
    }
}
