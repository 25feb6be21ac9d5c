package muster.study.exam;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import muster.engine.json.Json;
import muster.engine.report.Report;
import muster.pages.MarkdownPage;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;

/** Writes the result of an exam. The same result always produces identical files. */
public final class ExamPages {

    private static final Template MARKDOWN = Template.markdown("/muster/study/exam.md.mustache");
    private static final Template WEB = Template.xml("/muster/study/exam.html.mustache");

    private ExamPages() {}

    /**
     * Writes the result as JSON, Markdown and HTML, under the time at which the exam ended.
     *
     * @param exam the result
     * @param report the report of its run
     * @param folder the folder of all exams, next to that of all runs; it is created if necessary
     * @return the HTML page; the JSON file if there are no grades to show
     * @throws IOException if a file cannot be written
     */
    public static Path write(ExamRecord exam, Report report, Path folder) throws IOException {
        Files.createDirectories(folder);
        String name = exam.ended().toString().replace(':', '-');
        Path data = PageFile.put(folder.resolve(name + ".json"), Json.writeIndented(exam) + "\n");
        if (exam.marks().isEmpty()) {
            return data;
        }
        ExamView view = ExamView.of(exam, report);
        PageFile.put(folder.resolve(name + ".md"), MARKDOWN.fill(view, MarkdownPage.HELPERS));
        return PageFile.put(folder.resolve(name + ".html"), WEB.fill(view, Map.of()));
    }
}
