package muster.backups;

import muster.engine.error.ErrorTemplate;

/** Why a trial restore cannot start, is broken, or is undecided. */
public enum BackupError implements ErrorTemplate {
    AGE_UNKNOWN("the backup records no time, and a file's date does not show that its data is new"),
    ARCHIVE_BEHIND("the archive has no WAL from {segment} on, where the backup begins"),
    BACKUP_CUT("{file} is cut short: {sign}"),
    BACKUP_DAMAGED("{file} is damaged: {reason}"),
    BACKUP_EMPTY("{file} is empty: the job wrote nothing into it"),
    BACKUP_ENCRYPTED("{file} is encrypted"),
    BACKUP_HAS_MESSAGE("{file} has a message of the job in place of data: {message}"),
    BACKUP_IN_UTF16("{file} was converted to UTF-16, as PowerShell's > does"),
    BACKUP_IS_PAGE("{file} is a web page, such as a failed download leaves"),
    BACKUP_IS_ZEROS("{file} begins with zeros: its data never reached the disk"),
    BACKUP_NOT_KNOWN("{file} is {content}, which Muster cannot restore"),
    BACKUP_THROUGH_TERMINAL("{file} went through a terminal, which turned each LF into CR LF"),
    COLLATION_DIFFERS("{indexes} failed the check, but this machine has another version of the collation"),
    COPY_NOT_REMOVED("the restored copy {folder} could not be deleted: {reason}"),
    DATA_CORRUPT("the check of the data fails: {where}"),
    DUMP_FAILS("{file} fails at line {line} of its SQL: {reason}"),
    DUMP_WITHOUT_SCHEMA("{file} has rows but not their tables, as --data-only writes it"),
    FILES_DIFFER("files differ from the manifest: {files}"),
    INVALID_QUERIES("{file}: {problem}"),
    MACHINE_LACKS("this machine lacks {what}"),
    NEWEST_BACKUP_FAILED("the newest backup, {label}, has failed, so an older one was taken"),
    NO_BACKUP("{source} has no complete backup"),
    NO_BACKUP_LABEL(
            "it has no backup_label and was copied from a running server, which is safe only as an atomic snapshot"),
    NO_CHECKSUM("{file} has no checksum: it is a copy of a member's db file"),
    NO_DATA("it has no {things}"),
    NO_SANDBOX("this machine does not let bubblewrap create namespaces: {reason}"),
    NO_SPACE("the copy needs at least {needed}, and {folder} has {free} to spare"),
    NO_SUCH_BACKUP("there is no file or folder {path}"),
    OPTION_NOT_FOR_BACKUP("{option} does not apply to this {kind}"),
    PROGRAM_KILLED("{program} was killed, as happens when memory runs out"),
    QUERY_FAILS("the query at {file}:{line} {result}"),
    REPOSITORY_UNREADABLE("{source} cannot be read: {reason}"),
    RPO_EXCEEDED("an age of {age} exceeds the RPO of {limit}"),
    RTO_EXCEEDED("{time} exceeds the RTO of {limit}"),
    SERVER_FAILS("the restored server fails: {reason}"),
    SPACE_EXHAUSTED("the copy outgrew the {free} that {folder} had to spare, and was stopped"),
    TARGET_BEFORE_BACKUP("{target} is before the end of the backup"),
    TARGET_NOT_REACHED("the WAL ends before {target}; the latest possible time is {latest}"),
    TIMELINE_ABANDONED("recovery follows timeline {timeline}, while an older one goes on to {segment}"),
    WAL_DAMAGED("the WAL file {segment} is damaged ({reason}); {later} after it"),
    WAL_MISSING("the WAL file {segment} is missing; {later} after it"),
    WAL_OF_BACKUP_MISSING("the WAL file {segment}, which the backup needs to be consistent, is missing or damaged"),
    WORK_DIR_IN_BACKUP("the copy would be made in {folder}, which is part of the backup");

    private final String text;

    BackupError(String text) {
        this.text = text;
    }

    @Override
    public String code() {
        return ErrorTemplate.codeOf(name());
    }

    @Override
    public String text() {
        return text;
    }
}
