package muster.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The newest backup of a server of Barman, with its archived, incoming and streamed WAL. */
record BarmanBackup(TrialRestore trial, String server) {
    void restore() throws IOException {
        trial.results().kind("Barman backup");
        RestoreSandbox sandbox = trial.sandbox();
        RepositoryTool tool = new RepositoryTool(trial, false);
        Path barman = sandbox.require("barman", "barman");
        String configuration = sandbox.scratch().resolve("barman.conf").toString();
        BarmanCatalog catalog = BarmanCatalog.read(tool, barman, List.of("local", server, configuration));
        String id = catalog.restore(
                tool, List.of(barman.toString(), "--config", configuration, "recover", "--get-wal", server));
        new ArchiveRecovery(trial)
                .verifyFiles("backup_manifest." + id, "postgresql.conf", "tablespace_map")
                .recover(Optional.of(WalArchive.inFolders(
                        sandbox, catalog.wal().stream().map(Path::of).toList())));
    }
}
