package muster.engine.shape;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.yaml.QuotedText;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/**
 * One of several keywords. Some of them have a value.
 *
 * @param noun what the choice is about: "fault"
 * @param keywords the permitted keywords
 * @param rejected keywords that a user may expect here but that are not permitted, each with the reason
 * @param otherwise an alternative format for the value; empty if only the keywords are permitted
 */
public record Choice<T>(
        String noun, List<Keyword<T>> keywords, Map<String, String> rejected, Optional<FormattedShape<T>> otherwise)
        implements ValueShape<T> {

    public Choice {
        keywords = List.copyOf(keywords);
        rejected = Map.copyOf(rejected);
    }

    /** Creates a choice that permits only the given keywords. */
    public Choice(String noun, List<Keyword<T>> keywords) {
        this(noun, keywords, Map.of(), Optional.empty());
    }

    private List<String> names() {
        return keywords.stream().map(Keyword::name).toList();
    }

    @Override
    public String expected() {
        String names = "one of " + String.join(", ", names());
        return otherwise.map(other -> names + ", or " + other.expected()).orElse(names);
    }

    @Override
    public Optional<T> read(YamlNode node, String subject, YamlProblems problems) {
        if (node instanceof YamlNode.Scalar scalar && scalar.kind() == YamlNode.Kind.TEXT) {
            return readScalar(scalar, subject, problems);
        }
        if (node instanceof YamlNode.Mapping mapping
                && mapping.entries().size() == 1
                && keywords.stream().anyMatch(keyword -> keyword instanceof Keyword.WithValue)) {
            return withValue(mapping.entries().getFirst(), problems);
        }
        return ValueShape.mismatch(node, subject, expected(), problems);
    }

    private Optional<T> readScalar(YamlNode.Scalar scalar, String subject, YamlProblems problems) {
        Optional<T> other = otherwise.flatMap(written -> written.value(scalar.text()));
        Optional<Keyword<T>> known = known(scalar.text());
        if (known.isEmpty() && other.isPresent()) {
            return other;
        }
        if (known.isEmpty()) {
            refuse(scalar.text(), scalar, subject, problems);
            return Optional.empty();
        }
        return switch (known.get()) {
            case Keyword.WithoutValue<T> plain -> Optional.of(plain.value());
            case Keyword.WithValue<?, T> withValue -> {
                problems.add(
                        scalar.position(),
                        "%s needs a value: %s"
                                .formatted(withValue.name(), withValue.shape().expected()));
                yield Optional.empty();
            }
        };
    }

    private Optional<T> withValue(YamlNode.Entry entry, YamlProblems problems) {
        Optional<Keyword<T>> known = known(entry.key());
        if (known.isEmpty()) {
            refuse(entry.key(), new YamlNode.Scalar(entry.position(), entry.key(), YamlNode.Kind.TEXT), noun, problems);
            return Optional.empty();
        }
        return switch (known.get()) {
            case Keyword.WithoutValue<T> plain -> {
                problems.add(entry.position(), "%s takes no value: write only its name".formatted(plain.name()));
                yield Optional.empty();
            }
            case Keyword.WithValue<?, T> withValue -> meaning(withValue, entry, problems);
        };
    }

    private static <S, T> Optional<T> meaning(
            Keyword.WithValue<S, T> withValue, YamlNode.Entry entry, YamlProblems problems) {
        return withValue.shape().read(entry.value(), withValue.name(), problems).map(withValue.meaning());
    }

    private Optional<Keyword<T>> known(String text) {
        return keywords.stream().filter(keyword -> keyword.name().equals(text)).findFirst();
    }

    private void refuse(String text, YamlNode.Scalar node, String subject, YamlProblems problems) {
        String reason = rejected.get(text);
        if (reason != null) {
            problems.add(node.position(), reason);
            return;
        }
        Optional<String> near = SpellingSuggestion.to(text, names());
        if (near.isEmpty() && otherwise.isPresent()) {
            problems.add(node.position(), "%s must be %s; found %s".formatted(subject, expected(), node.describe()));
            return;
        }
        problems.add(
                node.position(),
                "unknown %s %s; %s".formatted(noun, QuotedText.of(text), SpellingSuggestion.hint(near, names())));
    }
}
