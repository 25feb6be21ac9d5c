package muster.study.history;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.backup.BackupReport;
import muster.study.exam.ExamRecord;
import org.jspecify.annotations.Nullable;

/**
 * All runs and exams of a state directory. {@code muster history -o json} prints this record.
 *
 * @param schema {@link #SCHEMA}
 * @param written the time at which the history was read
 * @param drills the runs of each drill and site; the one with the newest run is first
 * @param budget the use of the error budget; null if none was specified
 * @param exams the exams, newest first
 * @param unreadable the runs and exams that could not be read
 * @param backups the trial restores, newest first
 */
public record RunHistory(
        String schema,
        Instant written,
        List<DrillHistory> drills,
        @Nullable BudgetReport budget,
        List<ExamRecord> exams,
        List<UnreadableRun> unreadable,
        List<BackupReport> backups) {

    /** The version of this record's format. */
    public static final String SCHEMA = "muster.history/1";

    /** A drill on a site. */
    private record DrillAtSite(String drill, String site) {}

    /** Creates the history from runs and exams in any order. */
    public static RunHistory of(
            Instant written, List<PastRun> runs, List<ExamRecord> exams, List<UnreadableRun> unreadable) {
        Map<DrillAtSite, List<PastRun>> places = runs.stream()
                .sorted(Comparator.comparing(PastRun::started)
                        .thenComparing(PastRun::run)
                        .reversed())
                .collect(Collectors.groupingBy(
                        run -> new DrillAtSite(run.drill(), run.site()), LinkedHashMap::new, Collectors.toList()));
        return new RunHistory(
                SCHEMA,
                written,
                places.values().stream().map(DrillHistory::of).toList(),
                null,
                exams.stream()
                        .sorted(Comparator.comparing(ExamRecord::ended).reversed())
                        .toList(),
                unreadable,
                List.of());
    }

    /** Returns a copy that includes the use of an error budget. */
    public RunHistory withBudget(ErrorBudget declared) {
        return new RunHistory(
                schema, written, drills, BudgetReport.of(declared, written, drills), exams, unreadable, backups);
    }

    /** Returns a copy with these trial restores, which may be in any order. */
    RunHistory withBackups(List<BackupReport> all) {
        return new RunHistory(
                schema,
                written,
                drills,
                budget,
                exams,
                unreadable,
                all.stream()
                        .sorted(Comparator.comparing(BackupReport::started).reversed())
                        .toList());
    }

    /** Returns the trial restores of each source, newest first. */
    public Collection<List<BackupReport>> backupsBySource() {
        return backups.stream()
                .collect(Collectors.groupingBy(BackupReport::source, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Returns the number of readable runs. */
    public int runs() {
        return drills.stream().mapToInt(drill -> drill.runs().size()).sum() + backups.size();
    }

    /** True if there are no runs and no exams, not even unreadable ones. */
    public boolean isEmpty() {
        return drills.isEmpty() && exams.isEmpty() && unreadable.isEmpty() && backups.isEmpty();
    }
}
