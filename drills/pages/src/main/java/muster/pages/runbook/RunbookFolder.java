package muster.pages.runbook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.pages.error.PageError;
import muster.pages.markup.EditedPage;
import muster.pages.markup.Markdown;
import muster.pages.markup.MarkedText;
import muster.pages.markup.PageFile;

/**
 * A folder with the runbook pages of drills, an index in its {@code README.md}, and the recordings for the pages: those
 * from the lab in {@code recorded/}, and those from other sites in a folder below it for each kind, such as {@code recorded/k3s/}.
 *
 * @param path the path of the folder
 */
public record RunbookFolder(Path path) {

    private static final String INDEX = "README.md";

    private static final String JSON = ".json";

    /** Returns the path of a drill's page. */
    public Path page(String drill) {
        return path.resolve(drill + ".md");
    }

    /**
     * Returns what was recorded for a drill on one kind of site; or else in the lab.
     *
     * @throws IOException if the file cannot be read
     */
    public RunbookRecording recording(String drill, SiteKind kind) throws IOException {
        Path own = recorded(kind).resolve(drill + JSON);
        Path file = Files.exists(own) ? own : recorded(SiteKind.lab).resolve(drill + JSON);
        return Files.exists(file) ? Json.read(RunbookRecording.class, Files.readString(file)) : RunbookRecording.NONE;
    }

    /**
     * Returns the page of an incident for one kind of site, with the recordings of this folder.
     *
     * @throws IOException if a recording cannot be read
     */
    public String text(IncidentDrills incident, SiteKind kind) throws IOException {
        Map<String, RunbookRecording> recordings = new HashMap<>();
        for (Drill drill : incident.drills()) {
            recordings.put(drill.name(), recording(drill.name(), kind));
        }
        return RunbookFile.of(incident.on(kind), kind, recordings);
    }

    /**
     * Stores a recording. It replaces the earlier one from the same kind of site.
     *
     * @return the file
     * @throws IOException if it cannot be written
     */
    public Path record(String drill, RunbookRecording recording) throws IOException {
        Path folder = recorded(recording.kind());
        Files.createDirectories(folder);
        return PageFile.put(folder.resolve(drill + JSON), Json.writeIndented(recording) + "\n");
    }

    private Path recorded(SiteKind kind) {
        Path lab = path.resolve("recorded");
        return kind == SiteKind.lab ? lab : lab.resolve(kind.name());
    }

    /**
     * Writes a drill's page. Keeps the notes and the front matter of an existing page.
     *
     * @return the file
     * @throws UserException if an existing file is no such page, or if its notes cannot be told from the rest
     * @throws IOException if it cannot be written
     */
    public Path write(String drill, String page) throws IOException {
        Files.createDirectories(path);
        EditedPage old = existing(drill).orElse(null);
        return old == null
                ? PageFile.put(page(drill), page)
                : old.write(old.frontMatter().text() + MarkedText.NOTES.keep(old.body(), ForeignText.visible(page)));
    }

    /**
     * Copies a drill's page if it differs outside its notes from what Muster wrote, because {@link #write} replaces that text.
     *
     * @param page the text that will replace it
     * @return the copy; empty if none is needed
     */
    public Optional<Path> copyIfEdited(String drill, String page) throws IOException {
        EditedPage old = existing(drill).orElse(null);
        if (old == null) {
            return Optional.empty();
        }
        String text = MarkedText.NOTES.replace(old.body(), _ -> "").strip() + "\n";
        String checksum = RunbookFile.checksum(text.substring(text.indexOf('\n') + 1));
        if (MarkedText.NOTES
                        .without(text)
                        .strip()
                        .equals(MarkedText.NOTES.without(page).strip())
                || checksum.equals(RunbookFile.Stamp.of(text)
                        .map(RunbookFile.Stamp::source)
                        .orElse(""))) {
            return Optional.empty();
        }
        Path copy = path.resolve("%s.md.%s.old".formatted(drill, RunbookFile.checksum(old.text())));
        return Optional.of(Files.exists(copy) ? copy : Files.copy(old.path(), copy));
    }

    private Optional<EditedPage> existing(String drill) throws IOException {
        Optional<EditedPage> found = EditedPage.find(page(drill));
        if (found.isPresent()) {
            if (RunbookFile.Stamp.of(found.get().text()).isEmpty()) {
                throw new UserException(
                        PageError.FOREIGN_PAGE.with(page(drill)),
                        "rename that file, or name another folder with --out");
            }
            found.get().requireWritable(MarkedText.NOTES);
        }
        return found;
    }

    /**
     * Writes the index of the pages between its two markers in {@code README.md}. Keeps the rest of that file.
     *
     * @return the file
     * @throws IOException if it cannot be written
     */
    public Path writeIndex(List<Drill> drills) throws IOException {
        Path file = path.resolve(INDEX);
        Optional<EditedPage> old = EditedPage.find(file);
        return old.isPresent()
                ? old.get().rewrite(MarkedText.INDEX, table(drills))
                : PageFile.put(file, withIndex("# Runbooks\n\n<!-- index -->\n<!-- end of index -->\n", drills));
    }

    /** Returns the text of an index file with the current table. */
    public static String withIndex(String text, List<Drill> drills) {
        return MarkedText.INDEX.replace(text, _ -> table(drills));
    }

    private static String table(List<Drill> drills) {
        return IncidentDrills.of(drills).stream()
                .sorted(Comparator.comparing(IncidentDrills::title, String.CASE_INSENSITIVE_ORDER))
                .map(incident -> "| %s | [%s](%s.md) | %s |\n"
                        .formatted(
                                incident.symptom().replace("|", "\\|"),
                                Markdown.escape(incident.title()),
                                incident.name(),
                                incident.drills().stream().map(Drill::name).collect(Collectors.joining(", "))))
                .collect(Collectors.joining("", "\n| What you notice | Page | Drills |\n|---|---|---|\n", "\n"));
    }
}
