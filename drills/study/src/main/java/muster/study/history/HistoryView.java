package muster.study.history;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import muster.engine.check.Quantities;
import muster.pages.markup.PageFile;
import muster.pages.view.Fact;
import muster.study.exam.ExamRecord;
import muster.study.exam.Grade;
import muster.study.history.LinkedTable.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The contents of the page about all runs, in reading order.
 *
 * @param headline the summary
 * @param facts the facts next to the summary
 * @param latest the newest run of each drill and site
 * @param budget the use of the error budget; null if none was specified
 * @param sections the sections for each drill and site
 * @param backups the trial restores; without rows if there are none
 * @param exams the exams; without rows if there are none
 * @param unreadable the runs and exams that could not be read
 * @param notes explains how to read the page, one line for each note
 */
record HistoryView(
        String headline,
        List<Fact> facts,
        LinkedTable latest,
        @Nullable BudgetSection budget,
        List<DrillSection> sections,
        LinkedTable backups,
        LinkedTable exams,
        List<Fact> unreadable,
        List<String> notes) {

    static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final List<String> NOTES = List.of(
            "All times are UTC. Each figure comes from the run's report.json; no run was evaluated again.",
            "A figure is an interval: the true value lies within it. A bar without an upper end was ongoing when the run ended.",
            "An undecided figure is only a bound, and no trend uses it.",
            "Discarded, or diverged, writes were acknowledged by a server that then lost a failover or a split brain. The store does not have them; the run salvaged them to a file.",
            "The %d newest runs are compared with all earlier ones by a one-sided, exact Mann-Whitney U test. Runs whose intervals overlap count as equal."
                    .formatted(Trend.NEWEST),
            "Only complete runs are compared, and only under the conditions of the newest one: the same number of members and the same timers. The servers' version may differ, because an upgrade is a common cause of a regression.",
            "A regression is flagged if chance alone would give such a result at most once in %d tests. So about one in %d figures is flagged although nothing changed: repeat the drill before you act."
                    .formatted(Trend.FALSE_ALARM_ONE_IN, Trend.FALSE_ALARM_ONE_IN),
            "\"No regression found\" is not a pass: a small change needs more runs to show.");

    static HistoryView of(RunHistory history) {
        List<DrillSection> sections = new ArrayList<>();
        LinkedTable.Builder latest = new LinkedTable.Builder(
                "Newest verdicts",
                "Drill",
                "Site",
                "Verdict",
                "Newest run",
                "Write outage",
                "Lost writes",
                "Discarded",
                "Trend");
        for (DrillHistory drill : history.drills()) {
            String id = "drill-%d".formatted(sections.size() + 1);
            sections.add(DrillSection.of(id, drill, history.budget()));
            latest.row(latest(id, drill));
        }
        return new HistoryView(
                headline(history),
                facts(history),
                latest.build(),
                history.budget() == null ? null : BudgetSection.of(history.budget()),
                sections,
                backups(history.backups()),
                exams(history.exams()),
                history.unreadable().stream()
                        .map(one -> new Fact(one.run(), "%s. Next: %s".formatted(one.reason(), one.next())))
                        .toList(),
                NOTES);
    }

    private static List<Entry> latest(String id, DrillHistory drill) {
        PastRun newest = drill.newest();
        return List.of(
                Entry.link(drill.title(), "#" + id).withNote(drill.drill()),
                Entry.text(drill.site()),
                DrillSection.verdict(newest),
                Entry.styled(time(newest.started()), "value"),
                DrillSection.value(newest, Indicator.WRITE_OUTAGE),
                DrillSection.value(newest, Indicator.LOST_WRITES),
                DrillSection.value(newest, Indicator.DIVERGED_WRITES),
                trend(drill));
    }

    private static Entry trend(DrillHistory drill) {
        String summary = drill.summary();
        return Entry.styled(summary, drill.regressions().isEmpty() ? "" : VerdictKind.BROKEN.toString());
    }

    private static String headline(RunHistory history) {
        long holds = history.drills().stream()
                .filter(drill -> drill.newest().verdict() == VerdictKind.HOLDS)
                .count();
        int regressions = history.drills().stream()
                .mapToInt(drill -> drill.regressions().size())
                .sum();
        long tested = history.drills().stream()
                .filter(drill -> drill.trends().stream().anyMatch(trend -> trend.test() != null))
                .count();
        String verdicts = "%d of %s hold%s."
                .formatted(
                        holds,
                        Quantities.count(history.drills().size(), "drill"),
                        holds == 1 || history.drills().size() == 1 ? "s" : "");
        if (history.drills().isEmpty()) {
            return history.backups().isEmpty()
                    ? "No run can be shown."
                    : history.backups().getFirst().sentence();
        }
        if (regressions > 0) {
            return "%s %s got worse.".formatted(verdicts, Quantities.count(regressions, "figure"));
        }
        return tested == 0
                ? verdicts + " Not enough runs to detect a regression."
                : "%s No regression found in %s.".formatted(verdicts, Quantities.count(tested, "drill"));
    }

    private static List<Fact> facts(RunHistory history) {
        return List.of(
                new Fact("Written", time(history.written()) + " UTC"),
                new Fact("Runs", Quantities.grouped(history.runs())),
                new Fact("Exams", Quantities.grouped(history.exams().size())),
                new Fact("Not readable", Quantities.grouped(history.unreadable().size())));
    }

    private static LinkedTable backups(List<BackupReport> reports) {
        LinkedTable.Builder table =
                new LinkedTable.Builder("Backups", "Run", "Backup", "Verdict", "Restore", "Age of the data");
        for (BackupReport report : reports) {
            table.row(List.of(
                    Entry.link(time(report.started()), PageFile.href("runs/%s/report.html".formatted(report.run()))),
                    Entry.text(report.backup()).withNote(String.join(" ", report.worse())),
                    Entry.styled(report.verdict().mark() + " " + report.verdict(), "verdict " + report.verdict()),
                    Entry.styled(report.figures().restoreText(), "value"),
                    Entry.styled(report.figures().ageText(), "value")));
        }
        return table.build();
    }

    private static LinkedTable exams(List<ExamRecord> exams) {
        LinkedTable.Builder table = new LinkedTable.Builder("Exams", "Exam", "Task", "Result", "Evidence");
        for (ExamRecord exam : exams) {
            for (Grade grade : exam.marks()) {
                table.row(List.of(
                        Entry.text(time(exam.ended())),
                        Entry.text(grade.task().asks()),
                        grade.passed()
                                ? Entry.styled("✓ passed", "verdict holds")
                                : Entry.styled("✕ failed", "verdict broken"),
                        Entry.text(grade.why())));
            }
            if (exam.marks().isEmpty()) {
                table.row(List.of(
                        Entry.text(time(exam.ended())),
                        Entry.text("stopped before the first task"),
                        Entry.styled("? exit %d".formatted(exam.exit()), "verdict undecided"),
                        Entry.text("")));
            }
        }
        return table.build();
    }

    static String time(Instant instant) {
        return MINUTE.format(instant);
    }
}
