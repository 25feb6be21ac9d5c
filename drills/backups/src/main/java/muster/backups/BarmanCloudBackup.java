package muster.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The newest backup that barman-cloud, and so CloudNativePG, has written to S3. The credentials are those that boto3 finds. */
record BarmanCloudBackup(TrialRestore trial, BackupSource.Bucket bucket) {
    void restore() throws IOException {
        trial.results().kind("barman-cloud backup");
        RepositoryTool tool = new RepositoryTool(trial, true);
        Path restore = trial.sandbox().require("barman-cloud-restore", "barman-cli-cloud");
        BarmanCatalog catalog = BarmanCatalog.read(tool, restore, command("cloud"));
        catalog.restore(tool, command(restore.toString()));
        String walRestore = restore.resolveSibling("barman-cloud-wal-restore").toString();
        new ArchiveRecovery(trial)
                .verifyFiles("backup_manifest")
                .recover(Optional.of(WalArchive.of(
                        catalog.wal(),
                        (name, target) -> tool.fetch(name, command(walRestore, name, target.toString())))));
    }

    private List<String> command(String first, String... last) {
        List<String> command = new ArrayList<>(List.of(first));
        if (!bucket.endpoint().isEmpty()) {
            command.add("--endpoint-url=" + bucket.endpoint());
        }
        command.addAll(List.of(bucket.url(), bucket.server()));
        command.addAll(List.of(last));
        return command;
    }
}
