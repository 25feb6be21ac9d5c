package muster.sites.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.engine.fault.ServerScripts;

/**
 * A PostgreSQL server as in a pod of {@code k8s-manifests/postgres}, with the same scripts, in namespaces of its own. Its container starts again when
 * it ends, as the kubelet does. Needs no root. The pods of one cluster use port 5432, at different loopback addresses.
 */
final class TestPod implements AutoCloseable {

    static final String PASSWORD = "for the test";

    private static final Path MANIFESTS = Path.of("..", "..", "k8s-manifests", "postgres", "pod");

    private static final int LIMIT_SECONDS = 120;

    /** The server listens on the pod's own address, because all pods are in one network. */
    private static final String CONTAINER = """
            set -eu
            folder=$1 address=$2 bin=$3 size=$4 cluster=$5
            mount --make-rprivate /
            mkdir "$folder/root"
            mount -t tmpfs -o mode=755 tmpfs "$folder/root"
            cd "$folder/root"
            mkdir -p muster data run/muster run/passwords programs tmp old
            for each in bin sbin lib lib32 lib64; do [ ! -L "/$each" ] || cp -P "/$each" .; done
            for each in usr etc proc dev; do mkdir "$each" && mount --rbind "/$each" "$each"; done
            ln -s "$bin"/* programs/
            rm programs/postgres
            cat >programs/postgres <<END
            #!/bin/bash
            exec "$bin/postgres" "\\${@/#--listen_addresses=\\*/--listen_addresses=$address}"
            END
            chmod 755 programs/postgres
            mount --bind "$cluster/hosts" etc/hosts
            mount --bind "$cluster/nsswitch.conf" etc/nsswitch.conf
            mount --bind "$cluster/scripts" muster
            mount --bind "$cluster/passwords" run/passwords
            mount -t tmpfs -o "mode=700,size=$size" tmpfs data
            pivot_root . old
            cd /
            umount -l old
            shift 5
            echo ready
            while :; do
                "$@" sh /muster/supervise.sh || :
                sleep 1
            done
            """;

    private final String name;
    private final String address;
    private final Process container;

    /**
     * Starts a pod. It joins the servers that run already.
     *
     * @param cluster the folder that the pods of one cluster share
     * @param disk the size of its volume, such as 400m
     */
    TestPod(String name, String address, Path cluster, String disk) throws IOException {
        this.name = name;
        this.address = address;
        prepare(cluster);
        Files.writeString(
                cluster.resolve("hosts"),
                "%s %s.postgres\n".formatted(address, name),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        Path folder = Files.createDirectories(cluster.resolve(name));
        List<String> words = new ArrayList<>(List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-c",
                CONTAINER,
                "sh",
                folder.toString(),
                address,
                TestHost.programs().toString(),
                disk,
                cluster.toString()));
        words.addAll(asServer());
        this.container = new ProcessBuilder(words)
                .redirectError(folder.resolve("log").toFile())
                .start();
        if (!"ready".equals(container.inputReader().readLine())) {
            throw new AssertionError(
                    "no container for %s: %s".formatted(name, Files.readString(folder.resolve("log"))));
        }
    }

