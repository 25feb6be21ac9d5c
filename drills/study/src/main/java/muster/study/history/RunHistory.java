package muster.study.history;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
 */
public record RunHistory(
        String schema,
        Instant written,
        List<DrillHistory> drills,
        @Nullable BudgetReport budget,
        List<ExamRecord> exams,
        List<UnreadableRun> unreadable) {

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
                unreadable);
    }

    /** Returns a copy that includes the use of an error budget. */
    public RunHistory withBudget(ErrorBudget declared) {
        return new RunHistory(schema, written, drills, BudgetReport.of(declared, written, drills), exams, unreadable);
    }

    /** Returns the number of readable runs. */
    public int runs() {
        return drills.stream().mapToInt(drill -> drill.runs().size()).sum();
    }

    /** True if there are no runs and no exams, not even unreadable ones. */
    public boolean isEmpty() {
        return drills.isEmpty() && exams.isEmpty() && unreadable.isEmpty();
    }
}
