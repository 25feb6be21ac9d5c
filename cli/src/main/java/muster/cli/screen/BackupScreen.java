package muster.cli.screen;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.backup.BackupReport;

/** Shows the result of a trial restore: what was restored, the verdicts, the sentence, and what to do next. */
public record BackupScreen(Style style) {
    private static final int COLUMN = 17;
    private static final int MEASURED = 28;
    private static final int SOURCE = 28;

    /** Returns the text to print, which names the path of the page. */
    public String show(BackupReport report, String page) {
        List<String> lines = new ArrayList<>(List.of(line("backup", report.backup()), line("kind", report.kind())));
        if (report.figures().age() != null) {
            lines.add(line("newest data", report.figures().newestText()));
        }
        report.notes().forEach(note -> lines.add(line("note", note)));
        lines.add("");
        for (BackupReport.BackupCheck check : report.verdicts()) {
            String word = new Style(false).verdict(check.verdict());
            lines.add(Paragraph.labelled("  %-15s%s".formatted(check.check(), word), MEASURED, check.measured())
                    .replaceFirst(word, style.verdict(check.verdict())));
        }
        lines.add("");
        Paragraph.wrap(report.sentence(), Paragraph.COLUMNS).forEach(line -> lines.add(style.strong(line)));
        report.worse().forEach(figure -> lines.add(line("worse", figure)));
        // A command that is wrapped cannot be pasted.
        report.nextSteps()
                .forEach(next -> lines.add(
                        next.contains(" && ") ? "  next           " + Paragraph.line(next) : line("next", next)));
        if (report.kept() != null) {
            lines.add("  open the copy  " + Paragraph.line(report.kept()));
            lines.add(line("delete it", "muster heal"));
        }
        lines.add("  report         " + Paragraph.line(page));
        return String.join("\n", lines) + "\n";
    }

    /** Returns a table with the newest run of each source; empty if there is none. */
    public String history(Collection<List<BackupReport>> sources) {
        TextTable table =
                new TextTable(false, true, false, true, true).row("source", "runs", "newest", "restore", "age of data");
        List<String> worse = new ArrayList<>();
        for (List<BackupReport> runs : sources) {
            BackupReport newest = runs.getFirst();
            String source = newest.source();
            table.row(
                    source.length() > SOURCE ? "…" + source.substring(source.length() - SOURCE + 3) : source,
                    Integer.toString(runs.size()),
                    newest.verdict().toString(),
                    newest.figures().restoreText(),
                    newest.figures().ageText());
            newest.worse().forEach(figure -> worse.add(line("worse", source + ": " + figure)));
        }
        return sources.isEmpty()
                ? ""
                : Stream.concat(table.lines().stream(), worse.stream())
                        .collect(Collectors.joining("\n", style.strong("backups") + "\n", "\n\n"));
    }

    private static String line(String label, String text) {
        return Paragraph.labelled("  " + label, COLUMN, text);
    }
}
