package muster.study.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.json.Json;
import muster.pages.MarkdownPage;
import muster.pages.markup.EditedPage;
import muster.pages.markup.MarkedText;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;

/** Writes the comparison of two stores. The same runs and conclusion always produce identical files. */
public final class ComparisonPages {

    private static final Template MARKDOWN = Template.markdown("/muster/study/comparison.md.mustache");
    private static final Template WEB = Template.xml("/muster/study/comparison.html.mustache");

    private ComparisonPages() {}

    /**
     * Writes {@code comparison.json}, {@code comparison.md} and {@code comparison.html}, and their picture. Keeps the conclusion that a
     * person wrote into the Markdown page. Each page can be moved alone: it contains its picture, and its links are absolute.
     *
     * @param comparison the comparison
     * @param folder the folder for the files; it is created if necessary
     * @param runs the folder of all runs, to which the pages link
     * @return the three files, in this order
     * @throws muster.engine.error.UserException if the markers of the conclusion are damaged; then nothing is written
     * @throws IOException if a file cannot be written
     */
    public static List<Path> write(StoreComparison comparison, Path folder, Path runs) throws IOException {
        Files.createDirectories(folder);
        Path markdown = folder.resolve("comparison.md");
        Optional<EditedPage> edited = EditedPage.find(markdown);
        edited.ifPresent(page -> page.requireWritable(MarkedText.NOTES));
        String old = edited.map(EditedPage::text).orElse("");
        ComparisonView view = ComparisonView.of(
                comparison,
                runs.toAbsolutePath().normalize().toString(),
                String.join("\n", MarkedText.NOTES.in(old).values()));
        PageFile.put(folder.resolve("comparison.svg"), view.picture());
        String text = MarkedText.NOTES.keep(old, MARKDOWN.fill(view, MarkdownPage.HELPERS));
        return List.of(
                PageFile.put(folder.resolve("comparison.json"), Json.writeIndented(comparison) + "\n"),
                edited.isPresent() ? edited.get().write(text) : PageFile.put(markdown, text),
                PageFile.put(folder.resolve("comparison.html"), WEB.fill(view, Map.of())));
    }
}
