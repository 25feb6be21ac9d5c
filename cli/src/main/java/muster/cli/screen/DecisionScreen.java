package muster.cli.screen;

import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.drill.DrillDecision;

/** Shows what is left to decide in a decision record. */
public final class DecisionScreen {

    private final Style style;

    /** @param style the style of the text */
    public DecisionScreen(Style style) {
        this.style = style;
    }

    /** Returns the trade-off of a record without a choice, and the flag that chooses each option. */
    public String open(DrillDecision decision) {
        StringBuilder screen = new StringBuilder(style.strong("Not decided: the choice is yours.")).append('\n');
        if (!decision.tradeOff().isEmpty()) {
            screen.append(Paragraph.labelled("  trade-off", 13, decision.tradeOff()))
                    .append('\n');
        }
        screen.append("Read the record, then repeat the command with one of:\n");
        Stream.concat(decision.options().stream(), decision.alternatives().stream())
                .forEach(option -> screen.append(Paragraph.command(Suggestion.of("--use %s", option.name()))));
        return screen.toString();
    }
}
