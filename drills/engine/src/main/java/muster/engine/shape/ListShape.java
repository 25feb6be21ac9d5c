package muster.engine.shape;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A list with at least one element.
 *
 * @param noun the name of an element: "step"
 * @param item the shape of an element
 */
public record ListShape<T>(String noun, ValueShape<T> item) implements ValueShape<List<LocatedValue<T>>> {

    @Override
    public String expected() {
        return "a list of at least one " + noun;
    }

    @Override
    public Optional<List<LocatedValue<T>>> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Sequence found) || found.items().isEmpty()) {
            return node instanceof YamlNode.Sequence
                    ? ValueShape.mismatch(node, subject, expected() + ", each after a dash", problems)
                    : ValueShape.mismatch(node, subject, expected(), problems);
        }
        List<LocatedValue<T>> values = new ArrayList<>();
        for (YamlNode each : found.items()) {
            item.read(each, "a " + noun, problems)
                    .ifPresent(value -> values.add(new LocatedValue<>(each.position(), value)));
        }
        return values.size() == found.items().size() ? Optional.of(List.copyOf(values)) : Optional.empty();
    }
}
