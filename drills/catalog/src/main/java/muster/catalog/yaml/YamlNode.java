package muster.catalog.yaml;

import java.util.List;
import java.util.Optional;

/** A node of a file. */
public sealed interface YamlNode {

    /** Returns the position of its start. */
    YamlPosition place();

    /** Describes the node for a message, such as {@code the text "many"}. */
    String describe();

    /** The type of a scalar in the core schema of YAML 1.2. */
    enum Kind {
        /** A text: quoted, in a block, or a plain scalar of no other type. */
        TEXT,
        /** An integer. */
        INTEGER,
        /** A floating-point number, including infinity and NaN. */
        FRACTION,
        /** A boolean. */
        TRUTH,
        /** An empty value or {@code null}. */
        NOTHING
    }

    /**
     * A single value.
     *
     * @param text the text of the value, without quotes
     */
    record Scalar(YamlPosition place, String text, Kind kind) implements YamlNode {
        @Override
        public String describe() {
            return switch (kind) {
                case TEXT -> "the text " + QuotedText.of(text);
                case INTEGER, FRACTION -> "the number " + QuotedText.of(text);
                case TRUTH -> "the boolean " + QuotedText.of(text);
                case NOTHING -> "nothing";
            };
        }
    }

    /** A list. */
    record Rows(YamlPosition place, List<YamlNode> rows) implements YamlNode {
        public Rows {
            rows = List.copyOf(rows);
        }

        @Override
        public String describe() {
            return "a list";
        }
    }

    /** A mapping. The entries are in the order of the file, and their keys are unique. */
    record Mapping(YamlPosition place, List<Entry> entries) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        /** Returns the value of a key. */
        public Optional<YamlNode> value(String word) {
            return entries.stream()
                    .filter(entry -> entry.word().equals(word))
                    .map(Entry::value)
                    .findFirst();
        }

        @Override
        public String describe() {
            return "words with values";
        }
    }

    /** A node that is valid YAML but not permitted in a drill. The problem has already been reported. */
    record Refused(YamlPosition place) implements YamlNode {
        @Override
        public String describe() {
            return "something that was refused";
        }
    }

    /**
     * A key and its value.
     *
     * @param place the position of the key
     */
    record Entry(YamlPosition place, String word, YamlNode value) {}
}
