package muster.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.shape.Keyword;
import muster.engine.shape.ValueShape;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblems;
import muster.engine.yaml.YamlTree;

/** A file of this module with parts that several drills share. A drill refers to them by name. */
final class SharedParts {

    private final String file;

    private final YamlNode.Mapping content;

    /** @throws IllegalStateException if the file is missing or not valid, which is a defect */
    SharedParts(String file) {
        this.file = file;
        YamlProblems problems = new YamlProblems();
        Optional<YamlNode> root = YamlTree.read(text(file), problems);
        requireNone(problems);
        this.content = (YamlNode.Mapping) root.orElseThrow();
    }

    /**
     * Returns the keywords of one section of the file, each with its value.
     *
     * @param section the name of the section
     * @param noun what each of its entries is
     * @param shape the shape of an entry
     */
    <T> List<Keyword<T>> keywords(String section, String noun, ValueShape<T> shape) {
        YamlProblems problems = new YamlProblems();
        List<Keyword<T>> keywords = new ArrayList<>();
        if (content.value(section).orElseThrow() instanceof YamlNode.Mapping named) {
            for (YamlNode.Entry entry : named.entries()) {
                shape.read(entry.value(), entry.key(), problems)
                        .ifPresent(value -> keywords.add(new Keyword.WithoutValue<>(
                                entry.key(), "A %s that several drills share.".formatted(noun), value)));
            }
        }
        requireNone(problems);
        return keywords;
    }

    private void requireNone(YamlProblems problems) {
        if (problems.count() > 0) {
            throw new IllegalStateException(file + ": " + problems.inOrder());
        }
    }

    private static String text(String file) {
        try (InputStream stream = SharedParts.class.getResourceAsStream(file)) {
            if (stream == null) {
                throw new IllegalStateException("the resource %s is missing".formatted(file));
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
