package muster.backups;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.evidence.Passwords;

/** Says what a file is that is no backup, by the ways in which backup jobs go wrong. */
final class NoBackup {
    /** Only lines of this kind are quoted, since any other could be a row. */
    static final Pattern JOB_MESSAGE = Pattern.compile(
            "(?m)^(?:(?:/\\S*/)?(?:pg_dump|pg_dumpall|pg_basebackup|psql|sudo|su|ssh|bash|sh|docker|perl|[Ee]rror): |Error (?:response )?from |Password:"
                    + "|the input device is not a TTY|Unable to use a TTY|Defaulted container |OCI runtime |Cannot connect to the Docker|could not change directory|\\S+: (?:line )?\\d+: \\S+: (?:command )?not found).{0,240}");

    private static final Pattern ENCRYPTED = Pattern.compile(
            "(?s)age-encryption|-----BEGIN (PGP|AGE)|Salted__|[\\x8c\\xc3].[\\x04-\\x06]|[\\x84\\x85\\xc1]..?\\x03");

    private NoBackup() {}

    static RestoreProblem of(Path file, String head) {
        Path name = file.getFileName();
        Matcher message = JOB_MESSAGE.matcher(head);
        if (head.isBlank()) {
            return RestoreProblem.broken(
                    BackupError.BACKUP_EMPTY.with(name),
                    "run the job by hand and read its error; with set -o pipefail, a pipe no longer hides it");
        }
        if (ENCRYPTED.matcher(head).lookingAt()) {
            return encrypted(file);
        }
        if (head.chars().limit(512).allMatch(each -> each == 0)) {
            return RestoreProblem.broken(BackupError.BACKUP_IS_ZEROS.with(name));
        }
        if (head.startsWith("\377\376") || head.startsWith("\376\377")) {
            return RestoreProblem.broken(
                    BackupError.BACKUP_IN_UTF16.with(name), "let pg_dump write the file itself, with --file");
        }
        if (message.region(0, Math.min(head.length(), 512)).find()) {
            return message(file, message.group());
        }
        if (head.matches("(?is)\\s*<(!doctype|html|\\?xml).*")) {
            return RestoreProblem.broken(BackupError.BACKUP_IS_PAGE.with(name), "download it again, with curl --fail");
        }
        return RestoreProblem.undecided(
                BackupError.BACKUP_NOT_KNOWN.with(name, content(head)), "muster backup verify --help");
    }

    private static String content(String head) {
        if (head.startsWith("SQLite format 3")) {
            return "an SQLite database";
        }
        return head.contains("-- MySQL dump") || head.contains("-- MariaDB dump")
                ? "a dump of MySQL or MariaDB"
                : "in an unknown format";
    }

    static RestoreProblem encrypted(Path file) {
        return RestoreProblem.undecided(
                BackupError.BACKUP_ENCRYPTED.with(file.getFileName()),
                "decrypt it into a private folder, and verify that file");
    }

    static RestoreProblem message(Path file, String line) {
        return RestoreProblem.broken(
                BackupError.BACKUP_HAS_MESSAGE.with(file.getFileName(), Passwords.hide(line)),
                "correct the job, and keep its messages out of the file: no 2>&1, no exec -t");
    }
}
