package muster.engine.shape;

import java.util.Optional;
import java.util.SequencedMap;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * A mapping in which one field decides which other fields exist.
 *
 * @param tag the field that decides
 * @param cases the fields for each value of the tag, which include the tag
 * @param otherwise the fields for any other valid value, and for a mapping without the tag
 */
public record TaggedShape<T>(Field<String> tag, SequencedMap<String, Fields<T>> cases, Fields<T> otherwise)
        implements ValueShape<T> {

    @Override
    public String expected() {
        return otherwise.expected();
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        Optional<YamlNode> value = node.value(tag.name());
        return value.isEmpty()
                ? otherwise.read(node, subject, problems)
                : tag.shape()
                        .read(value.get(), tag.name(), problems)
                        .flatMap(name -> cases.getOrDefault(name, otherwise).read(node, subject, problems));
    }
}
