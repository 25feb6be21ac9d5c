package muster.engine.shape;

import java.util.Optional;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;

/** Describes the permitted content at one place of a file, and converts it to a value. */
public sealed interface ValueShape<T>
        permits ProseShape,
                FormattedShape,
                IntegerShape,
                ListShape,
                Fields,
                Choice,
                NamedShape,
                TaggedShape,
                TextOrStructureShape,
                ConvertedShape {

    /** Returns a description for messages: "a whole number from 1 to 64". */
    String expected();

    /**
     * Reads a node.
     *
     * @param subject the name of the node for messages, which is the key that precedes it
     * @param problems receives the problems of the node
     * @return the value; empty if, and only if, a problem was reported
     */
    Optional<T> read(YamlNode node, String subject, YamlProblems problems);

    /** Reports that a node does not have the permitted content. */
    static <T> Optional<T> mismatch(YamlNode node, String subject, String expected, YamlProblems problems) {
        if (!(node instanceof YamlNode.Refused)) {
            problems.add(node.position(), "%s must be %s; found %s".formatted(subject, expected, node.describe()));
        }
        return Optional.empty();
    }
}
