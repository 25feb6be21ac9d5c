package muster.pages.decision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.pages.markup.EditedPage;
import muster.pages.markup.MarkedText;

/**
 * A decision record as a file. Its front matter has the status, which a person changes. Muster writes the part between its markers; the rest
 * belongs to a person.
 *
 * @param page the file, such as {@code 0001-use-3-etcd-members-for-lab.md}
 */
public record AdrFile(EditedPage page) {

    private static final Pattern NAME = Pattern.compile("(\\d{4})-.*\\.md");

    private static final Pattern REPORT = Pattern.compile("(?m)^\\[\\d+\\]: .*?([^/\n]+/[^/\n]+)/report\\.html$");

    /** The statuses that a record has until it is replaced or withdrawn. */
    private static final List<String> CURRENT = List.of("proposed", "accepted", "challenged");

    private static final Pattern FORMER = Pattern.compile("rejected|deprecated|superseded by .+");

    /** Returns the number of a record by its file's name; empty if the file is none. */
    static Optional<Integer> number(Path path) {
        Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
        return name.matches() ? Optional.of(Integer.valueOf(name.group(1))) : Optional.empty();
    }

    /** Returns the file's path. */
    public Path path() {
        return page.path();
    }

    /** Returns the whole text. */
    public String text() {
        return page.text();
    }

    /** Returns the record's number. */
    public int number() {
        return number(path()).orElseThrow();
    }

    /** Returns the first heading, as Markdown. */
    public String title() {
        return page.body()
                .lines()
                .filter(line -> line.startsWith("# "))
                .findFirst()
                .map(line -> line.substring(2))
                .orElse(String.valueOf(path().getFileName()));
    }

    /** Returns the status, such as {@code accepted}; empty if there is no front matter with one. */
    public String status() {
        return page.frontMatter().get("status").orElse("").toLowerCase(Locale.ROOT);
    }

    /** True if the record is neither superseded nor withdrawn. */
    boolean isCurrent() {
        return CURRENT.contains(status());
    }

    /** Returns why Muster cannot check this record although it wrote a part of it; empty if it can, or if a person wrote it all. */
    public Optional<String> damage() {
        if (MarkedText.GENERATED.strayMarker(text()).isPresent()) {
            return Optional.of("a marker of the generated section is missing");
        }
        if (!isFromRuns()) {
            return Optional.empty();
        }
        return isCurrent() || FORMER.matcher(status()).matches()
                ? Optional.empty()
                : Optional.of("the status is \"%s\", not proposed or accepted".formatted(status()));
    }

    /** True if Muster wrote a part of this record from runs. */
    public boolean isFromRuns() {
        return MarkedText.GENERATED.isIn(text());
    }

    /** True if Muster wrote this record without a choice, so that the person still has to decide. */
    public boolean isOpen() {
        return DecisionTerms.in(generated())
                .filter(terms -> terms.choice().isEmpty())
                .isPresent();
    }

    /** Returns the part that Muster wrote. */
    String generated() {
        return String.join("", MarkedText.GENERATED.in(text()).values());
    }

    /** Returns the names of the runs that the record links to, without duplicates. */
    public List<String> runs() {
        return REPORT.matcher(generated())
                .results()
                .map(link -> link.group(1))
                .distinct()
                .toList();
    }

    /** Writes the record with another status. The rest stays the same. */
    void writeStatus(String status) throws IOException {
        page.write(page.frontMatter().with("status", status).text() + page.body());
    }
}
