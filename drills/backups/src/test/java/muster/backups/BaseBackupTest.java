package muster.backups;

import static muster.backups.BackupFixture.assertCause;
import static muster.backups.BackupFixture.assertHolds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The source runs throughout. It archives, has tablespaces, subscribes to itself, and has no role postgres. */
@Tag("backups")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BaseBackupTest {
    private final BackupFixture source = new BackupFixture();
    private final Instant between;
    private final Map<String, String> names = new HashMap<>();

    BaseBackupTest() throws Exception {
        source.with("PGUSER", "admin").start("cp %p $HOME/wal/%f").sh("""
            sql 'CREATE PUBLICATION nothing' postgres
            sql "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')" postgres
            sql "CREATE SUBSCRIPTION feed CONNECTION 'host=127.0.0.1 port=$PGPORT user=admin dbname=postgres' PUBLICATION nothing WITH (create_slot = false)"
            until grep -q application_name=feed log; do sleep 0.1; done
            pg_basebackup -c fast -N -D plain -X none -R -T "$HOME/space=$HOME/plain-space"
            pg_basebackup -c fast -N -D tars -Ft -Z1
            """);
        names.put("OWN", source.sh("sed -n 's/.*(file \\(.*\\))/\\1/p' plain/backup_label"));
        names.put("INDEX", source.sh("sql \"SELECT pg_relation_filepath('orders_pkey')\""));
        source.sh("order");
        between = Instant.now();
        names.put("MIDDLE", source.sh("order"));
        names.put(
                "LAST",
                source.sh(
                        "mkdir later; sql \"CREATE TABLESPACE later LOCATION '$HOME/later'\"; sql 'CREATE TABLE empty () TABLESPACE later'; order; sql CHECKPOINT"));
        names.forEach(source::with);
    }

    @AfterAll
    void stop() throws IOException {
        source.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "tars"})
    void restore_replaysAll_andLeavesTheSourceAlone(String backup) throws Exception {
        String folders = "plain plain-space tars wal space later";
        String before = source.checksum(folders) + source.sh("grep -c application_name=feed log");
        BackupReport report = source.verify(backup, "wal=wal");
        assertHolds(report, 1003);
        assertThat(Objects.requireNonNull(report.figures().age()).newest()).isBetween(between, report.started());
        assertThat(source.checksum(folders) + source.sh("grep -c application_name=feed log"))
                .isEqualTo(before);
    }

    @Test
    void tarAlone_endsWithTheBackup() throws Exception {
        assertHolds(source.verify("tars/base.tar.gz"), 1000);
    }

    @Test
    void folder_findsItsArchive_withCompressedAndUnfinishedWal() throws Exception {
        source.sh(
                "mkdir all; tar -cf all/base-2020-01-02.tar tars; : >all/base-2020-01-01.tar; cp -r wal all; cd all/wal; zstd --rm $MIDDLE; gzip <$LAST | head -c -20 >$LAST.gz.partial; rm $LAST");
        assertHolds(source.verify("all"), 1003);
    }

    @Test
    void target_isReachedExactly_orBroken() throws Exception {
        assertHolds(source.verify("plain", "wal=wal", "to=" + between), 1001);
        assertCause(
                source.verify("plain", "wal=wal", "to=" + Instant.now()),
                VerdictKind.BROKEN,
                BackupError.TARGET_NOT_REACHED,
                "latest");
        assertCause(
                source.verify("plain", "wal=wal", "to=2020-01-01T00:00:00Z"),
                VerdictKind.BROKEN,
                BackupError.TARGET_BEFORE_BACKUP,
                "older");
    }

    @Test
    void newTimeline_isFollowed_onlyWithItsHistory() throws Exception {
        try (BackupFixture promoted = new BackupFixture()) {
            promoted.start("cp %p $HOME/wal/%f").sh("""
                pg_basebackup -c fast -N -D tars -Ft; order
                touch live/standby.signal; pg_ctl -D live -l log restart; pg_ctl -D live promote; order; order
                """);
            assertHolds(promoted.verify("tars", "wal=wal"), 1003);
            promoted.sh("touch wal/000000010000000100000000");
            assertCause(
                    promoted.verify("tars", "wal=wal"),
                    VerdictKind.UNDECIDED,
                    BackupError.TIMELINE_ABANDONED,
                    "timeline 2");
            promoted.sh("rm wal/*.history");
            assertCause(
                    promoted.verify("tars", "wal=wal"),
                    VerdictKind.BROKEN,
                    BackupError.WAL_MISSING,
                    "00000002.history");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
        plain ¦ flip b/$INDEX 9000 ¦ BROKEN ¦ FILES_DIFFER ¦ INDEX
        plain ¦ rm b/backup_manifest; flip b/$INDEX 16000 ¦ BROKEN ¦ DATA_CORRUPT ¦ orders_pkey
        plain ¦ rm b/global/pg_control ¦ BROKEN ¦ BACKUP_DAMAGED ¦ pg_control
        plain ¦ echo 99 >b/PG_VERSION ¦ UNDECIDED ¦ MACHINE_LACKS ¦ postgresql-99
        plain ¦ rm b/backup_*; cp w/$OWN b/pg_wal ¦ UNDECIDED ¦ NO_BACKUP_LABEL ¦ pg_basebackup
        plain ¦ rm w/$OWN ¦ BROKEN ¦ WAL_OF_BACKUP_MISSING ¦ OWN
        plain ¦ rm w/$MIDDLE ¦ BROKEN ¦ WAL_MISSING ¦ MIDDLE
        plain ¦ flip w/$LAST 70 ¦ BROKEN ¦ WAL_DAMAGED ¦ LAST
        plain ¦ truncate -s 9000 w/$MIDDLE ¦ BROKEN ¦ SERVER_FAILS ¦ MIDDLE
        plain ¦ gzip w/$MIDDLE; truncate -s 300 w/$MIDDLE.gz ¦ BROKEN ¦ WAL_DAMAGED ¦ MIDDLE
        tars ¦ rm w/* ¦ BROKEN ¦ ARCHIVE_BEHIND ¦ archive
        tars ¦ rm b/[0-9]* ¦ BROKEN ¦ BACKUP_DAMAGED ¦ tablespace
        tars ¦ truncate -s 900000 b/base.tar.gz ¦ BROKEN ¦ BACKUP_CUT ¦ base.tar.gz
        """)
    void damage_isNamed(String backup, String damage, VerdictKind verdict, BackupError cause, String named)
            throws Exception {
        source.sh("rm -rf b w; cp -a %s b; cp -a wal w; %s".formatted(backup, damage));
        assertCause(source.verify("b", "wal=w"), verdict, cause, names.getOrDefault(named, named));
    }
}
