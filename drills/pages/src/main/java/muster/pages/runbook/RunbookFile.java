package muster.pages.runbook;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.drill.Drill;
import muster.pages.markup.Template;
import muster.pages.runbook.RunbookRecording.Figure;

/** A drill's runbook page as a file. Its first line identifies the drill, the kind of site and the source of the text. */
public final class RunbookFile {

    private static final Template TEMPLATE = Template.markdown("runbook-page.md.mustache");

    private static final Pattern STAMP =
            Pattern.compile("(?m)^<!-- runbook: drill=([a-z0-9-]+) site=([a-z0-9]+) source=([0-9a-f]+) -->");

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
            String sentence,
            List<Figure> figures,
            String drill) {}

    /**
     * The first line of a page.
     *
     * @param drill the drill's name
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

    /** Returns the page of a drill for one kind of site. The same input gives the same text. */
    public static String of(Drill drill, SiteKind kind, RunbookRecording recording) {
        String text = REFERENCE
                .matcher(TEMPLATE.fill(
                        new Page(
                                drill.title(),
                                status(drill, kind, recording),
                                true,
                                new RunbookGuide(drill, kind, recording),
                                recording.exists(),
                                recording.sentence(),
                                recording.figures(),
                                drill.name()),
                        Map.of()))
                .replaceAll("[$1]($1.md)");
        return "<!-- runbook: drill=%s site=%s source=%s -->\n%s"
                .formatted(drill.name(), kind.name(), checksum(text), text);
    }

    private static String status(Drill drill, SiteKind kind, RunbookRecording recording) {
        String site = "For %s.".formatted(kind.title(drill));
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
