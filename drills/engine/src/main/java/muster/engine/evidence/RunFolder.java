package muster.engine.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.history.HistoryReader;
import muster.engine.json.Json;
import muster.engine.member.StatusSample;
import muster.engine.storage.ChecksummedLines;

/**
 * The folder with the files of one run.
 *
 * @param path {@code …/runs/<drill>/<UTC time>}
 */
public record RunFolder(Path path) {

    /** The drill file as it was read. */
    public Path drill() {
        return path.resolve("drill.yaml");
    }

    /** The plan of the run. */
    public Path plan() {
        return path.resolve("plan.json");
    }

    /** The command line that started the run. */
    public Path command() {
        return path.resolve("command.txt");
    }

    /** The events. Each is on disk before the announced action begins. */
    public Path journal() {
        return path.resolve("journal.jsonl");
    }

    /** The calls of the workload. */
    public Path history() {
        return path.resolve("history.jsonl");
    }

    /** The status samples of the members. */
    public Path views() {
        return path.resolve("views.jsonl");
    }

    /** What the nodes of a program did, one {@link NodeEvent} per line. */
    public Path messages() {
        return path.resolve("messages.jsonl");
    }

    /** What a program wrote to standard error on one node. */
    public Path programLog(String node) {
        return path.resolve(node + ".log");
    }

    /** The calls to a secondary store. */
    public Path history(String store) {
        return path.resolve("history-%s.jsonl".formatted(store));
    }

    /** The calls of a probe, by its position from 0. */
    public Path probeHistory(int probe) {
        return history("probe-" + (probe + 1));
    }

    /** The status samples of a secondary store's members. */
    public Path views(String store) {
        return path.resolve("views-%s.jsonl".formatted(store));
    }

    /** The servers' own metrics during the run, one {@code MetricScrape} per line. */
    public Path serverMetrics() {
        return path.resolve("server-metrics.jsonl");
    }

    /** The servers' log messages during the run, one {@link ServerLog} per line. */
    public Path serverLogs() {
        return path.resolve("server-logs.jsonl");
    }

    /** All metrics of the run with their times, in the OpenMetrics format. */
    public Path metrics() {
        return path.resolve("metrics.om");
    }

    /** The run as one trace, in OpenTelemetry's JSON format. */
    public Path traces() {
        return path.resolve("traces.json");
    }

    /** The report: {@code report.json}, {@code report.md} or {@code report.html}, by file extension. */
    public Path report(String ending) {
        return path.resolve("report." + ending);
    }

    /**
     * The rows that existed only on one member before its data was removed, as SQL and CSV.
     *
     * @param turn 1 for the first time that this happened to the member
     */
    public Path salvaged(String member, int turn) {
        return path.resolve(turn == 1 ? "salvaged-" + member : "salvaged-%s-%d".formatted(member, turn));
    }

    /** The result of the checks as a JUnit report, for a CI server. */
    public Path junit() {
        return path.resolve("junit.xml");
    }

    /** The runbook page generated from this run. */
    public Path runbook() {
        return path.resolve("runbook.md");
    }

    /** The decision record generated from this run. */
    public Path decision() {
        return path.resolve("adr.md");
    }

    /**
     * Reads all recorded data of the run.
     *
     * @throws UserException if a file was modified, or the journal has no start event
     * @throws IOException if a file cannot be read
     */
    public Evidence evidence() throws IOException {
        if (!Files.exists(journal())) {
            throw new UserException(EngineError.RUN_WITHOUT_JOURNAL.with(path), "muster runs list");
        }
        List<String> doubts = new ArrayList<>();
        List<JournalEntry> entries = lines(journal(), JournalEntry.class, doubts, UnaryOperator.identity());
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).sequence() != i) {
                throw new UserException(
                        EngineError.LINE_MISSING.with(journal(), i + 1, i),
                        "restore the run's folder from a copy; its figures cannot be trusted");
            }
        }
        if (entries.isEmpty() || !(entries.getFirst().event() instanceof Event.RunStarted began)) {
            throw new UserException(EngineError.RUN_WITHOUT_START.with(journal()), "muster runs list");
        }
        if (!(entries.getLast().event() instanceof Event.RunEnded)) {
            doubts.add("the journal is incomplete: the run did not finish");
        }
        List<StatusSample> samples = statusSamples(views(), doubts);
        HistoryReader.History history = Files.exists(history()) ? HistoryReader.read(history()) : HistoryReader.none();
        if (history.torn()) {
            doubts.add("history.jsonl: an incomplete last line was ignored");
        }
        List<NodeEvent> nodeEvents = Files.exists(messages())
                ? lines(messages(), NodeEvent.class, doubts, UnaryOperator.identity())
                : List.of();
        List<Evidence> secondary = new SecondaryEvidence(this, began.facts(), entries).read(doubts);
        return new Evidence(
                began.facts(),
                entries,
                history.ops(),
                history.found(),
                samples,
                doubts,
                secondary,
                nodeEvents,
                ProbeCalls.read(this, entries));
    }

    /** Reads the status samples of the members. */
    static List<StatusSample> statusSamples(Path file, List<String> doubts) throws IOException {
        return Files.exists(file) ? lines(file, StatusSample.class, doubts, new InternedTexts()::of) : List.of();
    }

    private static <T> List<T> lines(Path file, Class<T> type, List<String> doubts, UnaryOperator<T> change)
            throws IOException {
        List<T> values = new ArrayList<>();
        try (ChecksummedLines lines = ChecksummedLines.open(file)) {
            while (lines.next()) {
                values.add(change.apply(read(file, type, lines)));
            }
            if (lines.torn()) {
                doubts.add("%s: an incomplete last line was ignored".formatted(file.getFileName()));
            }
        }
        return values;
    }

    private static <T> T read(Path file, Class<T> type, ChecksummedLines line) {
        try {
            return Json.read(type, line.json());
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    EngineError.LINE_UNREADABLE.with(file, line.number(), e.getMessage()),
                    "this run was written by another version of Muster; read it with that one",
                    e);
        }
    }
}
