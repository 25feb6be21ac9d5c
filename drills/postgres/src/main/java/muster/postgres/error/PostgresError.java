package muster.postgres.error;

import muster.engine.error.ErrorTemplate;

/** The errors of the connection to PostgreSQL, and of reconciling a split brain. Where no code is given, it follows from the name. */
public enum PostgresError implements ErrorTemplate {
    ANOTHER_CLUSTER(
            "{first} and {second} belong to different clusters: their system identifiers are {firstId} and {secondId}"),
    ANOTHER_RECONCILIATION(
            "the reconciliation {name}, in which {winner} wins, has already begun to stop {loser} and must be completed"),
    ANOTHER_SPLIT_BRAIN("the servers diverged at {lsn}, but this reconciliation was started for {expected}"),
    DIFFERENT_VERSIONS(
            "{first} runs PostgreSQL {firstVersion} and {second} runs {secondVersion}: they cannot follow each other"),
    DISK_FULL("{server}: the disk is full: {folder} has {free} free, and at least {needed} are needed"),
    DUPLICATE_KEY("two rows of {table} have the key {key}"),
    FILE_CHANGED("{file} was changed after it was written"),
    FILE_UNREADABLE("{file} cannot be read: {reason}"),
    INVALID_SSLMODE("PGSSLMODE: invalid value \"{value}\""),
    LOGIN_REJECTED("{server} rejects the login: {reason}"),
    LOST_ROWS_NOT_SAVED("the rows that {server} lost could not be saved: {reason}"),
    NO_COMMON_DATABASE("{first} and {second} have no database in common"),
    NO_PRIMARY("no primary {task}: {errors}"),
    NO_REPLICATION_SLOT("{winner} has no replication slot for {loser} and cannot create one: {used} of {max} are used"),
    NO_SPLIT_BRAIN("there are no two primaries to reconcile: {reason}"),
    NO_SUPERUSER("{server}: the role is not a superuser, and only superusers can read WAL and all rows"),
    NOTHING_CHANGED("{reason}; nothing was changed"),
    RUN_DATA_EXISTS("the schema {schema} already exists"),
    RUN_DATA_UNREADABLE("the run's writes cannot be read on {server}: {reason}"),
    SALVAGE_NOT_TRIED("the salvage {folder} cannot be tested: {reason}"),
    SALVAGE_NOT_WRITTEN(
            "the losing server's data was not changed, because the salvage {folder} cannot be written: {reason}"),
    SERVER_SILENT(
            "{servers} did not answer in time, and may be a second primary: whether there is a split brain is unknown"),
    SERVER_UNREACHABLE("{reason}"),
    SPLIT_BRAIN_UNDECIDED("cannot decide which server's rows are valid: {reason}"),
    PRIMARIES_ON_ONE_TIMELINE(
            "split-brain-undecided",
            "{first} and {second} are both primaries on timeline {timeline}: neither was promoted, so the point where they diverged is unknown"),
    TABLE_LOCKED("{reason}; a table is being vacuumed, indexed or altered there, or compared by another Muster"),
    TABLE_UNREADABLE("{server}: {table} cannot be read: {reason}"),
    TABLES_KEEP_CHANGING("tables keep being created and dropped, so that they cannot be locked for the comparison"),
    TABLES_NOT_COMPARED("{table} cannot be compared: {reason}"),
    TEMPORARY_FILE_NOT_WRITTEN("a temporary file in {folder} cannot be written: {reason}"),
    TOO_MANY_PRIMARIES("{count} servers are primaries: {servers}; Muster reconciles two at a time"),
    TWO_PRIMARIES("more than one server is a primary ({servers}): it is undecided which writes are valid"),
    UNKNOWN_SERVER("no server is called {server}"),
    UNKNOWN_WINNER("{winner} is not one of the two primaries, {first} and {second}"),
    NO_WAL_RECORD("wal-damaged", "no WAL record begins at {lsn}"),
    WRONG_WAL_PAGE_ADDRESS("wal-damaged", "the WAL page at {lsn} has the page address {address}"),
    WAL_RECORD_UNREADABLE("wal-damaged", "the WAL record at {lsn} cannot be read"),
    WRONG_WAL_CHECKSUM("wal-damaged", "the checksum of the WAL record at {lsn} is wrong"),
    WAL_ENDS_EARLY("wal-incomplete", "the WAL ends before {lsn}"),
    WAL_RECORD_INCOMPLETE("wal-incomplete", "the WAL record at {lsn} is incomplete");

    private final String code;
    private final String text;

    PostgresError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    PostgresError(String code, String text) {
        this.code = code;
        this.text = text;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public String text() {
        return text;
    }
}
