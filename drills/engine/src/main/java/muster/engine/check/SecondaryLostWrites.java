package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.List;
import muster.engine.evidence.Evidence;

/** No secondary store lost an acknowledged write. This check applies to every run with a secondary store. */
@JsonTypeName("secondary-lost-writes")
public record SecondaryLostWrites() implements Check {

    @Override
    public String id() {
        return "secondary-lost-writes";
    }

    @Override
    public String allows() {
        return "0 in each store";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        if (evidence.secondary().isEmpty()) {
            return new Verdict.Undecided("not measured", "No other store was observed.");
        }
        List<String> measured = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        List<String> witness = new ArrayList<>();
        for (Evidence secondary : evidence.secondary()) {
            String store = secondary.facts().store();
            Verdict verdict = new LostWrites(0).evaluate(secondary);
            measured.add("%s %s".formatted(store, verdict.measured()));
            switch (verdict) {
                case Verdict.Holds _ -> {}
                case Verdict.Undecided(String _, String why, boolean _) ->
                    undecided.add("%s: %s".formatted(store, why));
                case Verdict.Broken(String _, String why, List<String> lines, List<Long> _) -> {
                    broken.add("%s: %s".formatted(store, why));
                    lines.forEach(line -> witness.add("%s: %s".formatted(store, line)));
                }
            }
        }
        String all = String.join(", ", measured);
        if (!broken.isEmpty()) {
            return new Verdict.Broken(all, String.join(" ", broken), witness);
        }
        return undecided.isEmpty()
                ? new Verdict.Holds(all, "Each write that another store acknowledged is in it.")
                : new Verdict.Undecided(all, String.join(" ", undecided));
    }
}
