package muster.engine.shape;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import muster.engine.yaml.QuotedText;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A mapping with known fields.
 *
 * @param fields the fields, in the order in which messages and the schema list them
 * @param make converts the values to the result; returns an empty result if, and only if, it has reported a problem
 */
public record Fields<T>(List<Field<?>> fields, Function<FieldValues, Optional<T>> make) implements ValueShape<T> {

    public Fields {
        fields = List.copyOf(fields);
    }

    /** Returns the names of the fields. */
    private List<String> names() {
        return fields.stream().map(Field::name).toList();
    }

    @Override
    public String expected() {
        return names().stream().map(name -> name + ": …").collect(Collectors.joining(", ", "{", "}"));
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            return ValueShape.mismatch(node, subject, expected(), problems);
        }
        int before = problems.count();
        Set<String> misspelt = refuseUnknown(mapping, problems);
        Map<String, Object> values = new HashMap<>();
        for (Field<?> field : fields) {
            value(field, mapping, misspelt, problems).ifPresent(value -> values.put(field.name(), value));
        }
        if (problems.count() > before || values.size() < fields.size()) {
            return Optional.empty();
        }
        return make.apply(new FieldValues(mapping, values, problems));
    }

    /**
     * Reports unknown fields. Returns the known fields that were probably meant, so that these are not reported as
     * missing too.
     */
    private Set<String> refuseUnknown(YamlNode.Mapping mapping, YamlProblems problems) {
        Set<String> misspelt = new HashSet<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            if (names().contains(entry.key())) {
                continue;
            }
            List<String> free = names().stream()
                    .filter(name -> mapping.value(name).isEmpty())
                    .toList();
            Optional<String> near = SpellingSuggestion.to(entry.key(), free);
            near.ifPresent(misspelt::add);
            problems.add(
                    entry.position(),
                    "unknown key %s; %s".formatted(QuotedText.of(entry.key()), SpellingSuggestion.hint(near, names())));
        }
        return misspelt;
    }

    private static <F> Optional<F> value(
            Field<F> field, YamlNode.Mapping mapping, Set<String> misspelt, YamlProblems problems) {
        Optional<YamlNode> node = mapping.value(field.name());
        if (node.isPresent()) {
            return field.shape().read(node.get(), field.name(), problems);
        }
        if (field.required() && !misspelt.contains(field.name())) {
            problems.add(
                    mapping.position(),
                    "the key %s is missing; expected %s"
                            .formatted(
                                    QuotedText.of(field.name()), field.shape().expected()));
        }
        return field.ifAbsent();
    }
}
