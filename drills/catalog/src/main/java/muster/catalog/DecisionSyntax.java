package muster.catalog;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.Fields;
import muster.engine.shape.FormattedShape;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.ProseShape;
import muster.engine.shape.TextOrStructureShape;
import muster.engine.shape.ValueShape;

/** Defines the fields of {@code decision}. */
final class DecisionSyntax {

    private static final Field<String> ASK = new Field<>(
            "ask", "The question that an operator decides. {site} is the site's name.", new ProseShape(120, true));

    private static final Field<String> USE =
            new Field<>("use", "What is chosen; the record's title says \"Use …\".", new ProseShape(80, true));

    private static final Field<List<LocatedValue<String>>> DRILLS = new Field<>(
            "drills",
            "The drills that measure this option, if it is not this one.",
            new ListShape<>(
                    "drill",
                    new FormattedShape<>(
                            "the name of a drill such as etcd-leader-kill",
                            Pattern.compile("^[a-z0-9]+(-[a-z0-9]+)*$"),
                            Optional::of)),
            Optional.of(List.of()));

    private static final Field<Integer> MEMBERS = new Field<>(
            "members",
            "The number of servers in a run that measures this option.",
            new IntegerShape(1, 9),
            Optional.of(0));

    private static final Field<String> TIMERS = new Field<>(
            "timers",
            "etcd's timers in a run that measures this option.",
            new Choice<>(
                    "profile",
                    List.of(
                            new Keyword.WithoutValue<>("stock", "Heartbeat 100 ms, election 1000 ms.", "stock"),
                            new Keyword.WithoutValue<>("k3s", "Heartbeat 500 ms, election 5000 ms.", "k3s"))),
            Optional.of(""));

    private static final Field<String> VARIANT = new Field<>(
            "variant",
            "The variant of the workload that measures this option.",
            new FormattedShape<>(
                    "the name of a variant such as fencing-token",
                    Pattern.compile("^[a-z0-9]+(-[a-z0-9]+)*$"),
                    Optional::of),
            Optional.of(""));
    private static final Field<String> GUARANTEE = new Field<>(
            "guarantee",
            "What the option promises, whatever a run measures.",
            new ProseShape(400, true),
            Optional.of(""));

    private static final Field<String> DRAWBACK =
            new Field<>("drawback", "What the option costs.", new ProseShape(400, true), Optional.of(""));

    private static final Field<Boolean> RPO = new Field<>(
            "rpo",
            "Whether the option can lose acknowledged writes by design.",
            new Choice<>(
                    "recovery point objective",
                    List.of(
                            new Keyword.WithoutValue<>("zero", "A lost write challenges the decision.", false),
                            new Keyword.WithoutValue<>("above-zero", "A failover without a loss was luck.", true))),
            Optional.of(false));

    private static final Field<Boolean> NEEDS = new Field<>(
            "needs",
            "Where the drills of this option run.",
            new Choice<>("site", List.of(new Keyword.WithoutValue<>("cluster", "The lab cannot run them.", true))),
            Optional.of(false));
    private static final Fields<DecisionOption> OPTION = new Fields<>(
            List.of(USE, DRILLS, NEEDS, MEMBERS, TIMERS, FaultSyntax.COMMIT, VARIANT, GUARANTEE, DRAWBACK, RPO),
            values -> Optional.of(new DecisionOption(
                    values.get(USE),
                    plain(values.get(DRILLS)),
                    values.get(MEMBERS),
                    values.get(TIMERS),
                    values.get(FaultSyntax.COMMIT),
                    values.get(GUARANTEE),
                    values.get(DRAWBACK),
                    values.get(RPO),
                    values.get(VARIANT),
                    values.get(NEEDS))));
    private static final Field<List<LocatedValue<DecisionOption>>> OPTIONS =
            new Field<>("options", "The options that drills measure.", new ListShape<>("option", OPTION));

    private static final Field<List<LocatedValue<DecisionOption>>> ALTERNATIVES = new Field<>(
            "alternatives",
            "The options that no drill measures.",
            new ListShape<>(
                    "alternative",
                    new Fields<>(
                            List.of(USE, GUARANTEE, DRAWBACK, RPO),
                            values -> Optional.of(new DecisionOption(
                                    values.get(USE),
                                    List.of(),
                                    0,
                                    "",
                                    "",
                                    values.get(GUARANTEE),
                                    values.get(DRAWBACK),
                                    values.get(RPO))))),
            Optional.of(List.of()));

    private static final Field<String> TRADE_OFF = new Field<>(
            "trade-off", "What the options trade against each other.", new ProseShape(600, true), Optional.of(""));

    private static final Field<String> FAILURE_NAME =
            new Field<>("name", "The heading of its column in a record.", new ProseShape(80, true));

    private static final Field<List<LocatedValue<String>>> FAILURE_DRILLS =
            new Field<>("drills", "The drills that inject it.", DRILLS.shape());

    private static final Field<List<LocatedValue<DrillDecision.Failure>>> FAILURES = new Field<>(
            "failures",
            "The drills that inject the same failure. Only their runs are compared; any other drill is a failure of its own.",
            new ListShape<>(
                    "failure",
                    new Fields<>(
                            List.of(FAILURE_NAME, FAILURE_DRILLS),
                            values -> Optional.of(new DrillDecision.Failure(
                                    values.get(FAILURE_NAME), plain(values.get(FAILURE_DRILLS)))))),
            Optional.of(List.of()));

    private static final Fields<DrillDecision> OWN = new Fields<>(
            List.of(ASK, OPTIONS, TRADE_OFF, FAILURES, ALTERNATIVES),
            values -> Optional.of(new DrillDecision(
                    values.get(ASK),
                    plain(values.get(OPTIONS)),
                    values.get(TRADE_OFF),
                    plain(values.get(FAILURES)),
                    plain(values.get(ALTERNATIVES)))));

    /** The shared decisions, each under its name. */
    static final List<Keyword<DrillDecision>> SHARED =
            new SharedParts("shared-decisions.yaml").keywords("decisions", "decision", OWN);

    /** The name of a shared decision, or one of the drill's own. */
    static final ValueShape<DrillDecision> SHAPE =
            new TextOrStructureShape<>(new Choice<>("shared decision", SHARED), OWN);

    private static <T> List<T> plain(List<LocatedValue<T>> values) {
        return values.stream().map(LocatedValue::value).toList();
    }

    private DecisionSyntax() {}
}
