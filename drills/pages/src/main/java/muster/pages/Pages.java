package muster.pages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.report.Report;
import muster.pages.markup.PageFile;
import muster.pages.picture.Picture;
import muster.pages.view.Attachments;
import muster.pages.view.ReportView;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files for people and CI servers into a run's folder. The same report produces identical files on any machine. Existing files
 * are replaced atomically, so that readers never see an incomplete one.
 */
public final class Pages {

    private Pages() {}

    /**
     * Writes {@code report.json}, {@code report.md}, {@code report.html}, {@code junit.xml}, and if the drill has a runbook,
     * {@code runbook.md} and {@code adr.md}.
     *
     * @return the files, in this order
     * @throws IOException if a file cannot be written
     */
    public static List<Path> write(Report report, RunFolder folder) throws IOException {
        ReportView view = ReportView.of(report, attachments(folder));
        List<Path> files = new ArrayList<>(List.of(
                PageFile.put(folder.report("json"), Json.writeIndented(report.findings()) + "\n"),
                PageFile.put(folder.report("md"), MarkdownPage.of(view)),
                PageFile.put(folder.report("html"), WebPage.of(report, view)),
                PageFile.put(folder.junit(), JunitFile.of(report))));
        if (report.drill().hasRunbook()) {
            files.add(PageFile.put(folder.runbook(), RunbookPage.of(report)));
            files.add(PageFile.put(folder.decision(), DecisionRecord.of(report)));
        }
        return files;
    }

    /** Returns the roles of all members over a whole run as a picture in HTML, for a page with the report's style sheet. */
    public static String roles(Report report) {
        return WebPage.roles(Picture.ofRun(report));
    }

    private static Attachments attachments(RunFolder folder) throws IOException {
        List<String> files = Stream.of(
                        folder.messages(),
                        folder.programLog("n0"),
                        folder.drill(),
                        folder.plan(),
                        folder.command(),
                        folder.journal(),
                        folder.history(),
                        folder.views())
                .filter(Files::exists)
                .map(file -> file.getFileName().toString())
                .toList();
        return new Attachments(text(folder.drill()), text(folder.plan()), text(folder.command()), files);
    }

    private static @Nullable String text(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : null;
    }
}
