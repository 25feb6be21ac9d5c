package muster.catalog;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.catalog.shape.Choice;
import muster.catalog.shape.Field;
import muster.catalog.shape.Fields;
import muster.catalog.shape.FormattedShape;
import muster.catalog.shape.IntegerShape;
import muster.catalog.shape.Keyword;
import muster.catalog.shape.ListShape;
import muster.catalog.shape.LocatedValue;
import muster.catalog.shape.ProseShape;
import muster.catalog.shape.TextOrStructureShape;
import muster.catalog.shape.ValueShape;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;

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

    private static final Fields<DecisionOption> OPTION = new Fields<>(
            List.of(USE, DRILLS, MEMBERS, TIMERS, FaultSyntax.COMMIT),
            values -> Optional.of(new DecisionOption(
                    values.get(USE),
                    values.get(DRILLS).stream().map(LocatedValue::value).toList(),
                    values.get(MEMBERS),
                    values.get(TIMERS),
                    values.get(FaultSyntax.COMMIT))));

    private static final Field<List<LocatedValue<DecisionOption>>> OPTIONS = new Field<>(
            "options",
            "The options. The first is chosen unless its figures are clearly worse.",
            new ListShape<>("option", OPTION));

    private static final Fields<DrillDecision> OWN = new Fields<>(
            List.of(ASK, OPTIONS),
            values -> Optional.of(new DrillDecision(
                    values.get(ASK),
                    values.get(OPTIONS).stream().map(LocatedValue::value).toList())));

    /** The name of a shared decision, or one of the drill's own. */
    static final ValueShape<DrillDecision> SHAPE = new TextOrStructureShape<>(
            new Choice<>(
                    "shared decision", new SharedParts("shared-decisions.yaml").keywords("decisions", "decision", OWN)),
            OWN);

    private DecisionSyntax() {}
}
