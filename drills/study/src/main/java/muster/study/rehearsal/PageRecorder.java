package muster.study.rehearsal;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.ForeignText;
import muster.engine.evidence.RunFacts;
import muster.engine.evidence.StateFolder;
import muster.engine.member.Terminology;
import muster.engine.report.Report;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import muster.pages.view.RunbookFacts;

/** Makes the recording for a page from a run of its drill and the commands that ran meanwhile. */
public final class PageRecorder {

    private static final int LINES = 12;

    private static final int COLUMNS = 160;

    private static final Pattern LOG = Pattern.compile("journalctl |tail ");

    private static final Map<String, String> PARTS =
            Map.of("First five minutes", "first", "Mitigate", "mitigate", "Verify", "verify");

    private PageRecorder() {}

    /** Returns the recording. The path of the lab in {@code state} appears as {@code $LAB}. */
    public static RunbookRecording of(StateFolder state, SiteKind kind, RehearsedPage rehearsal, Report report) {
        RunFacts facts = report.findings().facts();
        return new RunbookRecording(
                kind,
                LocalDate.ofInstant(facts.started(), ZoneOffset.UTC).toString(),
                "%s %s".formatted(Terminology.product(facts.store()), facts.storeVersion()),
                report.findings().sentence(),
                new RunbookFacts(report)
                        .figures().stream()
                                .map(fact -> new RunbookRecording.Figure(fact.label(), fact.text()))
                                .toList(),
                rehearsal.commands().stream()
                        .map(each -> output(state, kind, each))
                        .toList());
    }

    private static RunbookRecording.Output output(StateFolder state, SiteKind kind, RehearsedCommand each) {
        String part = PARTS.getOrDefault(each.command().section(), "");
        String when = part.equals("verify") ? "after the recovery:" : "while the fault was active:";
        List<String> lines = Stream.of(each.result().out(), each.result().err())
                .flatMap(String::lines)
                .map(line -> ForeignText.visible(line.stripTrailing())
                        .replace(state.lab().toString(), "$LAB"))
                .filter(line -> !line.isBlank())
                .map(line -> line.length() > COLUMNS ? line.substring(0, COLUMNS) + "…" : line)
                .toList();
        return new RunbookRecording.Output(
                part,
                each.command().text(),
                kind == SiteKind.lab
                        ? "In the lab, " + when
                        : when.substring(0, 1).toUpperCase(Locale.ROOT) + when.substring(1),
                shorten(lines, LOG.matcher(each.command().text()).lookingAt()));
    }

    /** Keeps the first lines; those of a log are the last ones. */
    private static String shorten(List<String> lines, boolean log) {
        if (lines.size() <= LINES) {
            return String.join("\n", lines);
        }
        return log
                ? "…\n" + String.join("\n", lines.subList(lines.size() - LINES, lines.size()))
                : String.join("\n", lines.subList(0, LINES)) + "\n…";
    }
}
