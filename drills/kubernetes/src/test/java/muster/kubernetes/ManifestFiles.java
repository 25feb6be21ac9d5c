package muster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.TestCommand;

/** Copies the project's manifests to a server and applies them with its own kubectl. */
public final class ManifestFiles {

    static final List<String> BASES = List.of("workload", "roles", "node-agent", "cnpg-switchover", "postgres");

    /** An overlay of the project's PostgreSQL base for clusters that cannot provision volume claims. */
    static final String PRACTICE = "../drills/kubernetes/src/test/resources/postgres";

    private static final Path FOLDER = Path.of("..", "..", "k8s-manifests");
    private static final Duration AMPLE = Duration.ofSeconds(90);
    private static final String STRICT = " --validate=strict --warnings-as-errors";

    private final Shell server;
    private final String home;
    private final String copy;

    /** @param server a shell on a server */
    public ManifestFiles(Shell server) throws IOException, InterruptedException {
        this.server = server;
        home = outputOf("mktemp -d /tmp/muster-manifests.XXXXXX").strip();
        copy = home + "/k8s-manifests";
        List<String> carried = new ArrayList<>(files(""));
        carried.add(PRACTICE + "/kustomization.yaml");
        for (String file : carried) {
            // Clusters without a registry have the images by tag, not by digest.
            String tagged = Files.readString(FOLDER.resolve(file)).replaceAll("@sha256:[0-9a-f]{64}", "");
            String text = Base64.getEncoder().encodeToString(tagged.getBytes(StandardCharsets.UTF_8));
            outputOf("mkdir -p %1$s/$(dirname %2$s) && echo %3$s | base64 -d >%1$s/%2$s".formatted(copy, file, text));
        }
    }

    /** Applies every object, fails on a warning, and waits until the node agent runs on every node and PostgreSQL is ready. */
    public void applyAll() throws InterruptedException {
        // PostgreSQL's data is deleted with its pods, so a change recreates all of them: in a rolling update each pod
        // would wait for the other's data.
        outputOf("k3s kubectl diff -k %s/%s >/dev/null 2>&1 || ".formatted(copy, PRACTICE)
                + "k3s kubectl delete statefulset postgres -n muster-postgres --cascade=foreground --ignore-not-found");
        for (String base : BASES) {
            apply("-k", base.equals("postgres") ? PRACTICE : base, "");
        }
        outputOf("k3s kubectl rollout status daemonset/muster-node-agent -n muster-agent --timeout=60s");
        outputOf("k3s kubectl rollout status statefulset/postgres -n muster-postgres --timeout=80s");
    }

    /** Applies PostgreSQL in its own namespace, each server on a 220 MiB volume with its own file system, and waits until it is ready. */
    public void applyOnSmallVolumes(String namespace) throws InterruptedException {
        outputOf("""
                k3s kubectl kustomize %1$s/%2$s | sed -e 's/muster-postgres/%3$s/g' \
                    -e '/^      - emptyDir: {}$/ { N; s/{}\\n        name: data$/{medium: Memory, sizeLimit: 220Mi}\\n        name: data/ }' |
                    k3s kubectl apply -f -%4$s""".formatted(copy, PRACTICE, namespace, STRICT));
        outputOf("k3s kubectl rollout status statefulset/postgres -n %s --timeout=80s".formatted(namespace));
    }

    /** Deletes the copied files; the applied objects stay. */
    public void forget() throws InterruptedException {
        outputOf("rm -rf " + home);
    }

    /** Returns the files whose names have this ending. */
    static List<String> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(FOLDER)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
                    .map(file -> FOLDER.relativize(file).toString())
                    .toList();
        }
    }

    static String text(String file) throws IOException {
        return Files.readString(FOLDER.resolve(file));
    }

    String kustomize(String base) throws InterruptedException {
        return outputOf("k3s kubectl kustomize %s/%s".formatted(copy, base));
    }

    String apply(String kind, String what, String more) throws InterruptedException {
        return outputOf("k3s kubectl apply %s %s/%s %s".formatted(kind, copy, what, more) + STRICT);
    }

    /** Returns what another apply would change. The output of kubectl apply does not show it: some kinds are always "configured". */
    String differences(String base) throws InterruptedException {
        return outputOf("k3s kubectl diff -k %s/%s".formatted(copy, base));
    }

    /** Uses another name for the StatefulSet: its volume claims are immutable, even in a dry run. */
    void dryRunBesideWhatIsThere(String base) throws InterruptedException {
        outputOf(
                "k3s kubectl kustomize %s/%s | sed 's/^  name: postgres$/  name: postgres-tried/' | k3s kubectl apply -f - --dry-run=server"
                                .formatted(copy, base)
                        + STRICT);
    }

    /** Runs a script on the server, requires exit code 0 and no error output, and returns what it printed. */
    public String outputOf(String script) throws InterruptedException {
        Shell.Result result = server.run(TestCommand.of(script), AMPLE);
        assertThat(result.err()).as(script).isEmpty();
        assertThat(result.exit()).as("%s: %s", script, result.out()).isZero();
        return result.out();
    }
}
