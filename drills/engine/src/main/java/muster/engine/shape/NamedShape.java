package muster.engine.shape;

import java.util.Optional;
import java.util.function.Supplier;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A shape with a name, so that a shape can contain itself.
 *
 * @param name the name in the schema
 * @param shape supplies the shape after all shapes have been created
 */
public record NamedShape<T>(String name, Supplier<ValueShape<T>> shape) implements ValueShape<T> {

    @Override
    public String expected() {
        return shape.get().expected();
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        return shape.get().read(node, subject, problems);
    }
}
