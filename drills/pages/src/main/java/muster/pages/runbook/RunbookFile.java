package muster.pages.runbook;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.drill.Drill;
import muster.pages.markup.Markdown;
import muster.pages.markup.Template;
import muster.pages.runbook.RunbookRecording.Figure;

/** A drill's runbook page as a file. Its first line identifies the drill, the kind of site and the source of the text. */
public final class RunbookFile {

    private static final Template TEMPLATE = Template.markdown("runbook-page.md.mustache");

    private static final Pattern STAMP =
            Pattern.compile("(?m)^<!-- runbook: drill=([a-z0-9-]+) site=([a-z0-9]+) source=([0-9a-f]+) -->");

    private static final String POINTER = "<!-- leads to a shared page -->";

    private static final int SOURCE_DIGITS = 12;

    /** The name of a drill in running text. It becomes a link to that drill's page. */
    private static final Pattern REFERENCE = Pattern.compile("(?<=[Ss]ee |Go to )`([a-z0-9]+(?:-[a-z0-9]+)+)`");

    private RunbookFile() {}

    /** The values for the template. */
    private record Page(
            String title,
            String status,
            boolean notes,
            RunbookGuide guide,
            boolean recorded,
            List<Cost> costs,
            String drills) {}

    /** What one drill measured. The title is empty if the page has only this drill. */
    private record Cost(String title, String sentence, List<Figure> figures) {}

    /**
     * The first line of a page.
     *
     * @param drill the name of the drill, or of the page that several drills share
     * @param site the name of the kind of site
     * @param source a checksum of the generated text without notes
     */
    public record Stamp(String drill, String site, String source) {

        /** Returns the stamp of a page; empty if it has none. A person may have put front matter or text above it. */
        public static Optional<Stamp> of(String page) {
            Matcher line = STAMP.matcher(page);
            return line.find() ? Optional.of(new Stamp(line.group(1), line.group(2), line.group(3))) : Optional.empty();
        }
    }

    /** Returns the page of a drill for one kind of site, with the figures of this drill alone. */
    public static String of(Drill drill, SiteKind kind, RunbookRecording recording) {
        return of(new IncidentDrills(List.of(drill)), kind, Map.of(drill.name(), recording));
    }

    /**
     * Returns the page of an incident for one kind of site. The same input gives the same text.
     *
     * @param recordings what was recorded, by the name of the drill
     */
    public static String of(IncidentDrills incident, SiteKind kind, Map<String, RunbookRecording> recordings) {
        List<Cost> costs = new ArrayList<>();
        for (Drill drill : incident.drills()) {
            RunbookRecording own = recordings.getOrDefault(drill.name(), RunbookRecording.NONE);
            if (own.exists()) {
                String title = "%s (%s, %s, %s)"
                        .formatted(drill.title(), own.kind().servers(drill), own.servers(), own.date());
                costs.add(new Cost(incident.drills().size() == 1 ? "" : title, own.sentence(), own.figures()));
            }
        }
        Drill first = incident.first();
        RunbookRecording recording = recordings.getOrDefault(first.name(), RunbookRecording.NONE);
        String text = TEMPLATE.fill(
                new Page(
                        incident.title(),
                        status(first, kind, recording),
                        true,
                        new RunbookGuide(first, kind, recording),
                        !costs.isEmpty(),
                        costs,
                        incident.drills().stream()
                                .map(drill -> "`muster run %s`".formatted(drill.name()))
                                .collect(Collectors.joining(", "))),
                Map.of());
        return stamped(incident.name(), kind, REFERENCE.matcher(text).replaceAll("[$1]($1.md)"));
    }

    /** Returns the file with the name of a drill whose page has another name. It leads there. */
    public static String pointer(Drill drill, SiteKind kind) {
        IncidentDrills incident = new IncidentDrills(List.of(drill));
        return stamped(
                drill.name(),
                kind,
                "# %s\n\n%s\n**Go to [%s](%s.md).** That page has the steps for this failure.\n"
                        .formatted(
                                Markdown.escape(drill.title()),
                                POINTER,
                                Markdown.escape(incident.title()),
                                incident.name()));
    }

    /** Returns whether a file only leads to another page. */
    public static boolean isPointer(String page) {
        return page.contains(POINTER);
    }

    private static String stamped(String name, SiteKind kind, String text) {
        return "<!-- runbook: drill=%s site=%s source=%s -->\n%s".formatted(name, kind.name(), checksum(text), text);
    }

    private static String status(Drill drill, SiteKind kind, RunbookRecording recording) {
        String site = "For %s.".formatted(kind.title(drill));
        if (drill.onProgram()) {
            return site;
        }
        if (!recording.exists()) {
            return "%s **Not run:** no command on this page has been executed on such a site. Try the read-only commands before you need them."
                    .formatted(site);
        }
        String other = kind == recording.kind() ? "" : " They are not from this kind of site.";
        return "%s %s: %s, %s, %s. **Expires: %s.**%s"
                .formatted(
                        site,
                        recording.kind().measures(drill) ? "Outputs and figures" : "Outputs",
                        recording.kind().servers(drill),
                        recording.servers(),
                        recording.date(),
                        recording.expires(),
                        other);
    }

    static String checksum(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash).substring(0, SOURCE_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every Java platform has SHA-256
        }
    }
}
