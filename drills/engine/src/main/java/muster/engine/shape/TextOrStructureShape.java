package muster.engine.shape;

import java.util.Optional;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A value that is either a single text or has a structure.
 *
 * @param text the shape of the text
 * @param structure the shape of a list or a mapping
 */
public record TextOrStructureShape<T>(ValueShape<T> text, ValueShape<T> structure) implements ValueShape<T> {

    @Override
    public String expected() {
        return "%s, or %s".formatted(structure.expected(), text.expected());
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        return node instanceof YamlNode.Scalar
                ? text.read(node, subject, problems)
                : structure.read(node, subject, problems);
    }
}
