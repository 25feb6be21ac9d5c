package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import muster.engine.command.ShellCommand;
import muster.postgres.PostgresServers;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.PostgresFinding.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Types the steps for what stops the writes of a single server, in the states that print them. */
@Tag("servers")
class LimitStepsTest {

    /** Moves the next transaction ID of p1, as if that many had been used. */
    private static void skipTo(TypedSteps cluster, long id) throws Exception {
        cluster.stop("p1");
        cluster.type("pg_resetwal -x %1$d -u 700 -D %2$s && truncate -s 256K %2$s/pg_xact/%3$04X"
                .formatted(id, cluster.data("p1"), id >> 20));
        cluster.start("p1");
    }

    @Test
    @Cures({Kind.WRITES_REFUSED, Kind.WRAPAROUND})
    void usedUpTransactionIds_nameTheSlotAndThenVacuum() throws Exception {
        try (TypedSteps cluster =
                new TypedSteps(PostgresServers.start(1, "wal_level=logical", "autovacuum_naptime=1h"))) {
            cluster.servers.sql("p1", "SELECT pg_create_logical_replication_slot('forgotten', 'pgoutput')");
            skipTo(cluster, (1L << 31) - (2 << 20));
            assertThatThrownBy(() -> cluster.servers.sql("p1", "CREATE TABLE t ()"))
                    .hasMessageContaining("wraparound");
            cluster.finding(Kind.WRITES_REFUSED, "refuses writes now");

            String vacuum = cluster.step(Kind.WRAPAROUND, "VACUUM");
            cluster.cureByLastResort(Kind.WRAPAROUND, "the unused slot forgotten holds vacuum back", "catalog_xmin");
            cluster.type(vacuum);
            // Only autovacuum reaches template0.
            cluster.set("p1", "autovacuum_naptime = 1");
            cluster.awaitGone(Kind.WRITES_REFUSED, "");
            cluster.awaitGone(Kind.WRAPAROUND, "");
            cluster.servers.sql("p1", "CREATE TABLE t ()");
        }
    }

