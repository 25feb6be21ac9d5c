package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.engine.backup.BackupReport;
import muster.engine.backup.BackupRuns;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import org.jspecify.annotations.Nullable;

/** Restores one backup into a throw-away server and checks it. Changes neither the backup nor any live server. */
public final class BackupVerifier {
    private final StateFolder state;
    private final BackupRequest request;
    private volatile @Nullable TrialRestore running;

    public BackupVerifier(StateFolder state, BackupRequest request) {
        this.state = state;
        this.request = request;
    }

    /** Says what it does now. Any thread may ask. */
    public String progress() {
        TrialRestore trial = running;
        return trial == null ? "prepare" : trial.progress();
    }

    /**
     * Returns the report, for which it has created a run's folder. In any case no server is left, and no copy unless it is to be kept.
     *
     * @throws UserException if the restore could not start
     */
    public BackupReport verify() throws IOException, InterruptedException {
        requireUsable(request.wal());
        if (request.source() instanceof BackupSource.OnDisk disk) {
            requireUsable(disk.path());
        }
        Optional<UserQueries> queries =
                request.queries() == null ? Optional.empty() : Optional.of(UserQueries.read(request.queries()));
        RestoreResults results = new RestoreResults(request);
        String kept = null;
        try (CopyFolder folder = new CopyFolder(state, request.workDir());
                RestoreSandbox sandbox = new RestoreSandbox(folder.path(), request.environment())) {
            TrialRestore trial = new TrialRestore(request, sandbox, results, queries);
            running = trial;
            restore(trial);
            if (request.keep()) {
                kept = keep(folder, trial);
            }
        } catch (RestoreProblem problem) {
            TrialRestore trial = running;
            results.add(trial == null ? RestoreResults.Aspect.RESTORES : trial.aspect(), problem);
        } catch (IOException e) {
            requireNotInterrupted();
            throw e;
        }
        requireNotInterrupted();
        return results.report(new BackupRuns(state), kept);
    }

    private void requireUsable(@Nullable Path path) throws IOException {
        if (path == null) {
            return;
        }
        if (Files.notExists(path)) {
            throw new UserException(
                    BackupError.NO_SUCH_BACKUP.with(path), "check the path, and that its disk is mounted");
        }
        if (request.workDir().toRealPath().startsWith(path.toRealPath())) {
            throw UserException.usage(
                    BackupError.WORK_DIR_IN_BACKUP.with(request.workDir()), "name another folder with --work-dir");
        }
    }

    private void restore(TrialRestore trial) throws IOException, InterruptedException {
        try {
            switch (request.source()) {
                case BackupSource.OnDisk disk -> new BackupOnDisk(trial).restore(disk.path());
                case BackupSource.Stanza stanza -> new PgBackRestBackup(trial, stanza.name()).restore();
                case BackupSource.BarmanServer server -> new BarmanBackup(trial, server.name()).restore();
                case BackupSource.Bucket bucket -> new BarmanCloudBackup(trial, bucket).restore();
            }
        } catch (RestoreProblem problem) {
            trial.results().add(trial.aspect(), problem);
        } catch (IOException e) {
            trial.sandbox().requireNotFull();
            throw e;
        }
        requireNotInterrupted();
        trial.sandbox().requireNotFull();
    }

    private static void requireNotInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static String keep(CopyFolder folder, TrialRestore trial) throws IOException {
        Path script = folder.path().resolve("open");
        List<String> command = trial.sandbox().confined(trial.opener());
        // Without the first word, setsid, Ctrl-C ends it.
        Files.writeString(
                script,
                ShellCommand.of("exec", "env", "-i")
                                .with(command.subList(1, command.size()))
                                .text() + " \"$@\"\n");
        folder.keep();
        return ShellCommand.of("sh", script.toString()).text();
    }
}
