package muster.engine.shape;

import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A free text. Whitespace at both ends is removed from the value.
 *
 * @param most the maximum number of code points
 * @param oneLine true if line breaks are not permitted
 */
public record ProseShape(int most, boolean oneLine) implements ValueShape<String> {

    private static final Pattern FILLED = Pattern.compile("\\S");

    private static final Pattern ONE_LINE = Pattern.compile("^[^\\r\\n]*\\S[^\\r\\n]*\\s*$");

    /** Returns a regular expression that must match a part of the text. */
    public Pattern pattern() {
        return oneLine ? ONE_LINE : FILLED;
    }

    @Override
    public String expected() {
        return (oneLine ? "one line of text" : "text") + " of at most %d characters".formatted(most);
    }

    @Override
    public Optional<String> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Scalar scalar)) {
            return ValueShape.mismatch(node, subject, expected(), problems);
        }
        if (scalar.kind() != YamlNode.Kind.TEXT && scalar.kind() != YamlNode.Kind.NULL) {
            return ValueShape.mismatch(node, subject, expected() + " (put it in quotes)", problems);
        }
        int length = scalar.text().codePointCount(0, scalar.text().length());
        if (scalar.kind() == YamlNode.Kind.NULL
                || length > most
                || !pattern().matcher(scalar.text()).find()) {
            return ValueShape.mismatch(node, subject, expected(), problems);
        }
        return Optional.of(scalar.text().strip());
    }
}
