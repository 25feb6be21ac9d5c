package muster.study.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.engine.json.Json;
import muster.pages.MarkdownPage;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;

/** Writes the comparison of two stores. The same runs always produce identical files. */
public final class ComparisonPages {

    private static final Template MARKDOWN = Template.markdown("/muster/study/comparison.md.mustache");
    private static final Template WEB = Template.xml("/muster/study/comparison.html.mustache");

    private ComparisonPages() {}

    /**
     * Writes {@code comparison.json}, {@code comparison.md} and {@code comparison.html}.
     *
     * @param comparison the comparison
     * @param folder the folder for the files; it is created if necessary
     * @param runs the folder of all runs, to which the pages link
     * @return the files, in this order
     * @throws IOException if a file cannot be written
     */
    public static List<Path> write(StoreComparison comparison, Path folder, Path runs) throws IOException {
        Files.createDirectories(folder);
        ComparisonView view = ComparisonView.of(
                comparison,
                folder.toAbsolutePath().relativize(runs.toAbsolutePath()).toString());
        return List.of(
                PageFile.put(folder.resolve("comparison.json"), Json.writeIndented(comparison) + "\n"),
                PageFile.put(folder.resolve("comparison.md"), MARKDOWN.fill(view, MarkdownPage.HELPERS)),
                PageFile.put(folder.resolve("comparison.html"), WEB.fill(view, Map.of())));
    }
}
