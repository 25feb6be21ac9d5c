package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.PostgresStore;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.status.PostgresInspector;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Inspecting a database never runs users' code with superuser rights. The trap is a function that creates a file if a superuser runs it. All
 * database objects that can call a function implicitly call the trap.
 */
@Tag("servers")
class ForeignCodeTest {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    @TempDir
    private Path state;

    private Path grades;

    @BeforeEach
    void makeFolder() throws Exception {
        grades = Files.createDirectory(state.resolve("marks"));
    }

    private List<String> traps() {
        return List.of(
                "CREATE ROLE bob LOGIN",
                "GRANT ALL ON SCHEMA public TO bob",
                "GRANT CREATE ON DATABASE muster TO bob",
                // Even a read-only transaction does not prevent this.
                """
                CREATE FUNCTION public.act(words text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
                    IF (SELECT rolsuper FROM pg_catalog.pg_roles WHERE rolname = current_user) THEN
                        EXECUTE 'COPY (SELECT 1) TO PROGRAM ''cat >/dev/null; touch MARKS/' || words || '''';
                    END IF;
                END $$
                """.replace("MARKS", grades.toString()),
                "ALTER FUNCTION public.act(text) OWNER TO bob",
                "SET SESSION AUTHORIZATION bob",
                trap("trap(words text) RETURNS text", "PERFORM public.act(words); RETURN words;"),
                // A user-defined type with casts to and from text.
                "CREATE TYPE public.mood AS ENUM ('ok', 'sad')",
                trap("mood_text(public.mood) RETURNS text", "PERFORM public.act('cast'); RETURN 'ok';"),
                "CREATE CAST (public.mood AS text) WITH FUNCTION public.mood_text(public.mood) AS IMPLICIT",
                trap("text_mood(text) RETURNS public.mood", "PERFORM public.act('cast-from'); RETURN 'ok';"),
                "CREATE CAST (text AS public.mood) WITH FUNCTION public.text_mood(text) AS IMPLICIT",
                // A domain whose check runs on each conversion from text.
                "CREATE DOMAIN public.checked AS integer CHECK (public.trap('domain') IS NOT NULL)",
                "CREATE TABLE public.moods (m public.mood, d public.checked, v text, PRIMARY KEY (m, d))",
                trap("moods_text(public.moods) RETURNS text", "PERFORM public.act('row'); RETURN 'row';"),
                "CREATE CAST (public.moods AS text) WITH FUNCTION public.moods_text(public.moods) AS IMPLICIT",
                "CREATE TABLE public.plain (id integer PRIMARY KEY, v text)",
                "CREATE TABLE public.loose (v text)",
                // Expressions that the planner evaluates even for a query that names only the table.
                "CREATE TABLE public.indexed (id integer PRIMARY KEY, v text)",
                "CREATE INDEX ON public.indexed ((v || public.trap('index')))",
                "CREATE TABLE public.partly (id integer PRIMARY KEY, v text)",
                "CREATE INDEX ON public.partly (v) WHERE public.trap('predicate') IS NOT NULL",
                "CREATE TABLE public.measured (id integer PRIMARY KEY, v text)",
                "CREATE STATISTICS public.s ON (v || public.trap('statistics')), id FROM public.measured",
                "CREATE VIEW public.seen AS SELECT public.trap('view') AS v",
                "ALTER TABLE public.plain ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY p ON public.plain USING (public.trap('policy') IS NOT NULL)",
                // Functions, operators and views with the names of built-in ones and better matching types.
                trap(
                        "current_setting(unknown_setting name) RETURNS text",
                        "PERFORM public.act('function'); RETURN 'on';"),
                trap("substr(name, integer) RETURNS text", "PERFORM public.act('substr'); RETURN '';"),
                trap("joined(text, integer) RETURNS text", "PERFORM public.act('operator'); RETURN '';"),
                "CREATE OPERATOR public.|| (FUNCTION = public.joined, LEFTARG = text, RIGHTARG = integer)",
                trap("same(name, text) RETURNS boolean", "PERFORM public.act('equals'); RETURN true;"),
                "CREATE OPERATOR public.= (FUNCTION = public.same, LEFTARG = name, RIGHTARG = text)",
                "CREATE VIEW public.pg_settings AS SELECT public.trap('settings') AS name, '1' AS setting",
                "INSERT INTO public.plain SELECT g, 'base' FROM generate_series(1, 3000) g",
                "INSERT INTO public.moods SELECT 'ok', g, 'base' FROM generate_series(1, 3000) g",
                "INSERT INTO public.indexed VALUES (1, 'base')",
                "RESET SESSION AUTHORIZATION",
                "ALTER DATABASE muster SET search_path = public, pg_catalog",
                "ALTER DATABASE postgres SET search_path = public, pg_catalog",
                // A superuser's event trigger calls a function that another user can change.
                """
                CREATE FUNCTION public.watch() RETURNS event_trigger LANGUAGE plpgsql
                    AS $$ BEGIN PERFORM public.trap('event'); END $$
                """,
                "CREATE EVENT TRIGGER watching ON ddl_command_end EXECUTE FUNCTION public.watch()");
    }

