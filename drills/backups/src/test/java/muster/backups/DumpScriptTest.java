package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DumpScriptTest {
    private static final String OPEN = "-- PostgreSQL database dump\n";
    private static final String CLOSE = "-- PostgreSQL database dump complete\n";
    private static final List<String> DECOYS = List.of(
            "\nDROP TABLE t;\n",
            "\nALTER TABLE t OWNER TO decoy;\n",
            "\n" + CLOSE,
            "\npg_dump: error\n",
            "\nCOPY t FROM stdin;\n",
            "'",
            "\"",
            "$$",
            "$x",
            "--",
            "\\",
            ";",
            "é",
            "/*");

    private final List<String> created = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private boolean copy(String script) throws IOException {
        out.reset();
        return new DumpScript(Path.of("dump"), (kind, name) -> created.add(kind + " " + name))
                .copy(new ByteArrayInputStream(script.getBytes(UTF_8)), out);
    }

    private static String value(Random random) {
        return random.ints(8, 0, DECOYS.size())
                .mapToObj(DECOYS::get)
                .collect(Collectors.joining(
                        "", "x".repeat(random.nextInt(9) == 0 ? 65_500 + random.nextInt(50) : 0), " "));
    }

    private static String statement(Random random) {
        String value = value(random);
        return "SELECT "
                + switch (random.nextInt(5)) {
                    case 0 -> "'" + value.replace("'", "''") + "'";
                    case 1 ->
                        "E'" + value.replace("\\", "\\\\").replace("'", random.nextBoolean() ? "''" : "\\'") + "'";
                    case 2 -> '"' + value.replace("\"", "\"\"") + '"';
                    case 3 -> "$_$" + value + "$_$";
                    default -> "/* " + value.replace("/*", " /* */ ") + "*/ $1";
                }
                + ";";
    }

    @Test
    void rowsAndQuotedText_passUnchanged_andACutIsSeen() throws IOException {
        Random random = new Random(7);
        for (int turn = 0; turn < 300; turn++) {
            String rows = "COPY t FROM stdin;\n" + (random.nextBoolean() ? "" : value(random) + "\n") + "\\.\n";
            String body = statement(random) + "\n" + rows + statement(random) + "\n";
            assertThat(copy(OPEN + body + CLOSE)).as("turn %d", turn).isTrue();
            assertThat(out.toString(UTF_8)).isEqualTo(OPEN + body + CLOSE);
            assertThat(copy(OPEN + body.substring(0, random.nextInt(body.length()))))
                    .as("turn %d", turn)
                    .isFalse();
        }
        assertThat(created).isEmpty();
    }

    @Test
    void queries_areSplitWhereTheyEnd() {
        Random random = new Random(8);
        List<String> statements =
                Stream.generate(() -> statement(random)).limit(200).toList();
        assertThat(UserQueries.split(String.join(" ", statements), Path.of("q")))
                .extracting(UserQueries.Located::sql)
                .isEqualTo(statements);
        assertThatThrownBy(() -> UserQueries.split("SELECT 1;\nSELECT 'open;", Path.of("q")))
                .hasMessageContaining("line 2");
    }

    @Test
    void rolesAndTablespaces_areCreatedOnce_unlessTheDumpHasThem() throws IOException {
        copy("""
            CREATE ROLE own;
            ALTER TABLE t OWNER TO own;
            ALTER TABLE t OWNER TO "Zoë, Ltd";
            GRANT ALL ON TABLE t TO a WITH GRANT OPTION;
            REVOKE ALL ON SCHEMA s FROM PUBLIC;
            ALTER DEFAULT PRIVILEGES FOR ROLE c IN SCHEMA s GRANT SELECT ON TABLES  TO b;
            CREATE POLICY p ON s.t FOR SELECT TO a, d, pg_monitor USING (true);
            SET default_tablespace = '';
            SET default_tablespace = fast;
            """);
        assertThat(created)
                .containsExactly("ROLE \"Zoë, Ltd\"", "ROLE a", "ROLE b", "ROLE c", "ROLE d", "TABLESPACE fast");
    }
}
