package muster.study.exam;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.pages.MarkdownPage;
import muster.pages.markup.EditedPage;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;
import muster.pages.view.PageTable;
import muster.study.comparison.ComparisonView;
import muster.study.comparison.StoreComparison;

/**
 * A Markdown file with an exercise and the writer's own figures, in which the writer puts the answer.
 *
 * @param path the file
 */
public record EssayFile(Path path) {

    private static final Template TEMPLATE = Template.markdown("/muster/study/essay.md.mustache");
    private static final Pattern ANSWER = Pattern.compile("(?im)^#+ *answer[ \t#:]*$");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}.,'’/_-]*");

    private record Page(String title, String task, PageTable figures) {}

    /**
     * Creates the file.
     *
     * @param figures what the writer has measured
     * @throws IOException if it cannot be written
     */
    public static void create(Path path, Exercise exercise, StoreComparison figures) throws IOException {
        PageFile.put(
                path,
                TEMPLATE.fill(
                        new Page(exercise.title(), exercise.task(), ComparisonView.overview(figures)),
                        MarkdownPage.HELPERS));
    }

    /** Returns the number of words of the answer, without the task and the figures. */
    public long words() {
        try {
            String text = EditedPage.read(path).body();
            Matcher answer = ANSWER.matcher(text);
            Matcher words = WORD.matcher(answer.find() ? text.substring(answer.end()) : text);
            return words.results().count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