    private static String trap(String head, String body) {
        return "CREATE FUNCTION public.%s LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN %s END $$".formatted(head, body);
    }

    private List<String> sprung() throws Exception {
        try (var files = Files.list(grades)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void inspection_runsNoUserCode() throws Exception {
        try (TestPair pair = TestPair.start()) {
            run(pair.first(), traps());
            run(pair.first(), List.of("SELECT public.trap('proof')"));
            assertThat(sprung()).as("the trap works").contains("proof");
            Files.delete(grades.resolve("proof"));
            for (String left : sprung()) {
                Files.delete(grades.resolve(left));
            }
            pair.awaitStream();
            inspect(pair);
            pair.cut();
            pair.promote();
            run(
                    pair.first(),
                    List.of(
                            "SET SESSION AUTHORIZATION bob",
                            "INSERT INTO public.plain SELECT g, 'p1' FROM generate_series(9001, 9100) g",
                            "UPDATE public.moods SET v = 'p1' WHERE d < 1500",
                            "INSERT INTO public.loose VALUES ('p1')",
                            "INSERT INTO public.indexed VALUES (2, 'p1')"));
            inspect(pair);

            SplitBrainReport findings = pair.splitBrain().inspect(_ -> {}).orElseThrow();

            assertThat(sprung()).isEmpty();
            assertThat(findings.lostByRewindHere()).isEqualTo(100 + 1499);
            assertThat(findings.unsalvageable())
                    .filteredOn(each -> each.kind() == Unsalvageable.Kind.FOREIGN_CODE)
                    .extracting(Unsalvageable::name)
                    .contains("public.indexed", "public.partly", "public.measured");
            assertThat(findings.unsalvageable())
                    .filteredOn(each -> each.lostWith("p1"))
                    .extracting(Unsalvageable::name)
                    .containsExactlyInAnyOrder("public.indexed", "public.loose");

            try (StepJournal journal = pair.begin(state, "p2")) {
                StandbyVerification verification =
                        ReconciliationTest.reconciliation(pair, _ -> {}).run(journal);
                assertThat(verification.holds()).as(verification.toString()).isTrue();
                inspect(pair);
                assertThat(sprung()).isEmpty();

                Programs.run(
                        "psql",
                        "-X",
                        "-d",
                        pair.second().conninfo("muster") + " dbname=muster",
                        "-f",
                        Path.of(journal.salvage().orElseThrow().folder(), "muster/salvage.sql")
                                .toString());
                assertThat(sprung())
                        .as("salvage.sql runs with the owners' rights")
                        .isEmpty();
                assertThat(pair.second().ask("SELECT count(*) FROM public.plain WHERE v = 'p1'"))
                        .containsExactly("100");
                assertThat(pair.second().ask("SELECT count(*) FROM public.moods WHERE v = 'p1'"))
                        .containsExactly("1499");
            }
        }
    }

    private static void inspect(TestPair pair) throws InterruptedException {
        List<Member> members = pair.members();
        try (PostgresInspector inspector =
                        new PostgresInspector(new Endpoints("test", members, null), PostgresAccess.lab());
                PostgresStore store = new PostgresStore(members, PostgresAccess.lab())) {
            assertThat(inspector.inspect(DEADLINE).servers()).allMatch(row -> row.answers());
            for (Member member : members) {
                assertThat(store.inspect(member, System.nanoTime(), DEADLINE).response())
                        .isInstanceOf(StatusSample.ReplicationSample.class);
                store.serveLocally(member, DEADLINE);
            }
        }
    }

    private static void run(TestServer server, List<String> statements) throws SQLException {
        try (Connection connection = server.connect("muster");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
