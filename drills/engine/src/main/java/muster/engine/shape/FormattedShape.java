package muster.engine.shape;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A short text with a fixed format, such as {@code 250ms}.
 *
 * @param expected a description of the format, with an example
 * @param pattern the format, from {@code ^} to {@code $}, in the syntax that Java and ECMA 262 have in common
 * @param meaning converts a text with that format to the value; empty if the value is out of bounds
 */
public record FormattedShape<T>(String expected, Pattern pattern, Function<String, Optional<T>> meaning)
        implements ValueShape<T> {

    /** Returns a shape with the same format and another type of value. */
    public <S> FormattedShape<S> as(Function<T, S> other) {
        return new FormattedShape<>(
                expected, pattern, text -> meaning.apply(text).map(other));
    }

    /** Returns the value of a text; empty if the format is invalid or the value is out of bounds. */
    public Optional<T> value(String text) {
        return pattern.matcher(text).matches() ? meaning.apply(text) : Optional.empty();
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Scalar scalar) || scalar.kind() != YamlNode.Kind.TEXT) {
            return ValueShape.mismatch(node, subject, expected, problems);
        }
        Optional<T> value = value(scalar.text());
        return value.isPresent() ? value : ValueShape.mismatch(node, subject, expected, problems);
    }
}
