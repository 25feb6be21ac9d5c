package muster.backups;

import static muster.backups.BackupFixture.assertCause;
import static muster.backups.BackupFixture.assertHolds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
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
class DumpBackupTest {
    private final BackupFixture source = new BackupFixture();

    DumpBackupTest() throws Exception {
        source.start("true").sh("pg_dump >shop.sql; pg_dump -Fc >shop.dump");
    }

    @AfterAll
    void stop() throws IOException {
        source.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gzip <shop.sql >b",
                "pg_dump -Fc | xz -0 >b",
                "pg_dump -Ft | bzip2 >b",
                "pg_dump -Fd -f b",
                "pg_dumpall --clean | zstd >b",
                "pg_dump --clean --create --quote-all-identifiers | lz4 >b",
                "pg_dump --clean --inserts >b",
                "pg_dump -Fd -f d && tar -czf b d",
                "(printf '\\357\\273\\277'; sed 's/$/\\r/' shop.sql) >b"
            })
    void soundDump_holds_whateverItsName(String job) throws Exception {
        source.sh("rm -rf b; " + job);
        String before = source.checksum("b");
        assertHolds(source.verify("b"), 1000);
        assertThat(source.checksum("b")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '`', textBlock = """
        sed '/ADD CONSTRAINT/q' shop.sql >b ¦ BROKEN ¦ BACKUP_CUT ¦ closes
        pg_dumpall | sed '/dump complete/q' >b ¦ BROKEN ¦ BACKUP_CUT ¦ closes
        gzip <shop.sql | head -c -9 >b ¦ BROKEN ¦ BACKUP_CUT ¦ gzip
        head -c -500 shop.dump >b ¦ BROKEN ¦ BACKUP_CUT ¦ end of file
        pg_dump -Fd -f b; rm b/[0-9]* ¦ BROKEN ¦ BACKUP_DAMAGED ¦ .dat
        gzip <shop.sql >b; flip b 2000 ¦ BROKEN ¦ BACKUP_DAMAGED ¦ gzip
        gzip </dev/null >b ¦ BROKEN ¦ BACKUP_EMPTY ¦ pipefail
        pg_dump absent 2>&1 | gzip >b ¦ BROKEN ¦ BACKUP_HAS_MESSAGE ¦ absent
        pg_dump -v >b 2>&1 ¦ BROKEN ¦ BACKUP_HAS_MESSAGE ¦ 2>&1
        sed 's/$/\\r/' shop.dump >b ¦ BROKEN ¦ BACKUP_THROUGH_TERMINAL ¦ exec
        iconv -t UTF-16 shop.sql >b ¦ BROKEN ¦ BACKUP_IN_UTF16 ¦ --file
        head -c 9999 /dev/zero >b ¦ BROKEN ¦ BACKUP_IS_ZEROS ¦ disk
        sed 's/^77\\t/s3cret\\t/' shop.sql >b ¦ BROKEN ¦ DUMP_FAILS ¦ orders, line 77
        sed 's/KEY (id)/KEY (item)/' shop.sql >b ¦ BROKEN ¦ DUMP_FAILS ¦ orders_pkey
        echo Salted__1234 >b ¦ UNDECIDED ¦ BACKUP_ENCRYPTED ¦ decrypt
        pg_dump postgres >b ¦ UNDECIDED ¦ NO_DATA ¦ no tables
        pg_dump --schema-only >b ¦ UNDECIDED ¦ NO_DATA ¦ no rows
        pg_dump --data-only >b ¦ UNDECIDED ¦ DUMP_WITHOUT_SCHEMA ¦ --data-only
        sed 's/database version [0-9]*/database version 99/' shop.sql >b ¦ UNDECIDED ¦ MACHINE_LACKS ¦ postgresql-99
        sed '/^CREATE TABLE/i CREATE EXTENSION absent;' shop.sql >b ¦ UNDECIDED ¦ MACHINE_LACKS ¦ extension absent
        pg_dump -C | sed "s/LOCALE = 'C'/LOCALE = 'xx_XX.utf8'/" >b ¦ UNDECIDED ¦ MACHINE_LACKS ¦ localedef -i xx_XX
        """)
    void failedJob_isNamed(String job, VerdictKind verdict, BackupError cause, String named) throws Exception {
        source.sh("rm -rf b; " + job);
        assertCause(source.verify("b"), verdict, cause, named);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
        SELECT item, id > 1 FROM orders ¦ BROKEN ¦ returns false
        SELECT * FROM orders WHERE id < 0 ¦ BROKEN ¦ returns no row
        SELECT count(*) FROM orders WHERE id < 0 ¦ BROKEN ¦ returns 0
        SELECT max(id) > 0 FROM orders WHERE id < 0 ¦ BROKEN ¦ returns NULL
        SELECT item::int FROM orders ¦ BROKEN ¦ fails
        SELEC 1 ¦ UNDECIDED ¦ fails
        """)
    void failedQuery_isNamedByItsLine(String query, VerdictKind verdict, String result) throws Exception {
        Files.writeString(
                source.path("checks.sql"),
                "\uFEFF\\c shop\r\nSET work_mem = '8MB'; SELECT * FROM orders;\r\n-- it's next\r\n" + query);
        assertCause(
                source.verify("shop.dump", "query=checks.sql"),
                verdict,
                BackupError.QUERY_FAILS,
                "checks.sql:4 " + result);
    }

    @Test
    void rpo_holdsOnlyByATimeInTheDump() throws Exception {
        source.sh("cp shop.sql shop-2020-01-01.sql; touch -d 2020-01-01 shop.dump");
        assertHolds(source.verify("shop.dump", "rpo=PT1H", "rto=PT1H", "preload=pg_stat_statements"), 1000);
        assertCause(source.verify("shop.sql", "rpo=PT1H"), VerdictKind.UNDECIDED, BackupError.AGE_UNKNOWN, "--verbose");
        BackupReport old = source.verify("shop-2020-01-01.sql", "rpo=PT1H", "rto=PT0.001S");
        assertCause(old, VerdictKind.BROKEN, BackupError.RPO_EXCEEDED, "at least");
        assertCause(old, VerdictKind.BROKEN, BackupError.RTO_EXCEEDED, "RTO");
    }

    @Test
    void codeInADump_reachesNothingOfTheUser() throws Exception {
        source.sh("""
            chmod 755 .; mkdir -m 777 open
            grep -v 'restrict ' shop.sql >code.sql
            cat >>code.sql <<END
            \\\\! touch $HOME/open/by-psql; echo >>$HOME/code.sql; echo >>/dev/stdin
            \\\\! psql -h 127.0.0.1 -p $PGPORT -U from_copy -c ''; psql -h $HOME -p $PGPORT -U from_copy -c ''
            CREATE TABLE public.seen (line text);
            COPY public.seen FROM PROGRAM 'touch $HOME/open/by-server; ls $HOME /home; printenv PGPORT; grep -c : /proc/net/dev; [ \\$(id -u) = 0 ] || echo ordinary';
            END
            chmod 666 code.sql
            echo "SELECT string_agg(line, ' ') = '1 ordinary' FROM seen" >seen.sql
            """);
        String before = source.checksum("open code.sql");
        assertHolds(source.verify("code.sql", "query=seen.sql"), 1002);
        assertThat(source.checksum("open code.sql")).isEqualTo(before);
        assertThat(source.path("log")).content().doesNotContain("from_copy");
    }
}
