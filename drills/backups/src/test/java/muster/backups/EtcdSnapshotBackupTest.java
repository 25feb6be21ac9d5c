package muster.backups;

import static muster.backups.BackupFixture.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("backups")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdSnapshotBackupTest {
    private final BackupFixture source = new BackupFixture();

    EtcdSnapshotBackupTest() throws Exception {
        source.with("ETCDCTL_ENDPOINTS", "http://127.0.0.1:" + BackupFixture.freePort())
                .with("PEER", "http://127.0.0.1:" + BackupFixture.freePort())
                .with("LEASE", LeaseRenewalTest.LEASE)
                .sh("""
            etcd --data-dir=etcd --max-txn-ops=1000 --listen-client-urls=$ETCDCTL_ENDPOINTS --advertise-client-urls=$ETCDCTL_ENDPOINTS --listen-peer-urls=$PEER >log 2>&1 &
            trap 'kill $!' EXIT
            until etcdctl get nothing; do sleep 0.1; done
            etcdctl snapshot save empty
            (echo; seq -f 'put /registry/secrets/default/s3cret%g s3cret' 996; seq -f 'put /registry/minions/n%g node' 3; echo; echo) | etcdctl txn >/dev/null
            echo "$LEASE" | base64 -d | etcdctl put /registry/leases/kube-node-lease/n1
            etcdctl snapshot save sound
            etcdctl user add root:s3cret; etcdctl auth enable
            etcdctl --user root:s3cret snapshot save locked-1766790000
            """);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(source.path("sound.zip")))) {
            zip.putNextEntry(new ZipEntry("etcd-snapshot-n1-1766790000"));
            Files.copy(source.path("sound"), zip);
        }
        Files.setOwner(source.path("sound.zip"), Files.getOwner(source.path("sound")));
    }

    @AfterAll
    void stop() throws IOException {
        source.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sound", "sound.zip"})
    void snapshot_isCounted_andDatedByItsLeases(String name) throws Exception {
        BackupReport report = source.verify(name);
        assertThat(report.verdict()).as(report.sentence()).isEqualTo(VerdictKind.HOLDS);
        assertThat(report.figures().contents()).isEqualTo(Map.of("key", 1000L, "Secret", 996L, "node", 3L));
        assertThat(report.verdicts().getLast().measured()).startsWith("revision 3,");
        assertThat(Objects.requireNonNull(report.figures().age()).newest()).isEqualTo(LeaseRenewalTest.RENEWED);
    }

    @Test
    void snapshotWithALogin_restores_andIsDatedByItsName() throws Exception {
        BackupReport report = source.verify("locked-1766790000");
        assertThat(report.verdict()).as(report.sentence()).isEqualTo(VerdictKind.HOLDS);
        assertThat(Objects.requireNonNull(report.figures().age()).newest())
                .isEqualTo(Instant.ofEpochSecond(1_766_790_000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
        cp sound b; flip b $(($(wc -c <b) - 1)) ¦ BROKEN ¦ BACKUP_DAMAGED ¦ SHA-256
        head -c 32768 sound >b ¦ BROKEN ¦ BACKUP_CUT ¦ 32 768
        head -c -100 sound.zip >b ¦ BROKEN ¦ BACKUP_CUT ¦ b is
        cp sound.zip b; flip b 2000 ¦ BROKEN ¦ BACKUP_DAMAGED ¦ b is
        cp etcd/member/snap/db b ¦ UNDECIDED ¦ NO_CHECKSUM ¦ snapshot save
        cp empty b ¦ UNDECIDED ¦ NO_DATA ¦ keys
        """)
    void damage_isNamed(String damage, VerdictKind verdict, BackupError cause, String named) throws Exception {
        source.sh(damage);
        assertCause(source.verify("b"), verdict, cause, named);
    }
}
