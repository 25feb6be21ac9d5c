package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Tells the kind of a file or folder by its content, and has it restored. */
final class BackupOnDisk {
    private static final int TAR_MAGIC_AT = 257;

    private final TrialRestore trial;
    private List<Path> archives = List.of();
    private boolean unpacked;

    BackupOnDisk(TrialRestore trial) {
        this.trial = trial;
    }

    void restore(Path path) throws IOException {
        if (!unpacked) {
            trial.results().backup(path.toString());
        }
        if (Files.isRegularFile(path)) {
            restoreFile(path);
        } else if (BaseBackup.isIn(path)) {
            new BaseBackup(trial, archive()).restore(path);
        } else if (DumpBackup.isIn(path)) {
            new DumpBackup(trial).restoreDirectory(path);
        } else if (BackupFolder.entries(path).isEmpty()) {
            throw NoBackup.of(path, "");
        } else {
            BackupFolder folder = new BackupFolder(path);
            if (archives.isEmpty()) {
                archives = folder.archives();
            }
            restore(folder.newest(trial.request(), trial.results()));
        }
    }

    private void restoreFile(Path file) throws IOException {
        try (BackupStream stream = new BackupStream(trial.sandbox(), file)) {
            String head = stream.head();
            boolean tar = head.startsWith("ustar", TAR_MAGIC_AT);
            if (tar && BaseBackup.isMainTar(file)) {
                new BaseBackup(trial, archive()).restoreTars(file);
            } else if (tar && !unpacked && !head.startsWith(DumpBackup.TAR_START)) {
                trial.step("unpack");
                stream.untar("unpacked");
                unpacked = true;
                restore(trial.sandbox().copy().resolve("unpacked"));
            } else if (DumpBackup.begins(head)) {
                new DumpBackup(trial).restore(stream);
            } else if (EtcdSnapshotBackup.begins(head)) {
                new EtcdSnapshotBackup(trial).restore(stream);
            } else {
                throw NoBackup.of(file, head);
            }
        }
    }

    private Optional<WalArchive> archive() throws IOException {
        Path wal = trial.request().wal();
        if (wal == null && archives.size() == 1) {
            wal = archives.getFirst();
            trial.results().note("Took %s as the WAL archive.".formatted(wal));
        }
        return wal == null ? Optional.empty() : Optional.of(WalArchive.inFolders(trial.sandbox(), List.of(wal)));
    }
}
