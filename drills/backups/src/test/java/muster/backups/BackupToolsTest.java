package muster.backups;

import static muster.backups.BackupFixture.assertCause;
import static muster.backups.BackupFixture.assertHolds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups that pgBackRest, Barman and barman-cloud have taken of a server that still runs. */
class BackupToolsTest {
    @Test
    @Tag("backups")
    void pgBackRest() throws Exception {
        try (BackupFixture source = new BackupFixture()) {
            source.with("PGBACKREST_CONFIG", source.path("conf")).sh("""
                mkdir -p spool/archive/main; echo live >spool/archive/main/kept
                printf '%s\\n' [global] repo1-path=$HOME/repo spool-path=$HOME/spool lock-path=$HOME/lock log-level-file=off start-fast=y compress-type=none delta=y archive-async=y \\
                  [main] pg1-path=$HOME/live pg1-socket-path=$HOME pg1-port=$PGPORT pg1-user=postgres >conf
                """);
            source.start("pgbackrest --stanza=main archive-push %p").sh("pgbackrest --stanza=main stanza-create");
            BackupSource stanza = new BackupSource.Stanza("main");
            assertCause(source.verify(stanza), VerdictKind.BROKEN, BackupError.NO_BACKUP, "main");
            assertCause(
                    source.verify(new BackupSource.Stanza("other")),
                    VerdictKind.UNDECIDED,
                    BackupError.REPOSITORY_UNREADABLE,
                    "other");
            source.sh("pgbackrest --stanza=main backup; pgbackrest --stanza=main backup --type=incr");
            assertRestores(
                    source, stanza, "repo spool/archive/main/kept space", "find repo -name \"$SEGMENT-*\" -delete");
            source.sh("flip repo/backup/main/*F/pg_data/base/1/1259 5000");
            assertCause(source.verify(stanza), VerdictKind.BROKEN, BackupError.BACKUP_DAMAGED, "base/1/1259");
        }
    }

    @Test
    @Tag("backups")
    void barman() throws Exception {
        try (BackupFixture source = new BackupFixture()) {
            source.with("BARMAN_CONFIG_FILE", source.path("conf"))
                    .with("SEGMENT_MB", 16)
                    .sh("""
                mkdir -p repo/main/incoming
                printf '%s\\n' [barman] barman_user=$(id -un) barman_home=$HOME/repo log_file=$HOME/repo/log compression=gzip immediate_checkpoint=true \\
                  "pre_recovery_retry_script=exit 63" [main] "conninfo=host=$HOME port=$PGPORT user=postgres dbname=shop" backup_method=postgres archiver=on >conf
                """);
            source.start("cp %p $HOME/repo/main/incoming/%f")
                    .sh("barman switch-wal --force --archive main; barman backup --wait main");
            BackupSource server = new BackupSource.BarmanServer("main");
            assertCause(
                    source.verify(new BackupSource.BarmanServer("other")),
                    VerdictKind.UNDECIDED,
                    BackupError.REPOSITORY_UNREADABLE,
                    "main");
            assertRestores(source, server, "repo space", "barman archive-wal main; rm repo/main/wals/*/$SEGMENT");
            source.sh(
                    "flip repo/main/base/*/data/base/1/1259 5000; cd repo/main/base; sed s/=DONE/=FAILED/ */backup.info >backup.info; mkdir 20990101T000000; mv backup.info 2099*");
            BackupReport report = source.verify(server);
            assertCause(report, VerdictKind.BROKEN, BackupError.FILES_DIFFER, "base/1/1259");
            assertCause(report, VerdictKind.BROKEN, BackupError.NEWEST_BACKUP_FAILED, "2099");
        }
    }

    @Test
    @Tag("s3")
    void barmanCloud() throws Exception {
        try (BackupFixture source = new BackupFixture()) {
            int port = BackupFixture.freePort();
            String endpoint = "http://127.0.0.1:" + port;
            source.with("AWS_ACCESS_KEY_ID", "muster")
                    .with("AWS_SECRET_ACCESS_KEY", BackupFixture.SECRET)
                    .with("AWS_MAX_ATTEMPTS", 1)
                    .with("S3", endpoint);
            StringBuilder ports = new StringBuilder("-s3.port=" + port);
            for (String name : List.of(
                    "master.port",
                    "master.port.grpc",
                    "volume.port",
                    "volume.port.grpc",
                    "filer.port",
                    "filer.port.grpc",
                    "s3.port.grpc")) {
                ports.append(" -%s=%d".formatted(name, BackupFixture.freePort()));
            }
            Process s3 = source.spawn("""
                mkdir s3; exec weed server -s3 -dir=s3 -ip=127.0.0.1 -ip.bind=127.0.0.1 -s3.ip.bind=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=64 -volume.max=30 %s \\
                  $(weed server -h 2>&1 | sed -n 's/^ *\\(-s3.port.iceberg\\) .*/\\1=0/p') >s3.log 2>&1
                """.formatted(ports));
            BackupSource bucket = new BackupSource.Bucket("s3://backups/cnpg", "shop", endpoint);
            try {
                source.sh("for try in $(seq 60); do %s && exit; sleep 2; done; cat s3.log; false"
                        .formatted(inBucket("b.create()")));
                source.start("barman-cloud-wal-archive --gzip --endpoint-url $S3 s3://backups/cnpg shop %p")
                        .sh(
                                "barman-cloud-backup --gzip --immediate-checkpoint --endpoint-url $S3 s3://backups/cnpg shop");
                assertRestores(
                        source,
                        bucket,
                        "space",
                        inBucket("[o.delete() for o in b.objects.all() if '$SEGMENT' in o.key]"));
                assertThat(source.sh(inBucket("print([o.key for o in b.objects.all()])")))
                        .contains("data.tar.gz")
                        .doesNotContain(".history");
                source.sh(inBucket(
                        "[o.put(Body=o.get()['Body'].read(900000)) for o in b.objects.all() if 'data.tar' in o.key]"));
                assertCause(source.verify(bucket), VerdictKind.BROKEN, BackupError.BACKUP_CUT, "cut");
                source.with("AWS_SECRET_ACCESS_KEY", "wrong");
                assertCause(
                        source.verify(bucket), VerdictKind.UNDECIDED, BackupError.REPOSITORY_UNREADABLE, "Signature");
            } finally {
                s3.destroy();
                s3.waitFor();
            }
            assertCause(source.verify(bucket), VerdictKind.UNDECIDED, BackupError.REPOSITORY_UNREADABLE, "connect");
        }
    }

    private static String inBucket(String python) {
        return "/usr/bin/python3 -c \"import boto3; b = boto3.resource('s3', endpoint_url='$S3').Bucket('backups'); %s\""
                .formatted(python);
    }

    /** Restores to the end and to a time, with no change to the live folders; then with a gap. */
    private static void assertRestores(BackupFixture source, BackupSource backup, String live, String deleteSegment)
            throws Exception {
        source.sh("sleep 1; order");
        Instant between = Instant.now();
        String segment = source.sh("order");
        source.with("SEGMENT", segment).sh("order; sql CHECKPOINT");
        String before = source.checksum(live);
        assertHolds(source.verify(backup), 1003);
        assertHolds(source.verify(backup, "to=" + between), 1001);
        assertThat(source.checksum(live)).isEqualTo(before);
        source.sh(deleteSegment);
        assertCause(source.verify(backup), VerdictKind.BROKEN, BackupError.WAL_MISSING, segment);
    }
}
