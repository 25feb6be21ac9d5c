package muster.telemetry.timeline;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.evidence.ServerLog;

/**
 * Reads the logs of etcd (JSON, also within K3s's log), of PostgreSQL, and of systemd about a server's unit. Selects the lines about
 * elections, starts, shutdowns and problems.
 */
final class LogSelection {

    /** The line can begin with the prefix of journalctl. */
    private static final Pattern ETCD = Pattern.compile(
            "[^{]*\\{\"level\":\"(?<level>[a-z]+)\",\"ts\":\"(?<time>[^\"]+)\".*?\"msg\":\"(?<text>(?:[^\"\\\\]|\\\\.)*)\".*");

    private static final DateTimeFormatter ISO_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss[.SSSSSS][.SSS][XXX][XX]");

    /**
     * Matches the prefix {@code %m [%p]}, optionally with more text after it. The time zone must be UTC or GMT, because other abbreviations
     * are ambiguous.
     */
    private static final Pattern POSTGRES = Pattern.compile(
            "(?<date>\\d{4}-\\d\\d-\\d\\d) (?<time>\\d\\d:\\d\\d:\\d\\d\\.\\d{3}) (?:UTC|GMT) \\[\\d+\\].*? ?(?<level>LOG|WARNING|ERROR|FATAL|PANIC): +(?<text>.*)");

    /** Matches the output of {@code journalctl --output=short-iso-precise}. */
    private static final Pattern SYSTEMD = Pattern.compile("(?<time>\\S+) \\S+ systemd\\[1\\]: (?<text>.*)");

    /** Relevant lines that are not warnings or errors. */
    private static final Pattern NEWS =
            Pattern.compile("(?:raft\\.node: )?[0-9a-f]+ (?:became|elected leader|lost leader|\\[.*cast MsgVote for) .*"
                    + "|starting an etcd server|received signal; shutting down|closed etcd server"
                    + "|starting PostgreSQL .*|database system (?:is ready|was shut down|was interrupted|is shut down).*"
                    + "|received .* shutdown request|received promote request|selected new timeline ID: .*"
                    + "|archive recovery complete|started streaming WAL .*"
                    + "|\\S+: (?:Main process exited, code=.*|Deactivated successfully\\.)");

    /** The parts in which otherwise equal lines differ. */
    private static final Pattern VARIABLE_PARTS = Pattern.compile("[0-9a-f]{8,}|[0-9]+");

    private final Instant since;
    private final Map<String, ServerLog.Line> kept = new LinkedHashMap<>();

    private LogSelection(Instant since) {
        this.since = since;
    }

    /**
     * Returns the relevant lines. A repeated problem appears once, with its count.
     *
     * @param log the lines of the log
     * @param since the start time by the server's clock
     */
    static List<ServerLog.Line> of(Stream<String> log, Instant since) {
        LogSelection selection = new LogSelection(since);
        log.forEach(selection::read);
        return List.copyOf(selection.kept.values());
    }

    private void read(String line) {
        Matcher etcd = ETCD.matcher(line);
        Matcher postgres = POSTGRES.matcher(line);
        Matcher systemd = SYSTEMD.matcher(line);
        try {
            if (etcd.matches()) {
                Instant at = OffsetDateTime.parse(etcd.group("time"), ISO_TIME).toInstant();
                keep(
                        at,
                        etcd.group("text").replace("\\\"", "\""),
                        !etcd.group("level").matches("debug|info"));
            } else if (postgres.matches()) {
                Instant at = Instant.parse("%sT%sZ".formatted(postgres.group("date"), postgres.group("time")));
                keep(at, postgres.group("text"), !postgres.group("level").equals("LOG"));
            } else if (systemd.matches()) {
                keep(OffsetDateTime.parse(systemd.group("time"), ISO_TIME).toInstant(), systemd.group("text"), false);
            }
        } catch (DateTimeException e) {
            // The line has no valid time, so it cannot be placed in the timeline.
            return;
        }
    }

    private void keep(Instant at, String text, boolean problem) {
        if (at.isBefore(since)) {
            return;
        }
        if (NEWS.matcher(text).matches()) {
            kept.put("%d %s".formatted(kept.size(), text), new ServerLog.Line(at, text, 1));
        } else if (problem) {
            kept.merge(
                    VARIABLE_PARTS.matcher(text).replaceAll("#"),
                    new ServerLog.Line(at, text, 1),
                    (first, next) -> new ServerLog.Line(first.at(), first.text(), first.times() + 1));
        }
    }
}
