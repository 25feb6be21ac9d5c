package muster.engine.shape;

import java.util.Map;
import java.util.Objects;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlPosition;
import muster.engine.yaml.YamlProblems;

/**
 * The values of all fields in a mapping. Each of them is valid on its own. Constraints between several values can
 * be reported with {@link #refuse}.
 */
public final class FieldValues {

    private final YamlNode.Mapping mapping;

    private final Map<String, Object> values;

    private final YamlProblems problems;

    FieldValues(YamlNode.Mapping mapping, Map<String, Object> values, YamlProblems problems) {
        this.mapping = mapping;
        this.values = values;
        this.problems = problems;
    }

    /** Returns the value of a field. */
    @SuppressWarnings("unchecked") // Fields stores only values that the field's own shape has read.
    public <T> T get(Field<T> field) {
        return (T) Objects.requireNonNull(values.get(field.name()), field.name());
    }

    /** Returns the position of a field's value, or that of the mapping if the field is missing. */
    public YamlPosition position(Field<?> field) {
        return mapping.value(field.name()).map(YamlNode::position).orElse(mapping.position());
    }

    /** Reports a value that conflicts with the others. */
    public void refuse(YamlPosition position, String text) {
        problems.add(position, text);
    }
}
