package muster.engine.shape;

import java.util.Optional;
import java.util.function.Function;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A shape with another type of value.
 *
 * @param shape the shape of the content
 * @param meaning converts its value
 */
public record ConvertedShape<S, T>(ValueShape<S> shape, Function<S, T> meaning) implements ValueShape<T> {

    @Override
    public String expected() {
        return shape.expected();
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        return shape.read(node, subject, problems).map(meaning);
    }
}
