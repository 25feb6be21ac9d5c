package muster.pages.markup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a Markdown page between two markers, which are HTML comments. They separate the text of a person from the text that Muster
 * rewrites each time. Spaces and case in a marker do not matter. The lines of a page end with a line feed, as in {@link EditedPage#text}.
 */
public enum MarkedText {
    /** A part that Muster writes. The rest of the page belongs to a person. */
    GENERATED("muster: begin", "[^>\n]{0,200}?", "muster: end"),

    /** A list of pages that Muster writes. The rest of the page belongs to a person. */
    INDEX("index", "", "end of index"),

    /** A part that a person writes. The rest of the page belongs to Muster. */
    NOTES("notes:", "[^>\n]{0,200}?", "end of notes");

    private final String begin;
    private final String end;
    private final Pattern markers;

    /** @param rest a regular expression for the rest of the first marker; parts with different first markers are independent */
    MarkedText(String begin, String rest, String end) {
        this.begin = begin;
        this.end = end;
        this.markers = Pattern.compile("(?i)<!-- *+(?:%s(%s) *+-->(?:[ \t]*+\n)?|%s *+-->)"
                .formatted(begin.replace(" ", " *+"), rest, end.replace(" ", " *+")));
    }

    /** A pair of markers. */
    private record Part(MatchResult first, MatchResult last) {}

    private List<Part> parts(String page) {
        List<Part> parts = new ArrayList<>();
        @Nullable MatchResult open = null;
        for (MatchResult marker : markers.matcher(page).results().toList()) {
            if (marker.group(1) != null) {
                open = marker;
            } else if (open != null) {
                parts.add(new Part(open, marker));
                open = null;
            }
        }
        return parts;
    }

    /** Returns a first marker as Muster writes it, with its line end. */
    private String name(Part part) {
        String rest = part.first().group(1).strip().toLowerCase(Locale.ROOT);
        return "<!-- %s -->\n".formatted(this == NOTES ? begin + " " + rest : begin);
    }

    /** Returns the text of each part that is not blank, by its first marker. */
    public Map<String, String> in(String page) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Part part : parts(page)) {
            String text = page.substring(part.first().end(), part.last().start());
            if (!text.isBlank()) {
                texts.merge(name(part), text, String::concat);
            }
        }
        return texts;
    }

    /** True if the page has both markers of such a part. */
    public boolean isIn(String page) {
        return !parts(page).isEmpty();
    }

    /**
     * Returns the number of the first line with a marker that has no partner; empty if there is none. The markers of a second part that Muster
     * writes count too: one of the two is a person's copy.
     */
    public OptionalInt strayMarker(String page) {
        List<MatchResult> all = markers.matcher(page).results().toList();
        for (int i = 0; i < all.size(); i += 2) {
            boolean paired = all.get(i).group(1) != null
                    && i + 1 < all.size()
                    && all.get(i + 1).group(1) == null;
            if (!paired || (i > 0 && this != NOTES)) {
                return OptionalInt.of(1
                        + (int) page.chars()
                                .limit(all.get(i).start())
                                .filter(each -> each == '\n')
                                .count());
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the page with another text in each part; {@code text} gets the part's first marker. */
    public String replace(String page, UnaryOperator<String> text) {
        StringBuilder changed = new StringBuilder();
        int at = 0;
        for (Part part : parts(page)) {
            changed.append(page, at, part.first().start())
                    .append(part.first().group().stripTrailing())
                    .append('\n')
                    .append(text.apply(name(part)));
            at = part.last().start();
        }
        return changed.append(page, at, page.length()).toString();
    }

    /** Returns the page without these parts and their markers. */
    public String without(String page) {
        return markers.matcher(replace(page, _ -> "")).replaceAll("");
    }

    /** Returns a new page with the texts of the old one. Texts of parts that the new page lacks are added at its end, so that none is lost. */
    public String keep(String old, String fresh) {
        Map<String, String> texts = in(old);
        StringBuilder page = new StringBuilder(replace(fresh, marker -> {
            String text = texts.remove(marker);
            return text == null ? "" : text;
        }));
        texts.forEach((marker, text) ->
                page.append('\n').append(marker).append(text).append(end()).append('\n'));
        return page.toString();
    }

    /** Returns the first marker, for messages. */
    String example() {
        return "<!-- %s -->".formatted(this == NOTES ? begin + " NAME" : begin);
    }

    String end() {
        return "<!-- %s -->".formatted(end);
    }
}
