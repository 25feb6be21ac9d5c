package muster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.Request;
import muster.engine.cluster.Store;
import muster.postgres.connection.PostgresAccess;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The session of a client program on a real server. */
@Tag("servers")
final class PostgresSessionTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static PostgresServers servers;
    private static PostgresStore store;

    @BeforeAll
    static void start() throws Exception {
        servers = PostgresServers.start(2, "max_prepared_transactions = 4");
        store = new PostgresStore(servers.members(), PostgresAccess.lab());
    }

    @AfterAll
    static void stop() throws IOException {
        store.close();
        servers.close();
    }

    @CanIgnoreReturnValue
    private static @Nullable String sql(Client client, String text, String... parameters) {
        return sqlIn("main", client, text, parameters);
    }

    private static Outcome send(String scope, Client client, Duration deadline, String text, String... parameters) {
        return client.send(Call.of(0, scope, new Request(text, List.of(parameters))), deadline)
                .join();
    }

    @CanIgnoreReturnValue
    private static @Nullable String sqlIn(String scope, Client client, String text, String... parameters) {
        Outcome outcome = send(scope, client, LIMIT, text, parameters);
        assertThat(outcome).isInstanceOf(Outcome.Acked.class);
        return ((Outcome.Acked) outcome).value();
    }

    @Test
    void scopes_haveTablesOfTheirOwn_whichTheRemovalCounts() throws InterruptedException {
        store.prepare("scopes", LIMIT);
        try (Client one = store.open("scopes", servers.member("p1"));
                Client other = store.open("scopes", servers.member("p1"))) {
            sqlIn("the-one", one, "CREATE TABLE {notes} (note text); INSERT INTO {notes} VALUES (?)", "'; {notes} --");
            sql(other, "CREATE TABLE {notes} (note text)");

            assertThat(sqlIn("the-one", one, "BEGIN; SELECT note FROM {notes}; COMMIT"))
                    .isEqualTo("'; {notes} --");
            assertThat(sql(other, "SELECT note FROM {notes}")).isNull();
        }
        assertThat(store.remove("scopes", LIMIT)).isEqualTo(new Store.Removal(1, 0));
    }

    @Test
    void statementPastItsDeadline_isUnknownAndStillCommits() throws InterruptedException {
        store.prepare("late", LIMIT);
        try (Client locker = store.open("late", servers.member("p1"));
                Client writer = store.open("late", servers.member("p1"))) {
            sql(writer, "CREATE TABLE {rows} (id integer)");
            sql(locker, "BEGIN; LOCK TABLE {rows}");

            Outcome outcome = send("main", writer, Duration.ofMillis(200), "INSERT INTO {rows} VALUES (1)");
            while (!"1".equals(sql(locker, "SELECT count(*) FROM pg_locks WHERE NOT granted"))) {
                Thread.sleep(20);
            }
            sql(locker, "COMMIT");

            assertThat(outcome).isInstanceOf(Outcome.Unknown.class);
            assertThat(sql(writer, "BEGIN; LOCK TABLE {rows}; SELECT count(*) FROM {rows}; COMMIT"))
                    .isEqualTo("1");
        }
    }

    @Test
    void removal_rollsBackOnlyThePreparedTransactionsOfItsRun() throws InterruptedException {
        store.prepare("doubt", LIMIT);
        try (Client session = store.open("doubt", servers.member("p1"))) {
            sql(session, "CREATE TABLE {rows} (id integer)");
            sql(session, "BEGIN; INSERT INTO {rows} VALUES (1); PREPARE TRANSACTION '{t1}'");
            sql(session, "BEGIN; PREPARE TRANSACTION 'of another'");

            assertThat(store.remove("doubt", LIMIT).left()).isZero();
            assertThat(sql(session, "SELECT string_agg(gid, ',') FROM pg_prepared_xacts"))
                    .isEqualTo("of another");
        }
    }

    @Test
    void refusals_haveTheirCodes() throws InterruptedException {
        store.prepare("codes", LIMIT);
        try (Client one = store.open("codes", servers.member("p1"));
                Client other = store.open("codes", servers.member("p1"))) {
            sql(one, "CREATE TABLE {rows} AS SELECT 1 AS n; ALTER TABLE {rows} ADD CHECK (n > 0)");
            sql(one, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT n FROM {rows}");
            sql(other, "UPDATE {rows} SET n = 2");
            List<Outcome> outcomes = new ArrayList<>(List.of(send("main", one, LIMIT, "UPDATE {rows} SET n = 3")));
            outcomes.add(send("main", other, LIMIT, "UPDATE {rows} SET n = 0"));
            sql(one, "ROLLBACK");
            sql(one, "BEGIN; LOCK TABLE {rows}");
            outcomes.add(send("main", other, LIMIT, "BEGIN; LOCK TABLE {rows} NOWAIT"));

            assertThat(outcomes)
                    .extracting(outcome -> ((Outcome.Refused) outcome).code())
                    .containsExactly(RefusalCode.CONFLICT, RefusalCode.CONSTRAINT, RefusalCode.LOCK_TIMEOUT);
        }
    }
}
