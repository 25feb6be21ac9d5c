package muster.catalog.shape;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.catalog.yaml.YamlNode;
import muster.catalog.yaml.YamlProblems;

/**
 * A list with at least one element.
 *
 * @param noun the name of an element: "step"
 * @param row the shape of an element
 */
public record ListShape<T>(String noun, ValueShape<T> row) implements ValueShape<List<LocatedValue<T>>> {

    @Override
    public String expected() {
        return "a list of at least one " + noun;
    }

    @Override
    public Optional<List<LocatedValue<T>>> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Rows found) || found.rows().isEmpty()) {
            return node instanceof YamlNode.Rows
                    ? ValueShape.mismatch(node, subject, expected() + ", each after a dash", problems)
                    : ValueShape.mismatch(node, subject, expected(), problems);
        }
        List<LocatedValue<T>> values = new ArrayList<>();
        for (YamlNode each : found.rows()) {
            row.read(each, "a " + noun, problems)
                    .ifPresent(value -> values.add(new LocatedValue<>(each.place(), value)));
        }
        return values.size() == found.rows().size() ? Optional.of(List.copyOf(values)) : Optional.empty();
    }
}
