package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.Ledger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The exam on a real cluster, and on the PostgreSQL pods that the tests of the manifests have deployed. Needs MUSTER_TEST_KUBECONFIG and
 * MUSTER_TEST_SSH_CONFIG.
 */
@Tag("cluster")
final class SiteExamTest {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    static Path state;

    @BeforeAll
    static void addSite() throws Exception {
        String kubeconfig = environment("MUSTER_TEST_KUBECONFIG");
        String context = Objects.requireNonNullElse(System.getenv("MUSTER_TEST_CONTEXT"), "default");
        String ssh = environment("MUSTER_TEST_SSH_CONFIG");
        await().atMost(PATIENCE)
                .until(() ->
                        typed("site", "add", "examined", "--kubeconfig", kubeconfig, "--context", context, "--ssh", ssh)
                                        .exit()
                                == 0);
        assertThat(typed("exam", "--site", "examined").err())
                .contains("drills are not allowed on examined", "muster site allow examined");
        assertThat(typed("site", "allow", "examined").exit()).isZero();
    }

    @BeforeEach
    void awaitHealthyCluster() {
        await().atMost(PATIENCE).untilAsserted(() -> {
            Typed status = typed("status", "--site", "examined");
            assertThat(status.out()).as(status.err()).contains("3 voters, 3 follow the leader");
        });
    }

    @Test
    void referenceSolution_passesEveryTaskAndLeavesNothing() throws Exception {
        Typed exam = typed("exam", "--site", "examined", "--unattended");
        assertThat(exam.exit()).as(exam.err() + exam.out()).isZero();
        assertThat(exam.out()).contains("4 of 4 tasks passed");
        assertThat(typed("exam", "check").out()).contains("4 of 4 tasks passed");
        assertThat(typed("heal").err()).contains("Nothing to clean up.");
    }

    @Test
    void stoppedServer_isStartedAtTheEnd() throws Exception {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CompletableFuture<Typed> exam =
                CompletableFuture.supplyAsync(() -> typedLater(err, "exam", "--site", "examined", "--minutes", "1"));
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(err.toString(StandardCharsets.UTF_8)).contains("The time limit is"));
        assertThat(Ledger.openIn(new StateFolder(state).ledger())).hasSize(5);
        TypedShell.type(state, "examined", "n3", "systemctl stop k3s");

        Typed result = exam.get();
        assertThat(result.exit()).as(result.err() + result.out()).isOne();
        assertThat(result.out()).contains("0 of 4 tasks passed", "n3 was not killed: its log says");
        assertThat(result.err()).contains("n3 does not answer. Muster has repaired it");
        assertThat(newestPage()).contains("<span>n3</span>", "systemctl stop k3s");
        assertThat(typed("heal").err()).contains("Nothing to clean up.");
    }

    private static String newestPage() throws IOException {
        try (Stream<Path> files = Files.list(new StateFolder(state).exams())) {
            return Files.readString(files.filter(file -> file.toString().endsWith(".html"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow());
        }
    }

    private static Typed typedLater(ByteArrayOutputStream err, String... arguments) {
        try {
            return Typed.muster(state, Map.of(), err, arguments);
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    private static Typed typed(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }

    private static String environment(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
