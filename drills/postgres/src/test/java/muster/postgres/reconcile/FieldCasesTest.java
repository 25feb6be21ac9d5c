package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.salvage.SalvageFolder;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Split brains that operators meet, each in a database of its own. A folder in {@code src/test/resources/field} has the statements before the
 * fork ({@code 0.sql}), on the loser ({@code 1.sql}) and on the winner ({@code 2.sql}).
 */
@Tag("servers")
class FieldCasesTest {

    private static final Path CASES = Path.of("src/test/resources/field");

    /**
     * The right answer.
     *
     * @param conflicts the number of rows in conflicts.sql
     * @param withheld a regular expression for the loser's changes that must not reach the winner, as the beginning of "table (key) (row)";
     *     all others must
     * @param named the tables that must be named as not saved
     */
    private record Answer(int conflicts, String withheld, List<String> named) {
        Answer(int conflicts, String withheld) {
            this(conflicts, withheld, List.of());
        }
    }

    private static final Answer ALL_ARRIVE = new Answer(0, "none");

    private static final Map<String, Answer> ANSWERS = Map.ofEntries(
            Map.entry("actions", new Answer(8, "shop .[2-5].|(shelf|box) .[23].")),
            Map.entry("cascade", new Answer(1, "customer .2.")),
            Map.entry("crosslink", new Answer(20, ".*Ann ([1-9]|10)")),
            Map.entry("debit", new Answer(1, "none", List.of("public.tally"))),
            Map.entry("enumadd", new Answer(1, "o .2.")),
            Map.entry("forge", new Answer(5, ".*held")),
            Map.entry("guessed", new Answer(3, ".*held")),
            Map.entry("indexes", new Answer(7, ".*held")),
            Map.entry("orphan", new Answer(4, "album .(1|2|11)[)]|photo .1.")),
            Map.entry("styles", new Answer(13, ".*held")),
            Map.entry("transfer", new Answer(5, "account .(1|2|3|4|20)[)]")),
            Map.entry("unsaved", new Answer(4, ".*held", List.of("public.movement", "public.ticket"))),
            Map.entry("migr", new Answer(0, "pay", List.of("public.pay"))),
            Map.entry("nopk", new Answer(0, "born", List.of("public.born", "public.log"))),
            Map.entry("reborn", new Answer(3, "parcel .[13].|desk .2.")),
            Map.entry("replace", new Answer(2, "account .(2|12).")),
            Map.entry("restrict", new Answer(1, "customer .2.")),
            Map.entry("twins", new Answer(2, "item .1.")),
            Map.entry("ukeys", new Answer(2, ".*held", List.of("public.optional", "public.partial"))),
            Map.entry("uniq", new Answer(2, "users|booking .*Ann")));

    @TempDir
    private Path state;

    @Test
    void everyCase_leavesTheExpectedRowsOnTheWinner() throws Exception {
        List<String> names;
        try (Stream<Path> folders = Files.list(CASES)) {
            names = folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
        assertThat(names).containsAll(ANSWERS.keySet());
        try (TestPair pair = TestPair.start()) {
            Map<String, Map<String, String>> forks = new HashMap<>();
            for (String name : names) {
                pair.first().sql("CREATE DATABASE " + name);
                apply(pair.first(), name, CASES.resolve(name, "0.sql"));
                forks.put(name, rows(pair.first(), name));
            }
            pair.awaitStream();
            pair.cut();
            pair.promote();
            for (String name : names) {
                apply(pair.first(), name, CASES.resolve(name, "1.sql"));
                apply(pair.second(), name, CASES.resolve(name, "2.sql"));
            }
            SalvageReport report;
            try (SplitBrainSurvey survey =
                    SplitBrainSurvey.open(pair.splitBrain().find().orElseThrow().from("p1"), _ -> {})) {
                report = SalvageFolder.write(
                        survey, "p2", AcknowledgementLookup.NOBODY, List.of(), state.resolve("salvage"));
            }
            assertThat(names).allSatisfy(name -> check(pair, name, Objects.requireNonNull(forks.get(name)), report));
        }
    }

    private static void check(TestPair pair, String name, Map<String, String> fork, SalvageReport report)
            throws SQLException {
        Answer answer = ANSWERS.getOrDefault(name, ALL_ARRIVE);
        Map<String, String> loser = rows(pair.first(), name);
        Map<String, String> expected = rows(pair.second(), name);
        assertThat(loser).isNotEqualTo(fork);
        Stream.concat(fork.keySet().stream(), loser.keySet().stream())
                .filter(key -> !Objects.equals(fork.get(key), loser.get(key)))
                .filter(key ->
                        !"%s %s".formatted(key, loser.get(key)).matches("(%s)\\W.*".formatted(answer.withheld())))
                .forEach(key -> expected.compute(key, (_, _) -> loser.get(key)));

        apply(pair.second(), name, Path.of(report.folder(), name, "salvage.sql"));

        assertThat(rows(pair.second(), name)).isEqualTo(expected);
        assertThat(report.files())
                .filteredOn(file -> file.path().equals(name + "/conflicts.sql"))
                .singleElement()
                .satisfies(file -> assertThat(file.rows()).isEqualTo(answer.conflicts()));
        assertThat(report.lost())
                .filteredOn(lost -> lost.database().equals(name) && lost.kind() != Unsalvageable.Kind.DEFINITION)
                .map(Unsalvageable::name)
                .containsExactlyInAnyOrderElementsOf(answer.named());
    }

    /** Returns the text of each row by its table and key, such as {@code customer (2)}. */
    private static Map<String, String> rows(TestServer server, String database) throws SQLException {
        Map<String, String> all = new TreeMap<>();
        try (Connection connection = server.connect(database)) {
            KeyedRows.read(connection)
                    .tables()
                    .forEach((table, rows) -> rows.forEach((key, text) -> all.put(table + " " + key, text)));
        }
        return all;
    }

    private static void apply(TestServer server, String database, Path file) {
        Programs.run(
                "psql",
                "-Xq",
                "-v",
                "ON_ERROR_STOP=1",
                "-d",
                server.conninfo("muster") + " client_encoding=UTF8 dbname=" + database,
                "-f",
                file.toAbsolutePath().toString());
    }
}
