package muster.catalog.shape;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import muster.catalog.yaml.QuotedText;
import muster.catalog.yaml.YamlNode;
import muster.catalog.yaml.YamlProblems;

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
    private List<String> describe() {
        return fields.stream().map(Field::word).toList();
    }

    @Override
    public String expected() {
        return describe().stream().map(word -> word + ": …").collect(Collectors.joining(", ", "{", "}"));
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        if (!(node instanceof YamlNode.Mapping mapping)) {
            return ValueShape.mismatch(node, subject, expected(), problems);
        }
        int before = problems.count();
        Set<String> meant = refuseUnknown(mapping, problems);
        Map<String, Object> values = new HashMap<>();
        for (Field<?> field : fields) {
            value(field, mapping, meant, problems).ifPresent(value -> values.put(field.word(), value));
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
        Set<String> meant = new HashSet<>();
        for (YamlNode.Entry entry : mapping.entries()) {
            if (describe().contains(entry.word())) {
                continue;
            }
            List<String> free = describe().stream()
                    .filter(word -> mapping.value(word).isEmpty())
                    .toList();
            Optional<String> near = SpellingSuggestion.to(entry.word(), free);
            near.ifPresent(meant::add);
            problems.add(
                    entry.place(),
                    "unknown word %s; %s"
                            .formatted(QuotedText.of(entry.word()), SpellingSuggestion.hint(near, describe())));
        }
        return meant;
    }

    private static <F> Optional<F> value(
            Field<F> field, YamlNode.Mapping mapping, Set<String> meant, YamlProblems problems) {
        Optional<YamlNode> node = mapping.value(field.word());
        if (node.isPresent()) {
            return field.shape().read(node.get(), field.word(), problems);
        }
        if (field.required() && !meant.contains(field.word())) {
            problems.add(
                    mapping.place(),
                    "the word %s is missing; it takes %s"
                            .formatted(
                                    QuotedText.of(field.word()), field.shape().expected()));
        }
        return field.ifAbsent();
    }
}
