package muster.engine.shape;

import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * An integer in decimal digits.
 *
 * @param least the minimum, inclusive
 * @param most the maximum, inclusive
 */
public record IntegerShape(int least, int most) implements ValueShape<Integer> {

    private static final Pattern DIGITS = Pattern.compile("0|[1-9][0-9]{0,8}");

    @Override
    public String expected() {
        return "a whole number from %d to %d".formatted(least, most);
    }

    @Override
    public Optional<Integer> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Scalar scalar)
                || scalar.kind() != YamlNode.Kind.INTEGER
                || !DIGITS.matcher(scalar.text()).matches()) {
            return ValueShape.mismatch(node, subject, expected(), problems);
        }
        int value = Integer.parseInt(scalar.text());
        return value < least || value > most
                ? ValueShape.mismatch(node, subject, expected(), problems)
                : Optional.of(value);
    }
}
