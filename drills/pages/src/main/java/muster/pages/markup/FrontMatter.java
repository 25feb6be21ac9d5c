package muster.pages.markup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The YAML fields between two lines of dashes at the top of a page. Each field is read by itself and not by a YAML parser: a mistake in another
 * field must not hide it, and changing it must leave the order, quotes and comments of the others alone.
 *
 * @param text the block with both lines of dashes; empty if the page has none
 */
public record FrontMatter(String text) {

    private static final Pattern OPENING = Pattern.compile("\\s*+---[ \t]*+\n");
    private static final Pattern CLOSING = Pattern.compile("(?m)^(?:---|\\.\\.\\.)[ \t]*+(?:\n|\\z)");

    /** A scalar, plain or quoted, also as the only element of a list, as Obsidian writes properties. */
    private static final Pattern VALUE =
            Pattern.compile("\\s*+(?:\\[|- |[>|]-?\n)?\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|([^\\]\n]*+))");

    /** Returns the front matter of a text whose lines end with a line feed. */
    public static FrontMatter of(String page) {
        Matcher opening = OPENING.matcher(page);
        Matcher closing = CLOSING.matcher(page);
        return new FrontMatter(
                opening.lookingAt() && closing.find(opening.end()) ? page.substring(0, closing.end()) : "");
    }

    /** Returns the value of a field at the top level, without quotes and comments. The case of its name does not matter. */
    public Optional<String> get(String name) {
        Matcher field = field(name);
        if (!field.find()) {
            return Optional.empty();
        }
        Matcher value = VALUE.matcher(field.group(1));
        if (!value.lookingAt()) {
            return Optional.of("");
        }
        if (value.group(3) != null) {
            return Optional.of(value.group(3).replaceFirst("(^|\\s)#.*", "").strip());
        }
        return Optional.of((value.group(1) == null ? value.group(2) : value.group(1)).strip());
    }

    /** Returns the block with another plain value of a field. The field, or the block, is added if it is missing. */
    public FrontMatter with(String name, String value) {
        String line = "%s: %s".formatted(name, value);
        Matcher field = field(name);
        if (field.find()) {
            return new FrontMatter(field.replaceFirst(Matcher.quoteReplacement(line)));
        }
        Matcher opening = OPENING.matcher(text);
        return new FrontMatter(
                opening.lookingAt()
                        ? opening.group() + line + "\n" + text.substring(opening.end())
                        : "---\n%s\n---\n".formatted(line));
    }

    /** A value goes on in lines that are indented or are elements of a list. */
    private Matcher field(String name) {
        return Pattern.compile(
                        "(?imd)^[\"']?%s[\"']?[ \t]*+:(.*+(?:\n(?:[ \t]|- ).*+)*+)".formatted(Pattern.quote(name)))
                .matcher(text);
    }
}
