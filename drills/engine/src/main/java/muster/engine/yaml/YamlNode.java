package muster.engine.yaml;

import java.util.List;
import java.util.Optional;

/** A node of a file. */
public sealed interface YamlNode {

    /** Returns the position of its start. */
    YamlPosition position();

    /** Describes the node for a message, such as {@code the text "many"}. */
    String describe();

    /** Returns the value of a key; empty if there is none, or if this is no mapping. */
    default Optional<YamlNode> value(String key) {
        return Optional.empty();
    }

    /** The type of a scalar in the core schema of YAML 1.2. */
    enum Kind {
        /** A text: quoted, in a block, or a plain scalar of no other type. */
        TEXT,
        /** An integer. */
        INTEGER,
        /** A floating-point number, including infinity and NaN. */
        FLOAT,
        /** A boolean. */
        BOOLEAN,
        /** An empty value or {@code null}. */
        NULL
    }

    /**
     * A single value.
     *
     * @param text the text of the value, without quotes
     */
    record Scalar(YamlPosition position, String text, Kind kind) implements YamlNode {
        @Override
        public String describe() {
            return switch (kind) {
                case TEXT -> "the text " + QuotedText.of(text);
                case INTEGER, FLOAT -> "the number " + QuotedText.of(text);
                case BOOLEAN -> "the boolean " + QuotedText.of(text);
                case NULL -> "nothing";
            };
        }
    }

    /** A list. */
    record Sequence(YamlPosition position, List<YamlNode> items) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }

        @Override
        public String describe() {
            return "a list";
        }
    }

    /** A mapping. The entries are in the order of the file, and their keys are unique. */
    record Mapping(YamlPosition position, YamlPosition end, List<Entry> entries) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        /** True if a problem is at a position within this mapping. */
        public boolean contains(YamlProblem problem) {
            return problem.position().compareTo(position) >= 0
                    && problem.position().compareTo(end) < 0;
        }

        @Override
        public Optional<YamlNode> value(String key) {
            return entries.stream()
                    .filter(entry -> entry.key().equals(key))
                    .map(Entry::value)
                    .findFirst();
        }

        @Override
        public String describe() {
            return "a mapping";
        }
    }

    /** A node that is valid YAML but not supported. The problem has already been reported. */
    record Refused(YamlPosition position) implements YamlNode {
        @Override
        public String describe() {
            return "an invalid value";
        }
    }

    /**
     * A key and its value.
     *
     * @param position the position of the key
     */
    record Entry(YamlPosition position, String key, YamlNode value) {}
}
