package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.evidence.Passwords;

/** Runs the programs of a backup tool that keeps a catalog, and tells a damaged backup from a repository that is out of reach. */
record RepositoryTool(TrialRestore trial, boolean network) {
    private static final Pattern OUT_OF_REACH = Pattern.compile(
            "(?i)permission denied|read-only file system|connect|timed? ?out|credentials|forbidden|access ?denied|unable to get address"
                    + "|no space left|quota exceeded|missing required|no module named|not in PATH|Service ?Unavailable|SlowDown|InternalError|failed with 5\\d\\d|ERROR: \\[(027|031|032|037|072)]");

    /**
     * One backup of a catalog.
     *
     * @param end in seconds since 1970
     * @param tablespaces their names by OID
     */
    record Listed(String id, boolean failed, double end, long bytes, int major, Map<String, String> tablespaces) {}

    /** Runs a program that reads the catalog. */
    SandboxProcess.Ended list(List<String> command) throws IOException {
        SandboxProcess.Ended ended = trial.sandbox().tool(command, network).finish();
        if (!ended.ok()) {
            throw outOfReach(ended.reason());
        }
        return ended;
    }

    /** Runs a program that reads a backup or a WAL file. */
    void fetch(String name, List<String> command) throws IOException {
        SandboxProcess.Ended ended = trial.sandbox().tool(command, network).finish();
        if (!ended.ok()) {
            String reason = ended.errors().stream()
                    .dropWhile(line -> !line.contains(ended.reason()))
                    .limit(4)
                    .map(String::strip)
                    .collect(Collectors.joining(" "))
                    .replace(trial.sandbox().copy() + "/data/", "");
            throw OUT_OF_REACH.matcher(reason).find()
                    ? outOfReach(reason)
                    : RestoreProblem.unreadable(Path.of(name), reason.replaceFirst("^.*?ERROR: ", ""));
        }
    }

    RestoreProblem outOfReach(String reason) {
        return RestoreProblem.undecided(
                BackupError.REPOSITORY_UNREADABLE.with(
                        trial.request().source().describe(), Passwords.hide(reason.replaceFirst("^.*?ERROR: ", ""))),
                "check the name, and verify as the user and with the variables of the backup job");
    }

    /**
     * Takes the newest complete backup before the target, if this machine has the version and the space for it.
     *
     * @param all oldest first
     */
    Listed choose(List<Listed> all) throws IOException {
        Instant target = trial.request().target();
        String source = trial.request().source().describe();
        List<Listed> complete = all.stream().filter(each -> !each.failed()).toList();
        Listed chosen = complete.reversed().stream()
                .filter(each -> target == null || each.end() * 1000 <= target.toEpochMilli())
                .findFirst()
                .orElseThrow(() -> target == null || complete.isEmpty()
                        ? RestoreProblem.broken(
                                BackupError.NO_BACKUP.with(source),
                                "check the name, and read the log of the backup job")
                        : ArchiveRecovery.tooEarly(target));
        trial.results().backup(source + ", backup " + chosen.id());
        if (complete.size() > 1) {
            trial.results()
                    .note("Took %s, the newest of %d backups%s."
                            .formatted(
                                    chosen.id(), complete.size(), target == null ? "" : " that is before the target"));
        }
        if (target == null && all.getLast().failed()) {
            trial.results()
                    .add(
                            RestoreResults.Aspect.NEWEST_BACKUP,
                            RestoreProblem.broken(
                                    BackupError.NEWEST_BACKUP_FAILED.with(
                                            all.getLast().id()),
                                    "read the log of the backup job"));
        }
        PostgresPrograms.exactly(trial.sandbox(), chosen.major());
        trial.sandbox().requireSpace(chosen.bytes());

        Files.createDirectory(tablespaces());
        trial.step("copy");
        return chosen;
    }

    Path data() {
        return trial.sandbox().copy().resolve("data");
    }

    Path tablespaces() {
        return trial.sandbox().copy().resolve("tablespaces");
    }
}
