package muster.postgres.reconcile.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.postgres.reconcile.TestPair;
import muster.postgres.reconcile.table.RowChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("servers")
class SplitBrainTest {

    @Test
    void report_countsChangesPerSideAndListsUnsalvageableOnes() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE accounts (id bigint PRIMARY KEY, owner text, amount numeric)",
                            "INSERT INTO accounts SELECT i, 'o' || i, i FROM generate_series(1, 5000) i",
                            "CREATE TABLE notes (words text)",
                            "CREATE UNLOGGED TABLE cache (id int PRIMARY KEY)",
                            "CREATE SEQUENCE numbers",
                            "CREATE TABLE \"odd \"\"name\" (a text, b int, c bytea, PRIMARY KEY (b, a))",
                            "INSERT INTO \"odd \"\"name\" VALUES ('x', 1, '\\x00ff'), ('it''s', 2, NULL)");
            pair.awaitStream();
            assertThat(pair.splitBrain().inspect(_ -> {})).isEmpty();
            pair.cut();
            pair.first().sql("UPDATE accounts SET amount = amount + 1 WHERE id BETWEEN 100 AND 110");
            pair.promote();
            pair.first()
                    .sql(
                            "INSERT INTO accounts VALUES (9001, 'only p1', 1), (9003, 'both', 1)",
                            "DELETE FROM accounts WHERE id = 200",
                            "DELETE FROM accounts WHERE id IN (300, 301)",
                            "UPDATE accounts SET owner = 'p1' WHERE id = 302",
                            "INSERT INTO notes VALUES ('a')",
                            "INSERT INTO cache VALUES (1)",
                            "SELECT nextval('numbers')",
                            "CREATE TABLE fresh (id int PRIMARY KEY)",
                            "SELECT lo_from_bytea(4711, 'abc')",
                            "UPDATE \"odd \"\"name\" SET c = '\\x01' WHERE b = 2");
            pair.second()
                    .sql(
                            "INSERT INTO accounts VALUES (9002, 'only p2', 1), (9003, 'both', 2)",
                            "UPDATE accounts SET amount = -1 WHERE id IN (110, 400)",
                            "UPDATE accounts SET amount = -2 WHERE id = 300",
                            "DELETE FROM accounts WHERE id IN (302, 500)");

            List<ComparisonProgress> progress = new ArrayList<>();
            SplitBrainReport findings = pair.splitBrain().inspect(progress::add).orElseThrow();

            assertThat(progress).extracting(ComparisonProgress::table).contains("public.accounts");
            assertThat(progress.getFirst().data().bytes()).isZero();
            assertThat(progress.getLast().data().bytes())
                    .isEqualTo(progress.getLast().data().size())
                    .isPositive();

            assertThat(counts(findings, "public.accounts"))
                    .isEqualTo(new TreeMap<>(Map.of(
                            RowChange.ONLY_HERE, 1L,
                            RowChange.ONLY_THERE, 1L,
                            RowChange.CHANGED_HERE, 10L,
                            RowChange.CHANGED_THERE, 1L,
                            RowChange.CHANGED_ON_BOTH, 2L,
                            RowChange.DELETED_HERE, 2L,
                            RowChange.DELETED_THERE, 1L,
                            RowChange.DELETED_HERE_CHANGED_THERE, 1L,
                            RowChange.CHANGED_HERE_DELETED_THERE, 1L)));
            assertThat(counts(findings, "public.odd \"name"))
                    .isEqualTo(new TreeMap<>(Map.of(RowChange.CHANGED_HERE, 1L)));
            assertThat(findings.sides().getFirst().timeline()).isEqualTo(1);
            assertThat(findings.sides().getLast().timeline()).isEqualTo(2);
            assertThat(findings.sides().getFirst().transactions()).isEqualTo(11);
            assertThat(findings.sides().getLast().transactions()).isEqualTo(4);
            assertThat(findings.unsalvageable().stream()
                            .filter(Unsalvageable::differs)
                            .map(each -> each.kind() + " " + each.name()))
                    .contains(
                            "NO_PRIMARY_KEY public.notes",
                            "UNLOGGED_TABLE public.cache",
                            "DEFINITION table public.fresh",
                            "SEQUENCE public.numbers",
                            "LARGE_OBJECT 4711");
            assertThat(findings.lostByRewindHere()).isEqualTo(1 + 10 + 2 + 2 + 1 + 1 + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT FROM large FOR UPDATE", "ALTER TABLE large ALTER text SET STATISTICS 1"})
    void largeTable_isComparedInParts(String concernsEveryPage) throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE large (id int PRIMARY KEY, text text)",
                            "INSERT INTO large SELECT i, repeat(md5(i::text), 50) FROM generate_series(1, 40000) i");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first()
                    .sql(
                            concernsEveryPage,
                            "UPDATE large SET text = 'first' WHERE id IN (1, 20000, 40000)",
                            "INSERT INTO large VALUES (40001, 'last')");
            List<ComparisonProgress> progress = new ArrayList<>();

            SplitBrainReport findings = pair.splitBrain().inspect(progress::add).orElseThrow();

            assertThat(counts(findings, "public.large"))
                    .isEqualTo(new TreeMap<>(Map.of(RowChange.CHANGED_HERE, 3L, RowChange.ONLY_HERE, 1L)));
            assertThat(progress.stream()
                            .map(ComparisonProgress::data)
                            .filter(data -> data.bytes() > 0 && data.bytes() < data.size()))
                    .as("while the table is read")
                    .hasSizeGreaterThan(2);
        }
    }

    private static Map<RowChange, Long> counts(SplitBrainReport findings, String table) {
        Map<RowChange, Long> counts = new TreeMap<>();
        List<SplitBrainReport.TableChanges> found = findings.tables().stream()
                .filter(each -> each.table().equals(table))
                .toList();
        assertThat(found).as(table).hasSize(1);
        found.getFirst().rows().forEach(count -> counts.put(count.change(), count.rows()));
        return counts;
    }
}
