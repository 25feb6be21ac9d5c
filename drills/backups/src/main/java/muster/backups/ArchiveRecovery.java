package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import muster.backups.RestoreResults.Aspect;
import muster.engine.check.Quantities;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;

/** Takes a physical backup whose files are in {@code /copy/data} and {@code /copy/tablespaces} through recovery and all checks. */
final class ArchiveRecovery {
    private static final DateTimeFormatter CONTROL_TIME =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US).withZone(ZoneOffset.UTC);

    private final TrialRestore trial;
    private final RestoreSandbox sandbox;
    private final RestoreResults results;
    private final PostgresPrograms programs;

    ArchiveRecovery(TrialRestore trial) throws IOException {
        this.trial = trial;
        sandbox = trial.sandbox();
        results = trial.results();
        sandbox.handOverAll();
        programs = programs(sandbox, prepare("link"));
    }

    /** Returns the programs for the content of a {@code PG_VERSION}. */
    static PostgresPrograms programs(RestoreSandbox sandbox, String version) throws IOException {
        return PostgresPrograms.exactly(
                sandbox,
                PostgresMessages.find("^(\\d{1,3})\\b", version)
                        .map(Integer::parseInt)
                        .orElseThrow(() -> RestoreProblem.broken(
                                BackupError.BACKUP_DAMAGED.with("PG_VERSION", "it has no version"))));
    }

    private String prepare(String... words) throws IOException {
        SandboxProcess.Ended ended = sandbox.run(
                RestoreSandbox.shell(ShellCommand.resource(ArchiveRecovery.class, "restored-files.sh", words)));
        if (!ended.ok()) {
            throw RestoreProblem.broken(BackupError.BACKUP_DAMAGED.with("the base backup", ended.reason()));
        }
        return ended.text();
    }

    /**
     * Compares the files with PostgreSQL's manifest, if the backup has one.
     *
     * @param edited files that the backup tool changes when it restores
     */
    ArchiveRecovery verifyFiles(String manifest, String... edited) throws IOException {
        trial.check(Aspect.FILES_INTACT);
        if (Files.notExists(sandbox.copy().resolve("data").resolve(manifest), LinkOption.NOFOLLOW_LINKS)) {
            results.note("The backup has no manifest, so its files were not compared with checksums.");
            return this;
        }
        List<String> command = new ArrayList<>(List.of(
                programs.path("pg_verifybackup"), "--no-parse-wal", "--manifest-path=data/" + manifest, "data"));
        Stream.of(edited).forEach(file -> command.add("--ignore=" + file));
        SandboxProcess.Ended ended = sandbox.run(command);
        // A job may put its log or its checksums beside PG_VERSION.
        List<String> differences = ended.errors().stream()
                .filter(line -> !line.matches(".*: \"[^/]*\" is present on disk but not in the manifest"))
                .map(line -> line.replaceFirst("^pg_verifybackup: \\w+: ", ""))
                .toList();
        if (!ended.ok() && (!differences.isEmpty() || ended.errors().isEmpty())) {
            throw RestoreProblem.broken(BackupError.FILES_DIFFER.with(RestoreResults.some(differences)));
        }
        long summed = Long.parseLong(sandbox.run(List.of("grep", "-c", "\"Checksum\":", "data/" + manifest))
                .text());
        results.holds(
                Aspect.FILES_INTACT,
                summed == 0
                        ? "the sizes match the manifest, which has no checksums"
                        : Quantities.count(summed, "file") + " match the manifest");
        return this;
    }

    void recover(Optional<WalArchive> archive) throws IOException {
        trial.step("replay");
        Instant target = trial.request().target();
        String control = prepare(
                "disarm", programs.path("pg_controldata"), Boolean.toString(archive.isPresent() || target != null));
        PostgresMessages.requireMachineFit(List.of(control), programs);
        if (control.contains("INCREMENTAL FROM LSN")) {
            throw RestoreProblem.undecided(
                    BackupError.BACKUP_NOT_KNOWN.with("it", "an incremental backup"),
                    "join it to its full backup with pg_combinebackup, and verify the result");
        }
        Optional<String> labelled = PostgresMessages.find("START WAL LOCATION: .*file ([0-9A-F]{24})", control);
        if (labelled.isEmpty() && !field("cluster state", control).startsWith("shut down")) {
            results.add(
                    Aspect.FILES_INTACT,
                    RestoreProblem.undecided(BackupError.NO_BACKUP_LABEL.with(), "take the backup with pg_basebackup"));
        }
        Instant checkpoint = CONTROL_TIME.parse(field("Time of latest checkpoint", control), Instant::from);
        if (target != null && target.isBefore(checkpoint)) {
            throw tooEarly(target);
        }
        WalReplay wal = new WalReplay(
                trial,
                archive.orElseGet(() -> WalArchive.of(List.of(), (_, _) -> {})),
                labelled.orElseGet(() -> field("REDO WAL file", control)),
                Long.parseLong(field("Bytes per WAL segment", control)));
        PostgresCopy server = new PostgresCopy(trial, programs);
        boolean started = start(server, wal);
        String log = server.log();
        Optional<Instant> commit = PostgresMessages.find("last completed transaction was at log time (.*)", log)
                .flatMap(BackupDates::parse)
                .filter(checkpoint::isBefore);
        if (!started && target != null && log.contains("before configured recovery target was reached")) {
            archive.flatMap(_ -> wal.gap(log)).ifPresent(gap -> results.add(Aspect.WAL_COMPLETE, gap));
            throw RestoreProblem.broken(
                    BackupError.TARGET_NOT_REACHED.with(target, commit.orElse(checkpoint)),
                    "name a time before that, or leave out --to");
        }
        if (!started) {
            throw target != null && log.contains("stop point is before consistent")
                    ? tooEarly(target)
                    : failure(server, wal);
        }
        if (archive.isPresent()) {
            wal.gap(log)
                    .filter(_ -> target == null)
                    .ifPresentOrElse(
                            gap -> results.add(Aspect.WAL_COMPLETE, gap),
                            () -> results.holds(Aspect.WAL_COMPLETE, wal.describe()));
        } else {
            results.note("Without --wal, the restore ends where the backup does.");
        }
        trial.step("start");
        server.logIn();
        server.firstWrite();
        results.newest(
                commit.orElse(checkpoint),
                false,
                commit.isPresent() ? "the last replayed commit" : "the backup's checkpoint");
        new RestoredDatabases(trial, server).check();
    }

    /** WAL that creates a tablespace needs a folder at the live server's path. The copy gets one of its own there, and goes on. */
    private boolean start(PostgresCopy server, WalReplay wal) throws IOException {
        while (!server.start(wal)) {
            Optional<String> folder = PostgresMessages.find("^directory \"(.*)\" does not exist", server.fatal());
            if (folder.isEmpty()) {
                return false;
            }
            if (!sandbox.provide(Path.of(folder.get()))) {
                throw RestoreProblem.lacks(
                        "a private folder for the new tablespace " + folder.get(),
                        Suggestion.of("take a new base backup, and verify it"));
            }
        }
        return true;
    }

    private static String field(String name, String control) {
        return PostgresMessages.find(name + ": +(.*)", control)
                .filter(_ -> !control.toLowerCase(Locale.ROOT).contains("crc checksum does not match"))
                .orElseThrow(() -> RestoreProblem.broken(
                        BackupError.BACKUP_DAMAGED.with("global/pg_control", "its checksum is wrong")));
    }

    static RestoreProblem tooEarly(Instant target) {
        return RestoreProblem.broken(
                BackupError.TARGET_BEFORE_BACKUP.with(target), "name an older base backup, or a later time");
    }

    private static RestoreProblem failure(PostgresCopy server, WalReplay wal) {
        Optional<String> foreign = PostgresMessages.find("(WAL file is from different database system)", server.log());
        if (foreign.isPresent()) {
            return RestoreProblem.broken(
                    BackupError.SERVER_FAILS.with(wal.furthest() + ": " + foreign.get()),
                    "name the archive of this server; each cluster needs one of its own");
        }
        return server.fatal().matches("could not (locate .* checkpoint record|find redo location).*|WAL ends before .*")
                ? RestoreProblem.broken(
                        BackupError.WAL_OF_BACKUP_MISSING.with(wal.furthest()),
                        "name an archive that has it with --wal, or take a new base backup")
                : RestoreProblem.broken(BackupError.SERVER_FAILS.with(server.fatal()));
    }
}