    @Test
    @Cures({Kind.WRITES_BLOCKED, Kind.OLD_TRANSACTION, Kind.NO_CONNECTION})
    void blockedWrites_nameTheHeadOfTheQueue() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(1, "max_prepared_transactions=2"))) {
            cluster.servers.sql("p1", "CREATE TABLE t (n int); CREATE ROLE app LOGIN CONNECTION LIMIT 1");
            try (Connection _ = cluster.session("p1", "BEGIN", "SELECT 'the reader' FROM t")) {
                cluster.background("p1", "ALTER TABLE t ADD m int");
                cluster.finding(Kind.OLD_TRANSACTION, "a statement in the database muster has waited");
                cluster.background("p1", "INSERT INTO t VALUES (1)");
                cluster.cureByLastResort(Kind.WRITES_BLOCKED, "2 sessions are queued behind process", "the reader");
            }
            cluster.awaitHealthy();
            assertThat(cluster.servers.sql("p1", "SELECT count(*) FROM t WHERE m IS NULL"))
                    .isEqualTo("1");

            cluster.session("p1", "BEGIN", "LOCK t", "PREPARE TRANSACTION 'it''s left'")
                    .close();
            cluster.check(Kind.OLD_TRANSACTION, "the prepared transaction it's left", "it's left");
            cluster.background("p1", "INSERT INTO t VALUES (2)");
            cluster.cureByLastResort(Kind.WRITES_BLOCKED, "behind a prepared transaction", "it's left");
            cluster.awaitGone(Kind.OLD_TRANSACTION, "");

            try (Connection _ = DriverManager.getConnection(
                    "jdbc:%s?user=app".formatted(cluster.servers.member("p1").client()))) {
                cluster.cure(Kind.NO_CONNECTION, "the role app");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("muster.postgres.NewerServers#andInstalled")
    @Cures({Kind.NEAR_LIMIT, Kind.SEQUENCE_ENDS, Kind.WRITES_REFUSED, Kind.INVALID_SETTINGS})
    void sequences_areFoundInEveryDatabaseAndWidened(Path programs) throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(programs, 1))) {
            String database = "my shop/100%?";
            cluster.servers.sql("p1", "CREATE DATABASE \"%s\"".formatted(database));
            String psql = "psql -v ON_ERROR_STOP=1 -U muster %s -c "
                    .formatted(
                            HostCommands.inDatabase(cluster.servers.member("p1").client(), database));
            cluster.type(psql + ShellCommand.quote("""
                    CREATE TABLE "Order" (id int GENERATED ALWAYS AS IDENTITY (START 2000000000)); INSERT INTO "Order" DEFAULT VALUES;
                    CREATE SEQUENCE wide; CREATE TABLE narrow (id int DEFAULT nextval('wide')); SELECT setval('wide', 2147483647);
                    CREATE SEQUENCE down AS smallint INCREMENT -1; SELECT setval('down', -32700);
                    CREATE SEQUENCE ring MAXVALUE 5 CYCLE; SELECT setval('ring', 5)"""));
            cluster.cure(Kind.WRITES_REFUSED, "public.wide");
            cluster.type(psql + "'INSERT INTO narrow DEFAULT VALUES'");
            cluster.cure(Kind.SEQUENCE_ENDS, "has 68 values left");
            cluster.await(status -> assertThat(status.exit()).isZero());
            cluster.cure(Kind.NEAR_LIMIT, "Order_id_seq");

            cluster.set("p1", "shared_buffers = '32MB'");
            cluster.await(status -> {
                assertThat(status.findings()).isEmpty();
                assertThat(status.notExamined()).containsExactly("backups", "free space");
            });
            for (String file : List.of("postgresql.conf", "pg_hba.conf")) {
                cluster.type("echo 'work_mem = plenty' >>%s/%s".formatted(cluster.data("p1"), file));
                String step = cluster.step(Kind.INVALID_SETTINGS, file + " line");
                cluster.type(
                        "sed -i '$d' %s/%s; %s".formatted(cluster.data("p1"), file, TypedSteps.after("then: ", step)));
                cluster.awaitGone(Kind.INVALID_SETTINGS, "");
            }
        }
    }

    @Test
    @Cures(Kind.DISK_FULL)
    void fullVolume_isSeenInTheServersOwnMountNamespace() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(1))) {
            cluster.stop("p1");
            cluster.type("""
                    mkdir %1$s && unshare -rm sh -c 'mount -t tmpfs -o size=8M,mode=700 none "$1" &&
                        exec unshare --map-user=1 --map-group=1 pg_ctl start -D "$2" -l "$2/log"' - %1$s %2$s""".formatted(cluster.data("small"), cluster.data("p1")));
            cluster.servers.sql("p1", "CREATE TABLESPACE small LOCATION '%s'".formatted(cluster.servers.data("small")));
            cluster.servers.sql("p1", "CREATE TABLE t (n int) TABLESPACE small");
            assertThatThrownBy(() -> cluster.servers.sql("p1", "INSERT INTO t SELECT generate_series(1, 500000)"))
                    .hasMessageContaining("No space left");
            cluster.await(status -> assertThat(status.notExamined()).contains("free space"));

            cluster.shells = ServerShells.LOCAL;
            cluster.readCause(Kind.DISK_FULL, "of 8.4 MB free on the volume of its tablespace", "pg_wal");
            cluster.servers.sql("p1", "DROP TABLE t");
            cluster.awaitGone(Kind.DISK_FULL, "tablespace");
            cluster.await(status -> assertThat(status.notExamined()).containsExactly("backups"));
        }
    }

    @Test
    @Cures(Kind.CHECKSUM_FAILURE)
    void damagedPage_isNamedByTheLog() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(1))) {
            cluster.servers.sql("p1", "CREATE TABLE t AS SELECT 1 AS n");
            String file = cluster.servers.sql("p1", "SELECT pg_relation_filepath('t')");
            cluster.stop("p1");
            cluster.type("pg_checksums -e -N -D %1$s && printf rot | dd of=%1$s/%2$s bs=1 seek=8000 conv=notrunc"
                    .formatted(cluster.data("p1"), file));
            cluster.start("p1");
            assertThatThrownBy(() -> cluster.servers.sql("p1", "TABLE t")).hasMessageContaining("invalid page");

            String reset = cluster.check(Kind.CHECKSUM_FAILURE, "the database muster", file);
            cluster.servers.sql("p1", "TRUNCATE t");
            cluster.type(reset);
            cluster.awaitGone(Kind.CHECKSUM_FAILURE, "");
        }
    }

    /** Makes a certificate that signs itself, as {@code NAME.crt} and {@code NAME.key} in the data directory. */
    private static void certificate(TypedSteps cluster, String name, int days) throws Exception {
        cluster.type(
                "cd %s; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=%s -days %d -keyout %2$s.key -out %2$s.crt; chmod 600 %2$s.key"
                        .formatted(cluster.data("p1"), name, days));
    }

    @Test
    @Cures({Kind.CERTIFICATE, Kind.CERTIFICATE_ENDS})
    void certificates_changeTheExitCodeOnlyOnTheirLastDay() throws Exception {
        try (TypedSteps cluster = new TypedSteps(PostgresServers.start(1))) {
            certificate(cluster, "server", 1);
            cluster.set("p1", "ssl = on");
            String step = cluster.step(Kind.CERTIFICATE, "the certificate of p1");
            cluster.await(status -> assertThat(status.exit()).isOne());
            certificate(cluster, "server", 10);
            cluster.type(TypedSteps.after("then: ", step));
            cluster.awaitGone(Kind.CERTIFICATE, "");

            certificate(cluster, "client", 20);
            Path data = cluster.servers.data("p1");
            cluster.access = PostgresAccess.ofEnvironment(Map.of(
                    "PGUSER",
                    "muster",
                    "PGSSLMODE",
                    "require",
                    "PGSSLROOTCERT",
                    data.resolve("server.crt").toString(),
                    "PGSSLCERT",
                    data.resolve("client.crt").toString()));
            cluster.await(status -> {
                assertThat(status.findings())
                        .extracting(PostgresFinding::message)
                        .satisfiesExactly(
                                server -> assertThat(server).contains("the certificate of p1", "in 10 days"),
                                client -> assertThat(client).contains("client.crt expires in 20 days"),
                                authority -> assertThat(authority).contains("the CA certificate", "in 10 days"));
                assertThat(status.exit()).isZero();
            });
            step = cluster.step(Kind.CERTIFICATE_ENDS, "the certificate of p1");
            certificate(cluster, "server", 40);
            certificate(cluster, "client", 40);
            cluster.type(TypedSteps.after("then: ", step));
            cluster.awaitGone(Kind.CERTIFICATE_ENDS, "");
        }
    }
}
