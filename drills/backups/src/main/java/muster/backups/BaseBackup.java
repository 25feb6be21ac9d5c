package muster.backups;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What {@code pg_basebackup} writes in its plain or tar format, or a copy of a data directory. */
final class BaseBackup {
    private static final Pattern TAR = Pattern.compile("(base|pg_wal|\\d{1,10})\\.(tgz|tar(\\.(gz|zst|lz4|xz|bz2))?)");
    private static final String MANIFEST = "backup_manifest";

    private final TrialRestore trial;
    private final RestoreSandbox sandbox;
    private final Optional<WalArchive> archive;
    private final Path data;

    BaseBackup(TrialRestore trial, Optional<WalArchive> archive) {
        this.trial = trial;
        this.archive = archive;
        sandbox = trial.sandbox();
        data = sandbox.copy().resolve("data");
    }

    static boolean isIn(Path folder) throws IOException {
        // The folder of each database has a PG_VERSION too.
        return BackupFolder.entries(folder).stream()
                        .anyMatch(entry -> isMainTar(entry)
                                || Stream.of("backup_label", MANIFEST, "pg_xact")
                                        .anyMatch(entry::endsWith))
                || (Files.exists(folder.resolve("PG_VERSION"))
                        && !folder.toString().matches(".*/PG_\\d+_\\d+/\\d+"));
    }

    static boolean isMainTar(Path file) {
        Matcher name = TAR.matcher(file.getFileName().toString());
        return name.matches() && name.group(1).equals("base");
    }

    /** Adds up the files of a folder, and throws if the user may not read one. */
    static long size(Path folder) throws IOException {
        long bytes = 0;
        for (Path entry : BackupFolder.entries(folder)) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                bytes += size(entry);
            } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                if (!Files.isReadable(entry)) {
                    throw new AccessDeniedException(entry.toString());
                }
                bytes += Files.size(entry);
            }
        }
        return bytes;
    }

    void restore(Path folder) throws IOException {
        Optional<Path> tar = BackupFolder.entries(folder).stream()
                .filter(BaseBackup::isMainTar)
                .findFirst();
        if (tar.isPresent()) {
            restoreTars(tar.get());
            return;
        }
        boolean unpacked = folder.startsWith(sandbox.copy());
        trial.results().kind(unpacked ? "tar base backup" : "plain base backup");
        if (unpacked) {
            Files.move(folder, data);
        } else {
            copyFiles(folder);
        }
        new ArchiveRecovery(trial).verifyFiles(MANIFEST).recover(archive);
    }

    private void copyFiles(Path folder) throws IOException {
        if (Files.isRegularFile(folder.resolve("PG_VERSION"))) {
            try (BackupStream version = new BackupStream(sandbox, folder.resolve("PG_VERSION"))) {
                ArchiveRecovery.programs(sandbox, version.head());
            }
        }
        trial.step("copy");
        copy(folder, data);
        Path wal = folder.resolve("pg_wal");
        if (Files.isSymbolicLink(wal) && Files.isDirectory(wal.resolve("archive_status"))) {
            Files.delete(data.resolve("pg_wal"));
            copy(wal, data.resolve("pg_wal"));
        }
        Path links = folder.resolve("pg_tblspc");
        for (Path link : Files.isDirectory(links) ? BackupFolder.entries(links) : List.<Path>of()) {
            if (Files.isSymbolicLink(link)) {
                copyTablespace(link);
            }
        }
    }

    /** Takes only what belongs to a tablespace, wherever the link leads. */
    private void copyTablespace(Path link) throws IOException {
        if (Files.notExists(link)) {
            throw RestoreProblem.broken(
                    BackupError.BACKUP_DAMAGED.with(
                            "pg_tblspc/" + link.getFileName(), "there is no " + Files.readSymbolicLink(link)),
                    "keep the tablespace's folder with the backup, or use pg_basebackup --format=tar");
        }
        trial.results().note("The tablespace %s was read from %s.".formatted(link.getFileName(), link.toRealPath()));
        Path target =
                Files.createDirectories(sandbox.copy().resolve("tablespaces").resolve(link.getFileName()));
        for (Path version : BackupFolder.entries(link)) {
            if (version.getFileName().toString().startsWith("PG_") && !Files.isSymbolicLink(version)) {
                copy(version, target.resolve(version.getFileName()));
            }
        }
    }

    private void copy(Path from, Path to) throws IOException {
        sandbox.requireSpace(Files.isDirectory(from) ? size(from) : Files.size(from));
        SandboxProcess.Ended ended = sandbox.tool(
                        List.of(
                                "cp",
                                "-RHT",
                                "--no-preserve=mode",
                                "--remove-destination",
                                from.toString(),
                                to.toString()),
                        false)
                .finish();
        if (!ended.ok()) {
            throw RestoreProblem.unreadable(from, ended.reason());
        }
    }

    /** Restores {@code base.tar} with the tars and the manifest beside it. */
    void restoreTars(Path main) throws IOException {
        trial.step("unpack");
        trial.results().kind("tar base backup");
        untar(main, "data");
        // A job may have packed the backup's folder, and not its content.
        List<Path> top = BackupFolder.entries(data);
        if (top.size() == 1 && Files.isDirectory(top.getFirst())) {
            Files.move(
                    Files.move(top.getFirst(), data.resolveSibling("inner")),
                    data,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        for (Path file : BackupFolder.entries(Objects.requireNonNull(main.getParent()))) {
            Matcher name = TAR.matcher(file.getFileName().toString());
            if (name.matches() && !isMainTar(file)) {
                untar(file, (name.group(1).equals("pg_wal") ? "data/" : "tablespaces/") + name.group(1));
            } else if (file.endsWith(MANIFEST)) {
                copy(file, data.resolve(MANIFEST));
            }
        }
        new ArchiveRecovery(trial).verifyFiles(MANIFEST).recover(archive);
    }

    private void untar(Path file, String folder) throws IOException {
        try (BackupStream stream = new BackupStream(sandbox, file)) {
            if (stream.head().isEmpty()) {
                throw NoBackup.of(file, "");
            }
            stream.untar(folder);
        }
    }
}
