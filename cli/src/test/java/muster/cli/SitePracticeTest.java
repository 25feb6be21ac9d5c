package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.screen.Style;
import muster.engine.evidence.StateFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A practice on a real cluster, and on the PostgreSQL pods that the tests of the manifests have deployed, with a person who needs both hints. Needs MUSTER_TEST_KUBECONFIG
 * and MUSTER_TEST_SSH_CONFIG.
 */
@Tag("cluster")
final class SitePracticeTest {

    private static final Pattern HINT = Pattern.compile("It is (\\S+)\\. One minute");
    private static final String REPAIR = "sh /muster/server.sh start %s";
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir
    Path state;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PipedOutputStream keyboard = new PipedOutputStream();

    @Test
    void endedPostgres_isRepairedByThePersonAndLeavesNothing() throws Exception {
        String ssh = environment("MUSTER_TEST_SSH_CONFIG");
        addSite(ssh);
        InputStream before = System.in;
        System.setIn(new PipedInputStream(keyboard));
        try {
            CompletableFuture<Integer> practice =
                    CompletableFuture.supplyAsync(() -> muster("practice", "--site", "practised", "--seed", "283"));
            pressEnterUntil(practice, "Which member?");
            type("hint");
            type("hint");
            await().atMost(PATIENCE).until(() -> HINT.matcher(shown(err)).find());
            Matcher hint = HINT.matcher(shown(err));
            assertThat(hint.find()).isTrue();
            String member = hint.group(1);
            assertThat(member).startsWith("postgres-");
            type(member);
            type("a");
            await().atMost(PATIENCE).until(() -> shown(err).contains("Right. Repair it"));
            type("");
            await().atMost(PATIENCE).until(() -> shown(err).contains("Not yet: "));
            TypedShell.type(state, "practised", member, REPAIR.formatted(member));
            pressEnterUntil(practice, "Everything is healthy again");

            assertThat(practice.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .as(shown(err))
                    .isZero();
            assertThat(shown(out))
                    .contains(
                            "You repaired it.",
                            member + ": its process ended",
                            member + "# " + REPAIR.formatted(member))
                    .contains("muster practice --site practised --level 1 --seed 283");
        } finally {
            System.setIn(before);
        }
        assertThat(Typed.muster(state, Map.of(), "heal").err()).contains("Nothing to clean up.");
    }

    private void addSite(String ssh) {
        String kubeconfig = environment("MUSTER_TEST_KUBECONFIG");
        String context = Objects.requireNonNullElse(System.getenv("MUSTER_TEST_CONTEXT"), "default");
        List<String> add =
                List.of("site", "add", "practised", "--kubeconfig", kubeconfig, "--context", context, "--ssh", ssh);
        await().atMost(PATIENCE)
                .until(() -> Typed.muster(state, Map.of(), add.toArray(String[]::new))
                                .exit()
                        == 0);
        await().atMost(PATIENCE)
                .until(() -> Typed.muster(state, Map.of(), "status", "--site", "practised")
                        .out()
                        .contains("3 voters, 3 follow the leader"));
        assertThat(muster("site", "allow", "practised")).isZero();
    }

    private void pressEnterUntil(CompletableFuture<Integer> practice, String text) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(3)).until(() -> {
            if (shown(err).contains(text)) {
                return true;
            }
            assertThat(practice).as(shown(err)).isNotDone();
            type("");
            return false;
        });
    }

    private void type(String line) throws IOException {
        keyboard.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        keyboard.flush();
    }

    private int muster(String... arguments) {
        try {
            Terminal terminal = new Terminal(
                    new PrintStream(out, true, StandardCharsets.UTF_8),
                    new PrintStream(err, true, StandardCharsets.UTF_8),
                    new Style(false),
                    new Style(false),
                    true,
                    false);
            Path home = Path.of("..").toRealPath();
            return Main.run(new CliContext(new StateFolder(state), home, terminal, Map.of(), List.of(arguments)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String shown(ByteArrayOutputStream stream) {
        return stream.toString(StandardCharsets.UTF_8);
    }

    private static String environment(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
