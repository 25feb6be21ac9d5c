package muster.engine.backup;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import org.jspecify.annotations.Nullable;

/**
 * The result of one trial restore. It has names and counts, and no value of any row.
 *
 * @param schema {@link #SCHEMA}
 * @param run the run's name, such as {@code backup-verify/2026-12-20T03-00-04Z}
 * @param source what the user named; runs of one source are compared
 * @param backup the file, folder or label that was taken from the source
 * @param kind what its content is, such as {@code tar base backup}
 * @param worse one sentence for each figure that is worse than in earlier runs
 * @param kept the command that opens the copy; null unless it was kept
 */
public record BackupReport(
        String schema,
        String run,
        Instant started,
        String source,
        String backup,
        String kind,
        VerdictKind verdict,
        int exit,
        String sentence,
        List<BackupCheck> verdicts,
        RestoreFigures figures,
        List<String> notes,
        List<String> worse,
        @Nullable String kept) {
    /** The version of this record's format. */
    public static final String SCHEMA = "muster.backup/1";

    /**
     * The result of one check.
     *
     * @param cause the code of the reason; null if the check holds
     * @param next what to do about it; null if the check holds
     */
    public record BackupCheck(
            String check,
            VerdictKind verdict,
            String measured,
            @Nullable String cause,
            @Nullable String next) {}

    /** Returns what to do about the checks that do not hold. */
    public List<String> nextSteps() {
        return verdicts.stream()
                .flatMap(check -> Stream.ofNullable(check.next()))
                .distinct()
                .toList();
    }
}
