package muster.study.exam;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.evidence.TypedCommand;
import muster.engine.json.SchemaName;
import org.jspecify.annotations.Nullable;

/**
 * The result of one exam, as saved in the state directory.
 *
 * @param schema {@link #SCHEMA}
 * @param ended when the exam ended
 * @param exit 0 if every task passed, 1 if one failed; else the exit code of the run that stopped the exam
 * @param marks the grade of each evaluated task, in order
 * @param taken how long the exam took; null in results of earlier versions
 * @param commands what the candidate typed in shells of Muster's; null in results of earlier versions
 * @param answers the leaders and terms that the candidate named; null for the reference solution, and in results of earlier versions
 */
@SchemaName(ExamRecord.SCHEMA)
public record ExamRecord(
        String schema,
        Instant ended,
        int exit,
        List<Grade> marks,
        @Nullable Duration taken,
        @Nullable List<TypedCommand> commands,
        @Nullable List<String> answers) {

    /** The name and version of this record's format. */
    public static final String SCHEMA = "muster.exam/1";

    /** Returns the number of passed tasks. */
    public long passed() {
        return marks.stream().filter(Grade::passed).count();
    }
}
