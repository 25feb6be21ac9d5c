package muster.pages.decision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.report.JudgedRun;
import muster.pages.error.PageError;
import muster.pages.markup.EditedPage;
import muster.pages.markup.Markdown;
import muster.pages.markup.MarkedText;
import muster.pages.markup.PageFile;
import org.jspecify.annotations.Nullable;

/**
 * A folder with numbered decision records and an index in its {@code README.md}.
 *
 * @param path the path of the folder
 * @param runs the folder of all runs, to which the records link
 */
public record AdrFolder(Path path, Path runs) {

    private static final String INDEX = "README.md";

    private static final int LONGEST_NAME = 100;

    private static final String EMPTY_INDEX = "# Decision records\n\n<!-- index -->\n<!-- end of index -->\n";

    /**
     * Returns the records, ordered by number.
     *
     * @throws IOException if a file cannot be read
     */
    public List<AdrFile> records() throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(path)) {
            List<AdrFile> records = new ArrayList<>();
            for (Path file : files.filter(file -> AdrFile.number(file).isPresent())
                    .sorted()
                    .toList()) {
                records.add(new AdrFile(EditedPage.read(file)));
            }
            return records;
        }
    }

    /**
     * Writes a record, and the index. Rewrites a record about the same question if it is proposed or cites the same
     * runs, and keeps the text that a person added to it, with the terms that are not given again.
     *
     * @param terms what the person says; without a choice, the record decides nothing
     * @param supersedes the number of the record that the new one replaces; null if it replaces none
     * @return the file
     * @throws UserException a usage error if there is no such option or record, or if another record has already decided the question
     * @throws IOException if a file cannot be read or written
     */
    public Path write(DecisionBasis basis, DecisionTerms terms, @Nullable Integer supersedes) throws IOException {
        List<AdrFile> records = records();
        Optional<AdrFile> replaced = supersedes == null ? Optional.empty() : Optional.of(find(records, supersedes));
        Optional<AdrFile> same = records.stream()
                .filter(record -> record.isCurrent() && hasSameQuestion(record, basis, terms))
                .filter(record -> !replaced.equals(Optional.of(record)))
                .findFirst();
        DecisionPage page = new DecisionPage(
                basis, same.map(record -> terms.or(termsOf(record, basis))).orElse(terms), links());
        boolean sameRuns = same.isPresent()
                && same.get()
                        .runs()
                        .equals(basis.runs().stream().map(JudgedRun::run).toList());
        if (same.isPresent() && !same.get().status().equals("proposed") && !sameRuns) {
            throw UserException.usage(
                    PageError.ALREADY_DECIDED.with(
                            same.get().path().getFileName(), same.get().title()),
                    Suggestion.of(
                            "%s --supersedes %d",
                            terms.command(basis), same.get().number()));
        }
        replaced.ifPresent(record -> record.page().requireWritable());
        Files.createDirectories(path);
        Path file = same.isPresent()
                ? same.get().page().rewrite(MarkedText.GENERATED, page.text())
                : PageFile.put(next(records, page.title()), created(basis, page, replaced));
        if (replaced.isPresent()) {
            String status = "superseded by %04d".formatted(AdrFile.number(file).orElseThrow());
            replaced.get().writeStatus(status);
        }
        writeIndex();
        return file;
    }

    /**
     * Writes the index of the records between its markers in {@code README.md}, and keeps the rest of that file.
     *
     * @throws IOException if a file cannot be read or written
     */
    void writeIndex() throws IOException {
        StringBuilder table = new StringBuilder("\n| Record | Decision | Status |\n|---|---|---|\n");
        for (AdrFile record : records()) {
            table.append("| [%04d](%s) | %s | %s |\n"
                    .formatted(
                            record.number(),
                            record.path().getFileName(),
                            record.title(),
                            Markdown.escape(record.status())));
        }
        Path file = path.resolve(INDEX);
        if (EditedPage.find(file).isEmpty()) {
            PageFile.put(file, EMPTY_INDEX);
        }
        EditedPage.read(file).rewrite(MarkedText.INDEX, table + "\n");
    }

    /** Returns the path from a record to the folder of all runs. */
    Path links() {
        return path.toAbsolutePath()
                .normalize()
                .relativize(runs.toAbsolutePath().normalize());
    }

    private static String created(DecisionBasis basis, DecisionPage page, Optional<AdrFile> replaced) {
        String date =
                basis.runs().getLast().findings().facts().started().toString().substring(0, 10);
        return """
                ---
                status: proposed
                date: %s
                %s---

                <!-- muster: begin. "muster adr" writes this part from runs; write below it. -->
                %s<!-- muster: end -->

                ## Why we decide so
                """.formatted(
                        date,
                        replaced.map(record -> "supersedes: %04d\n".formatted(record.number()))
                                .orElse(""),
                        page.text());
    }

    /** An earlier version chose an option by itself. That choice counts as the person's once the record is no longer only proposed. */
    private static DecisionTerms termsOf(AdrFile record, DecisionBasis basis) {
        return DecisionTerms.in(record.generated())
                .or(() -> new EarlierRecord(record, basis)
                        .chosen()
                        .filter(_ -> !record.status().equals("proposed"))
                        .map(option -> DecisionTerms.NONE.choosing(option.name())))
                .orElse(DecisionTerms.NONE);
    }

    private static boolean hasSameQuestion(AdrFile record, DecisionBasis basis, DecisionTerms terms) {
        String question = Markdown.escape(basis.decision().question(terms.subject(basis)));
        return record.generated().lines().anyMatch(question::equals);
    }

    private AdrFile find(List<AdrFile> records, int number) {
        return records.stream()
                .filter(record -> record.number() == number)
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        PageError.UNKNOWN_RECORD.with("%04d".formatted(number), path), Suggestion.of("ls %s", path)));
    }

    private Path next(List<AdrFile> records, String title) {
        int last = records.stream()
                .max(Comparator.comparingInt(AdrFile::number))
                .map(AdrFile::number)
                .orElse(0);
        String words =
                title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        String name = words.isEmpty() ? "decision" : words.substring(0, Math.min(words.length(), LONGEST_NAME));
        return path.resolve("%04d-%s.md".formatted(last + 1, name));
    }
}
