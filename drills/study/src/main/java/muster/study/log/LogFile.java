package muster.study.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import muster.engine.error.UserException;
import muster.pages.markup.EditedPage;
import muster.pages.markup.MarkedText;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;
import muster.study.error.StudyError;
import muster.study.history.RunHistory;

/**
 * A week's log: a Markdown file with front matter, as Obsidian and others read it. Muster writes the part between two markers from the runs,
 * and never changes the rest, which a person writes.
 */
public final class LogFile {

    private static final Template RUNS = Template.markdown("/muster/study/log.md.mustache");

    private LogFile() {}

    /**
     * Writes the log of the week that contains a day, or updates its part about the runs.
     *
     * @param zone the time zone in which days begin
     * @param folder the folder for the file; it is created if necessary
     * @param runs the folder of all runs, to which the log links
     * @return the file
     * @throws UserException if the file exists without Muster's markers
     * @throws IOException if the file cannot be read or written
     */
    public static Path write(RunHistory history, LocalDate day, ZoneId zone, Path folder, Path runs)
            throws IOException {
        Files.createDirectories(folder);
        String reports =
                folder.toAbsolutePath().relativize(runs.toAbsolutePath()).toString();
        LogEntry entry = LogEntry.of(history, day, zone, reports);
        String text = RUNS.fill(entry, Map.of());
        Path file = folder.resolve(entry.week() + ".md");
        Optional<EditedPage> old = EditedPage.find(file);
        return old.isPresent() ? update(old.get(), text) : PageFile.put(file, created(entry, text));
    }

    private static String created(LogEntry entry, String text) {
        return """
                ---
                week: %s
                from: %s
                to: %s
                tags: [muster]
                ---

                # Week %s

                <!-- muster: begin. "muster log" writes this part again; write below it. -->
                %s<!-- muster: end -->

                ## What surprised me

                ## What I learned

                ## What I try next
                """.formatted(entry.week(), entry.monday(), entry.sunday(), entry.week(), text);
    }

    private static Path update(EditedPage old, String text) throws IOException {
        if (!MarkedText.GENERATED.isIn(old.text())) {
            throw new UserException(
                    StudyError.FOREIGN_FILE.with(old.path()),
                    "put the lines \"<!-- muster: begin -->\" and \"<!-- muster: end -->\" where that part belongs");
        }
        return old.rewrite(MarkedText.GENERATED, text);
    }
}