    private static void prepare(Path cluster) throws IOException {
        if (Files.exists(cluster.resolve("scripts"))) {
            return;
        }
        Files.writeString(cluster.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n");
        Path scripts = Files.createDirectories(cluster.resolve("scripts"));
        for (Map.Entry<String, String> script : ServerScripts.files().entrySet()) {
            Files.writeString(scripts.resolve(script.getKey()), script.getValue());
        }
        for (String own : List.of("supervise.sh", "probe.sh", "hba.conf")) {
            Files.copy(MANIFESTS.resolve(own), scripts.resolve(own));
        }
        Files.copy(MANIFESTS.resolve("server-env-pod.sh"), scripts.resolve("server-env.sh"));
        Path passwords = Files.createDirectories(cluster.resolve("passwords"));
        Files.writeString(passwords.resolve("muster"), PASSWORD);
        Files.writeString(passwords.resolve("repl"), PASSWORD);
    }

    /** Runs a program as the container's user, with its environment. */
    private List<String> asServer() {
        return List.of(
                "unshare",
                "--user",
                "--map-user=postgres",
                "--map-group=postgres",
                "--",
                "env",
                "-i",
                "PATH=/programs:/usr/bin:/bin",
                "POD_NAME=" + name,
                "SERVICE=postgres",
                "SERVERS=2");
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    URI client() {
        return URI.create("postgresql://%s:5432/muster".formatted(address));
    }

    /** Runs a command as {@code kubectl exec} does. */
    Shell.Result run(ShellCommand command, Duration deadline) throws InterruptedException {
        List<String> words = new ArrayList<>(asServer());
        words.addAll(List.of("sh", "-c", command.text()));
        return inside(words, deadline);
    }

    /** Changes the size of the volume; "full" makes it as small as its content. */
    void resizeDisk(String size) throws InterruptedException {
        Shell.Result result = inside(List.of("sh", "-c", """
                        size=$1
                        [ "$size" != full ] || size=$(df --output=used -B1 /data | tail -n 1 | tr -d ' ')
                        mount -o "remount,size=$size" /data
                        """, "sh", size), Duration.ofSeconds(LIMIT_SECONDS));
        if (!result.ok()) {
            throw new AssertionError(result.toString());
        }
    }

    private Shell.Result inside(List<String> command, Duration deadline) throws InterruptedException {
        long inner = container.toHandle().children().findFirst().orElseThrow().pid();
        List<String> words = new ArrayList<>(
                List.of("nsenter", "--target=" + inner, "--user", "--mount", "--pid", "--preserve-credentials"));
        words.addAll(List.of("sh", "-c", "cd / && exec \"$@\"", "sh"));
        words.addAll(command);
        try {
            Path out = Files.createTempFile("muster-pod", "out");
            Path err = Files.createTempFile("muster-pod", "err");
            try {
                Process process = new ProcessBuilder(words)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
                if (!process.waitFor(Math.min(LIMIT_SECONDS, deadline.toSeconds()), TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new ClusterException(
                            FakeError.FAILED.with("%s: no end: %s".formatted(name, Files.readString(err))));
                }
                return new Shell.Result(process.exitValue(), Files.readString(out), Files.readString(err));
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a verb of {@code server.sh} that must succeed. */
    String server(String verb, String... words) throws InterruptedException {
        Shell.Result result = run(command(verb, name, words), Duration.ofSeconds(LIMIT_SECONDS));
        if (!result.ok()) {
            throw new AssertionError("%s: %s: %s".formatted(name, verb, result));
        }
        return result.out().strip();
    }

    /** Returns the command for one verb of {@code server.sh}. */
    static ShellCommand command(String verb, String name, String... words) {
        return ShellCommand.of("sh", "/muster/server.sh", verb, name).with(words);
    }

    /** Runs SQL, each statement in its own transaction. */
    String sql(String... statements) throws InterruptedException {
        ShellCommand command = ShellCommand.of(
                "env",
                "PGPASSFILE=/run/muster/pgpass",
                "psql",
                "-XAtqw",
                "-v",
                "ON_ERROR_STOP=1",
                "-h",
                address,
                "-U",
                "muster",
                "-d",
                "muster");
        Shell.Result result = run(
                command.with(Stream.of(statements)
                        .flatMap(each -> Stream.of("-c", each))
                        .toArray(String[]::new)),
                Duration.ofSeconds(LIMIT_SECONDS));
        if (!result.ok()) {
            throw new AssertionError("%s: %s: %s".formatted(name, List.of(statements), result));
        }
        return result.out().strip();
    }

    /** Ends all processes of the pod. */
    @Override
    public void close() {
        container.toHandle().descendants().forEach(ProcessHandle::destroyForcibly);
        container.destroyForcibly();
    }
}
