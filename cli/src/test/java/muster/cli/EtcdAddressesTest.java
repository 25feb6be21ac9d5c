package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.error.Exit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same options and variables, for the real etcdctl and for {@code muster status}, on an etcd with TLS and users. */
@Tag("servers")
class EtcdAddressesTest {

    @TempDir
    private Path folder;

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private Process start(Map<String, String> environment, String command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    private void run(Map<String, String> environment, String command) throws Exception {
        assertThat(start(environment, command).waitFor())
                .as("%s: %s", command, Files.readString(folder.resolve("log")))
                .isZero();
    }

    private Typed status(Map<String, String> environment, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("status", "--timeout", "30s"));
        words.addAll(List.of(options));
        return Typed.muster(folder.resolve("state"), environment, words.toArray(String[]::new));
    }

    @Test
    void whatEtcdctlReaches_answersTheStatus() throws Exception {
        String address = "127.0.0.1:" + freePort();
        String authority = folder.resolve("c").toString();
        run(
                Map.of(),
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=m1 -addext subjectAltName=IP:127.0.0.1 -days 90 -keyout k -out c");
        Process etcd = start(
                Map.of(),
                ("exec etcd --cert-file c --key-file k --bcrypt-cost 4 --listen-client-urls https://%1$s --advertise-client-urls https://%1$s"
                                + " --listen-peer-urls %2$s --initial-advertise-peer-urls %2$s --initial-cluster default=%2$s")
                        .formatted(address, "http://127.0.0.1:" + freePort()));
        try {
            Map<String, String> environment =
                    new HashMap<>(Map.of("ETCDCTL_ENDPOINTS", address, "ETCDCTL_CACERT", authority));
            run(environment, "etcdctl --dial-timeout 60s --command-timeout 60s user add root:made-up");
            assertThat(status(Map.of(), "--endpoints", address, "--cacert", authority)
                            .exit())
                    .isZero();
            assertThat(status(environment, "-o", "json").out())
                    .as("the document gathers what its store did not look at")
                    .contains("\"notChecked\" : [ \"free space\" ]", "\"notChecked\" : [ \"etcd: free space\" ]");
            Typed byVariables = status(environment);
            assertThat(byVariables.exit()).as(byVariables.err()).isZero();
            assertThat(byVariables.err()).contains("ETCDCTL_ENDPOINTS");
            assertThat(status(environment, "--user", "root:made-up").exit())
                    .as("authentication is off")
                    .isZero();

            run(
                    environment,
                    "etcdctl --command-timeout 60s user grant-role root root && etcdctl --command-timeout 60s auth enable");
            assertThat(status(environment).out()).contains("may not read");
            assertThat(status(environment, "--user", "root:made-up").out()).contains("linearizable reads");
            Path file = Files.writeString(folder.resolve("password"), "made-up\r\n");
            assertThat(status(environment, "--user", "root", "--password-file", file.toString())
                            .out())
                    .contains("linearizable reads");
            assertThat(status(environment, "--user", "root").exit())
                    .as("no terminal to ask")
                    .isEqualTo(Exit.USAGE);
            environment.putAll(Map.of("ETCDCTL_USER", "root", "ETCDCTL_PASSWORD", "made-up"));
            run(environment, "etcdctl --dial-timeout 60s --command-timeout 60s get key");
            assertThat(status(environment).out()).contains("linearizable reads");
            environment.put("ETCDCTL_PASSWORD", "mistyped");
            Typed wrong = status(environment);
            assertThat(wrong.exit()).isEqualTo(3);
            assertThat(wrong.err()).contains("rejects").doesNotContain("mistyped");
            assertThat(status(environment, "--user", "root:made-up", "--statefulset", "a/b")
                            .err())
                    .doesNotContain("made-up");
        } finally {
            etcd.destroyForcibly().waitFor();
        }
    }
}
