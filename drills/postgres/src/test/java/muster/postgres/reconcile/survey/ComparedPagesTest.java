package muster.postgres.reconcile.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import muster.postgres.reconcile.TestPair;
import muster.postgres.reconcile.table.ComparedTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A comparison reads few pages where the WAL allows it, and misses no row that differs without a write to its page after the fork. */
@Tag("servers")
class ComparedPagesTest {
    private static final int ROWS = 5000;

    private final Map<String, ComparedPages> pages = new HashMap<>();
    private final Map<String, List<String>> keys = new HashMap<>();

    @Test
    void onlyWrittenPagesAreRead_unlessRowsChangeWithoutThem() throws Exception {
        try (TestPair pair = TestPair.start()) {
            create(pair, "untouched", "few", "early", "defaulted", "labelled", "truncated", "rewritten");
            pair.first()
                    .sql(
                            "CREATE TYPE mood AS ENUM ('sad')",
                            "ALTER TABLE labelled ADD m mood DEFAULT 'sad'",
                            "CHECKPOINT");
            forkInsideATransaction(pair, "CHECKPOINT", "SELECT pg_switch_wal()", "CHECKPOINT");
            pair.first()
                    .sql(
                            "UPDATE few SET v = 1 WHERE id = 10",
                            "ALTER TABLE defaulted ADD d int DEFAULT 1",
                            "ALTER TYPE mood RENAME VALUE 'sad' TO 'glad'",
                            "TRUNCATE truncated",
                            "DELETE FROM rewritten WHERE id = 1",
                            "VACUUM FULL rewritten");
            pair.second()
                    .sql(
                            "DELETE FROM few WHERE id = 2500",
                            "VACUUM FREEZE",
                            "ALTER TABLE defaulted ADD d int DEFAULT 2");

            compare(pair);
        }

        assertThat(pages).extractingByKey("untouched").returns(List.of(), ComparedPages::ranges);
        assertThat(pages).extractingByKey("few").returns(3 * 8192L, ComparedPages::bytes);
        assertThat(pages).extractingByKey("early").returns(8192L, ComparedPages::bytes);
        assertThat(keys.get("few")).containsExactlyInAnyOrder("10", "2500");
        assertThat(keys.get("early")).containsExactly("700");
        assertThat(keys.get("rewritten")).containsExactly("1");
        for (String table : List.of("defaulted", "labelled", "truncated")) {
            assertThat(keys.get(table)).as(table).hasSize(ROWS);
        }
    }

    @Test
    void transactionThatBeganInRemovedWal_makesItReadEverything() throws Exception {
        try (TestPair pair = TestPair.start()) {
            create(pair, "early");
            forkInsideATransaction(pair, "SELECT pg_switch_wal()", "CHECKPOINT");
            pair.first()
                    .sql(
                            "COPY (SELECT WHERE false) TO PROGRAM 'find pg_wal -maxdepth 1 -type f | awk ''$0 < \"pg_wal/%s\"'' | xargs rm'"
                                    .formatted(pair.first()
                                            .ask("SELECT pg_walfile_name(pg_current_wal_lsn())")
                                            .getFirst()));

            compare(pair);
        }

        assertThat(pages).extractingByKey("early").returns(true, ComparedPages::whole);
        assertThat(keys.get("early")).containsExactly("700");
    }

    @Test
    void parts_haveEachPageOnce() {
        ComparedPages all = new ComparedPages(
                new ComparedTable("d", "s", "t", List.of(), List.of()),
                List.of(new ComparedPages.Range(2, 7), new ComparedPages.Range(9, 11)),
                7 * 8192,
                false);

        for (int count = 1; count < 10; count++) {
            assertThat(all.split(count))
                    .hasSize(Math.min(count, 7))
                    .flatMap(ComparedPages::ranges)
                    .flatMap(range ->
                            LongStream.range(range.first(), range.end()).boxed().toList())
                    .containsExactly(2L, 3L, 4L, 5L, 6L, 9L, 10L);
        }
    }

    private static void create(TestPair pair, String... tables) {
        for (String table : tables) {
            pair.first()
                    .sql(
                            "CREATE TABLE %s (id int PRIMARY KEY, v int) WITH (autovacuum_enabled = off)"
                                    .formatted(table),
                            "INSERT INTO %s SELECT generate_series(1, %d), 0".formatted(table, ROWS));
        }
    }

    /** Deletes a row of the table "early" before the fork, and commits that after it. */
    private static void forkInsideATransaction(TestPair pair, String... meanwhile) throws Exception {
        try (Connection open = pair.first().connect("muster");
                Statement statement = open.createStatement()) {
            open.setAutoCommit(false);
            statement.execute("DELETE FROM early WHERE id = 700");
            pair.first().sql(meanwhile);
            pair.awaitStream();
            pair.cut();
            pair.promote();
            open.commit();
        }
    }

    private void compare(TestPair pair) throws Exception {
        try (SplitBrainSurvey survey =
                SplitBrainSurvey.open(pair.splitBrain().find().orElseThrow(), _ -> {})) {
            for (ComparedTable table : survey.tables("muster")) {
                List<String> differing = new ArrayList<>();
                survey.compare(table, difference -> differing.addAll(difference.key()));
                keys.put(table.name(), differing);
                pages.put(table.name(), ComparedPages.of(table, survey.here(), survey.there()));
            }
            assertThat(survey.unreadTables("muster")).isEmpty();
        }
    }
}
