package muster.catalog.shape;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.catalog.yaml.QuotedText;
import muster.catalog.yaml.YamlNode;
import muster.catalog.yaml.YamlProblems;

/**
 * One of several words. Some of them have a value.
 *
 * @param noun what the choice is about: "fault"
 * @param words the permitted words
 * @param never words that a user may expect here but that are not permitted, each with the reason
 * @param otherwise an alternative format for the value; empty if only the words are permitted
 */
public record Choice<T>(
        String noun, List<ChoiceWord<T>> words, Map<String, String> never, Optional<FormattedShape<T>> otherwise)
        implements ValueShape<T> {

    public Choice {
        words = List.copyOf(words);
        never = Map.copyOf(never);
    }

    /** Creates a choice that permits only the given words. */
    public Choice(String noun, List<ChoiceWord<T>> words) {
        this(noun, words, Map.of(), Optional.empty());
    }

    private List<String> names() {
        return words.stream().map(ChoiceWord::word).toList();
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
                && words.stream().anyMatch(word -> word instanceof ChoiceWord.WithValue)) {
            return withValue(mapping.entries().getFirst(), problems);
        }
        return ValueShape.mismatch(node, subject, expected(), problems);
    }

    private Optional<T> readScalar(YamlNode.Scalar scalar, String subject, YamlProblems problems) {
        Optional<T> other = otherwise.flatMap(written -> written.value(scalar.text()));
        Optional<ChoiceWord<T>> known = known(scalar.text());
        if (known.isEmpty() && other.isPresent()) {
            return other;
        }
        if (known.isEmpty()) {
            refuse(scalar.text(), scalar, subject, problems);
            return Optional.empty();
        }
        return switch (known.get()) {
            case ChoiceWord.WithoutValue<T> bare -> Optional.of(bare.value());
            case ChoiceWord.WithValue<?, T> valued -> {
                problems.add(
                        scalar.place(),
                        "%s needs a value: %s"
                                .formatted(valued.word(), valued.shape().expected()));
                yield Optional.empty();
            }
        };
    }

    private Optional<T> withValue(YamlNode.Entry entry, YamlProblems problems) {
        Optional<ChoiceWord<T>> known = known(entry.word());
        if (known.isEmpty()) {
            refuse(entry.word(), new YamlNode.Scalar(entry.place(), entry.word(), YamlNode.Kind.TEXT), noun, problems);
            return Optional.empty();
        }
        return switch (known.get()) {
            case ChoiceWord.WithoutValue<T> bare -> {
                problems.add(entry.place(), "%s takes no value: write the word alone".formatted(bare.word()));
                yield Optional.empty();
            }
            case ChoiceWord.WithValue<?, T> valued -> meaning(valued, entry, problems);
        };
    }

    private static <S, T> Optional<T> meaning(
            ChoiceWord.WithValue<S, T> valued, YamlNode.Entry entry, YamlProblems problems) {
        return valued.shape().read(entry.value(), valued.word(), problems).map(valued.meaning());
    }

    private Optional<ChoiceWord<T>> known(String text) {
        return words.stream().filter(word -> word.word().equals(text)).findFirst();
    }

    private void refuse(String text, YamlNode.Scalar node, String subject, YamlProblems problems) {
        String reason = never.get(text);
        if (reason != null) {
            problems.add(node.place(), reason);
            return;
        }
        Optional<String> near = SpellingSuggestion.to(text, names());
        if (near.isEmpty() && otherwise.isPresent()) {
            problems.add(node.place(), "%s must be %s; found %s".formatted(subject, expected(), node.describe()));
            return;
        }
        problems.add(
                node.place(),
                "unknown %s %s; %s".formatted(noun, QuotedText.of(text), SpellingSuggestion.hint(near, names())));
    }
}
