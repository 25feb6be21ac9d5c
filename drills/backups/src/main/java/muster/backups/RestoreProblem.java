package muster.backups;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.nio.file.Path;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.ErrorMessage;

/** Why a check does not hold. Thrown if the restore cannot go on. A defect of the backup is broken; what this machine lacks is undecided. */
final class RestoreProblem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final VerdictKind verdict;
    private final String code;
    private final Suggestion next;

    RestoreProblem(VerdictKind verdict, ErrorMessage message, Suggestion next) {
        super(ForeignText.line(message.text()));
        this.verdict = verdict;
        this.code = message.template().code();
        this.next = next;
    }

    static RestoreProblem broken(ErrorMessage message) {
        return broken(message, "take a new backup, and verify it");
    }

    static RestoreProblem broken(ErrorMessage message, @CompileTimeConstant String next) {
        return new RestoreProblem(VerdictKind.BROKEN, message, Suggestion.of(next));
    }

    static RestoreProblem undecided(ErrorMessage message, @CompileTimeConstant String next) {
        return new RestoreProblem(VerdictKind.UNDECIDED, message, Suggestion.of(next));
    }

    static RestoreProblem lacks(String what, Suggestion install) {
        return new RestoreProblem(VerdictKind.UNDECIDED, BackupError.MACHINE_LACKS.with(what), install);
    }

    static RestoreProblem cut(Path file, String sign) {
        return broken(
                BackupError.BACKUP_CUT.with(file.getFileName(), sign),
                "see whether the job still runs, was killed, or filled its disk; then take a new backup");
    }

    /** Interprets what a program said that could not read a file. */
    static RestoreProblem unreadable(Path file, String reason) {
        return reason.matches(
                        "(?is).*(unexpected (end|EOF)|end of file|premature end|ends unexpectedly|unfinished stream|truncated).*")
                ? cut(file, reason)
                : broken(BackupError.BACKUP_DAMAGED.with(file.getFileName(), reason));
    }

    boolean isDefect() {
        return verdict == VerdictKind.BROKEN;
    }

    BackupReport.BackupCheck as(String check) {
        return new BackupReport.BackupCheck(check, verdict, String.valueOf(getMessage()), code, next.text());
    }
}
