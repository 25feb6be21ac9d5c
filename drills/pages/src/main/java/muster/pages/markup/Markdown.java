package muster.pages.markup;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Escapes text for Markdown, and converts Markdown to HTML. The syntax is CommonMark 0.31 with GitHub's tables. */
public final class Markdown {

    private static final String MARKUP = "\\`*_{}[]<>#|~&";

    private static final int LOWEST_HEADING = 6;

    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();

    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(List.of(TablesExtension.create()))
            .escapeHtml(true)
            .sanitizeUrls(true)
            .build();

    private Markdown() {}

    /** Escapes a text so that Markdown shows it literally on one line. Line ends become spaces, and invisible characters become visible. */
    public static String escape(String text) {
        return ForeignText.visible(text.replaceAll("[\r\n\t]", " "))
                .codePoints()
                .mapToObj(Character::toString)
                .map(character -> MARKUP.contains(character) ? "\\" + character : character)
                .collect(Collectors.joining());
    }

    /** Formats a fenced code block. The fence is longer than any sequence of backticks in the code. */
    public static String fence(String language, String code) {
        String fence = "```";
        while (code.contains(fence)) {
            fence += "`";
        }
        return fence + language + "\n" + code.stripTrailing() + "\n" + fence;
    }

    /**
     * Converts Markdown to HTML for use below a third-level heading. Headings in the text get lower levels. HTML in the text is escaped.
     * Links can only have web addresses, mail addresses and relative paths.
     */
    public static String prose(String markdown) {
        Node text = PARSER.parse(markdown);
        text.accept(new AbstractVisitor() {
            @Override
            public void visit(Heading heading) {
                heading.setLevel(Math.min(LOWEST_HEADING, heading.getLevel() + 3));
                visitChildren(heading);
            }
        });
        return ForeignText.visible(RENDERER.render(text));
    }
}
