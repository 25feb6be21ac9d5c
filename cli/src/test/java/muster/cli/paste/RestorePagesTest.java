package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.lab.Lab;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.pages.runbook.SiteKind;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pastes the pages that restore a backup: on Debian with tars and compressed WAL, and in the lab with plain files on its second server. */
final class RestorePagesTest {
    private static final String ROWS = "\"SELECT string_agg(v, ',' ORDER BY v) FROM t\"";

    /** Two servers, with the command that runs a query on each. */
    private record Pair(
            TestHosts hosts, SiteKind kind, String primary, String standby, String psql, Map<String, String> values) {
        String sql(String query) {
            return hosts.sh(primary, "%s \"%s\"".formatted(psql, query));
        }

        /** Commits a row, and returns the archived segment that has it. */
        String archive(String value) {
            sql("INSERT INTO t VALUES ('%s')".formatted(value));
            String segment = sql("SELECT pg_walfile_name(pg_switch_wal())");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> sql("SELECT last_archived_wal FROM pg_stat_archiver")
                                    .compareTo(segment)
                            >= 0);
            return segment;
        }

        PastedPage page(String drill, Map<String, String> more) {
            Map<String, String> all = new HashMap<>(values);
            all.putAll(more);
            all.putAll(Map.of("PRIMARY", primary, "STANDBY", standby));
            return new PastedPage(
                    WrongServers.page(drill, kind), hosts, Map.of(primary, primary, standby, standby), all);
        }

        void assertRows(String rows) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(hosts.sh(standby, psql + " " + ROWS)).isEqualTo(rows));
        }
    }

    @Test
    @Tag("hosts")
    void onDebian(@TempDir Path folder) throws Exception {
        DebianHosts hosts = new DebianHosts(folder, List.of("db1", "db2"));
        try {
            hosts.sh("db2", "pg_createcluster 15 main -- --no-sync; rm -r /var/lib/postgresql/15/main/*");
            hosts.sh("db1", """
                install -d -o postgres /backup /backup/wal
                pg_createcluster 15 main --start -o archive_mode=on -- --no-sync
                runuser -u postgres -- psql -c "ALTER SYSTEM SET archive_command = 'gzip -1 <%p >/backup/wal/%f.gz'" -c 'SELECT pg_reload_conf()'
                runuser -u postgres -- pg_basebackup -D /backup/base -Ft -Z1 -c fast""");
            restoreTwice(
                    new Pair(
                            hosts,
                            SiteKind.hosts,
                            "db1",
                            "db2",
                            "runuser -u postgres -- psql -XAtqc",
                            Map.of(
                                    "BASE_BACKUP",
                                    "/backup/base",
                                    "WAL_ARCHIVE",
                                    "/backup/wal",
                                    "REPL_PASSWORD",
                                    "invented1")),
                    "systemctl kill -s KILL postgresql@15-main; while pgrep -x postgres; do sleep 0.2; done; rm -r /var/lib/postgresql/15/main");
        } finally {
            hosts.end();
        }
    }

    @Test
    @Tag("servers")
    void inTheLab(@TempDir Path folder) throws Exception {
        Path lab = new StateFolder(folder).lab();
        try {
            TestHosts hosts = TestHosts.inLab(folder, new LabSpec(0, TimerProfile.STOCK, 2));
            String script = "sh '%s/server.sh' ".formatted(lab);
            hosts.sh("p1", script + "terminate p1");
            hosts.sh("p2", "%1$s promote p2; %1$s begin-archiving p2 0; %1$s base-backup p2".formatted(script));
            hosts.sh("p1", script + "rejoin p1");
            restoreTwice(
                    new Pair(
                            hosts,
                            SiteKind.lab,
                            "p2",
                            "p1",
                            "psql -XAtqc",
                            Map.of("BASE_BACKUP", lab + "/p2/backup/base", "WAL_ARCHIVE", lab + "/p2/backup/wal")),
                    script + "immediate \"$(psql -XAtc 'SHOW cluster_name')\"; rm -r \"$PGDATA\"");
        } finally {
            Lab.down(lab, _ -> {});
        }
    }

    private static void restoreTwice(Pair pair, String loseDisk) {
        pair.sql("CREATE TABLE t AS SELECT 'a' v");
        String before = Instant.now().toString();
        pair.sql("DELETE FROM t");
        PastedPage unconfirmed = pair.page("postgres-pitr", Map.of("RESTORE_TO", before));
        unconfirmed
                .blocks("Mitigate")
                .subList(0, 5)
                .forEach(block -> unconfirmed.assertStops(pair.primary(), block, ""));
        assertThat(unconfirmed
                        .paste(
                                pair.primary(),
                                unconfirmed.blocks("First five minutes").getFirst())
                        .text())
                .contains("/backup/base", "0000000");
        pair.page("postgres-pitr", Map.of("RESTORE_TO", before, "ACCEPT_DATA_LOSS", "yes"))
                .followAllAfterSlips(host -> pair.hosts().sh(host, "ss -Hltn"));
        pair.assertRows("a");

        pair.archive("b");
        String middle = pair.archive("c");
        pair.archive("d");
        pair.sql("INSERT INTO t VALUES ('unarchived')");
        List.of(pair.standby(), pair.primary()).forEach(host -> pair.hosts().sh(host, loseDisk));
        String inArchive = "cd '%s'; ".formatted(pair.values().get("WAL_ARCHIVE"));
        pair.hosts().sh(pair.primary(), inArchive + "mv %s* ..".formatted(middle));
        PastedPage page = pair.page("postgres-restore", Map.of());
        List<String> blocks = page.blocks("Mitigate");
        page.follow(blocks.subList(0, 3));
        blocks.subList(3, 5).forEach(block -> page.assertStops(pair.primary(), block, "the replay ends before"));
        pair.hosts().sh(pair.primary(), inArchive + "mv ../%s* .".formatted(middle));
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> page.follow(blocks.get(3)));
        page.follow(blocks.subList(4, blocks.size()));
        page.follow(page.blocks("Verify"));
        pair.assertRows("a,b,c,d");
    }
}
