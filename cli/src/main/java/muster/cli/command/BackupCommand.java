package muster.cli.command;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import muster.backups.BackupRequest;
import muster.backups.BackupVerifier;
import muster.backups.CopyFolder;
import muster.cli.context.SignalCancellation;
import muster.cli.flags.BackupFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.run.BackupRunFiles;
import muster.cli.screen.LiveLine;
import muster.engine.backup.BackupReport;
import muster.engine.error.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code muster backup}. */
@Command(
        name = "backup",
        description = "Find out whether a backup restores.",
        subcommands = BackupCommand.Verify.class,
        footer = {"", "  muster backup verify shop.sql.gz"})
public final class BackupCommand extends MusterCommand {
    @Override
    public Integer call() {
        spec().commandLine().usage(stdout());
        return Exit.OK;
    }

    /** {@code muster backup verify}. */
    @Command(
            name = "verify",
            description = "Restore a backup into a throw-away server, and check it.",
            footer = {
                "",
                "Takes any format of pg_dump, pg_dumpall and pg_basebackup, and snapshots of",
                "etcd and K3s, also compressed. Of a folder of backups, it takes the newest.",
                "Changes neither the backup nor a live server.",
                "",
                "Exit: 0 holds, 1 broken, 2 undecided, 3 could not start.",
                "",
                "  muster backup verify shop.sql.gz --query checks.sql",
                "  muster backup verify /backup/base --wal /backup/wal --rpo 1h --rto 15m",
                "  muster backup verify --pgbackrest main",
                "  muster backup verify --barman-cloud s3://backups/cnpg shop"
            })
    public static final class Verify extends MusterCommand {
        private static final int LOG_PERIOD_SECONDS = 10;

        @Mixin
        private BackupFlags flags = new BackupFlags();

        @Mixin
        private OutputFlags format = new OutputFlags();

        BackupRequest request() {
            return flags.request(context());
        }

        @Override
        public Integer call() throws IOException {
            BackupVerifier verifier = new BackupVerifier(state(), request());
            CopyFolder.left(state())
                    .forEach(copy ->
                            notice("An earlier copy is still in %s.\nTo delete it: muster heal".formatted(copy)));
            BackupRunFiles run = new BackupRunFiles(context(), verify(verifier));
            run.write();
            state().markLatest(run.folder());
            run.print(format);
            return run.report().exit();
        }

        private BackupReport verify(BackupVerifier verifier) throws IOException {
            long began = System.nanoTime();
            Supplier<String> progress = () -> "  %d s  %s"
                    .formatted(Duration.ofNanos(System.nanoTime() - began).toSeconds(), verifier.progress());
            SignalCancellation signals = SignalCancellation.thisThread();
            try (signals;
                    LiveLine line = context().liveLine();
                    ScheduledExecutorService log = Executors.newSingleThreadScheduledExecutor()) {
                line.set(progress);
                if (!terminal().live()) {
                    var _ = log.scheduleAtFixedRate(
                            () -> notice(progress.get()), LOG_PERIOD_SECONDS, LOG_PERIOD_SECONDS, TimeUnit.SECONDS);
                }
                return verifier.verify();
            } catch (InterruptedException e) {
                throw signals.refusal("the copy is deleted", context().typed().suggestion(), e);
            }
        }
    }
}
