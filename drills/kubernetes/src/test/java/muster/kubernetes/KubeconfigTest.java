package muster.kubernetes;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the errors for wrong arguments and damaged kubeconfig files. */
final class KubeconfigTest {

    private static final String TWO = """
            apiVersion: v1
            kind: Config
            clusters:
              - {name: one, cluster: {server: "https://10.0.0.1:6443"}}
              - {name: two, cluster: {server: "https://10.0.0.2:6443"}}
            users: [{name: u, user: {token: t%s}}]
            contexts:
              - {name: prod, context: {cluster: one, user: u}}
              - {name: staging, context: {cluster: two, user: u}}
            current-context: prod
            """;

    /** Each new certificate starts two JVMs. */
    private static final Map<String, String> CERTIFICATES = new HashMap<>();

    @TempDir
    Path folder;

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("kube config"), text);
    }

    private static void refused(Path file, @Nullable String context, ExpectedError expected, String next) {
        assertThatThrownBy(() -> Kubeconfig.read(file, context))
                .isInstanceOfSatisfying(UserException.class, refusal -> {
                    assertThat(refusal).satisfies(expected);
                    assertThat(refusal.remedy()).contains(next);
                });
    }

    @Test
    void emptyFile_isRefused() throws IOException {
        refused(write("\n# nothing\n"), null, error(KubernetesError.KUBECONFIG_INCOMPLETE), "k3s.yaml");
    }

    @Test
    void read_usesNamedOrElseCurrentContext() throws IOException {
        Path file = write(TWO.formatted(""));
        assertThat(Kubeconfig.read(file, "staging").server()).isEqualTo(URI.create("https://10.0.0.2:6443/"));
        Kubeconfig current = Kubeconfig.read(file, null);
        assertThat(current.context()).isEqualTo("prod");
        assertThat(current.server()).isEqualTo(URI.create("https://10.0.0.1:6443/"));
    }

    @Test
    void missingContext_isRefusedWithExistingNames() throws IOException {
        refused(
                write(TWO.formatted("")),
                "porduction",
                error(KubernetesError.KUBECONFIG_INCOMPLETE).with("field", "context called porduction"),
                "prod, staging");
    }

    @Test
    void missingOrInvalidFile_isRefused() throws IOException {
        refused(folder.resolve("none"), null, error(KubernetesError.NO_SUCH_FILE), "--kubeconfig");
        refused(
                write("just a text"),
                null,
                error(KubernetesError.KUBECONFIG_INVALID)
                        .with("line", "1")
                        .with("problem", "has an unexpected value here"),
                "new kubeconfig");
        refused(
                write("{}"),
                "x",
                error(KubernetesError.KUBECONFIG_INCOMPLETE).with("field", "context called x"),
                "kubectl config view");
    }

    static Stream<Arguments> damaged() {
        return Stream.of(
                Arguments.of("text for a user", 7, "secret"),
                Arguments.of("a quote that is not closed", 8, "\n      token: \"secret"),
                Arguments.of("a bracket that is not closed", 8, "\n      auth-provider: {name: secret"),
                Arguments.of("an indent lost", 9, "\n      token: secret\n    secret"),
                Arguments.of("a control character", 8, "\n      token: secret\u0007"),
                Arguments.of("a list for a token", 8, "\n      token: [secret]"),
                Arguments.of("text for fields", 8, "\n      exec: secret"),
                Arguments.of("a line end in a token", 8, "\n      token: \"secret\\nsecret\""),
                Arguments.of("a blank in a token", 8, "\n      token: secret secret"),
                Arguments.of("non-ASCII characters", 8, "\n      token: secrét"),
                Arguments.of(
                        "a key that is none",
                        9,
                        "\n      client-certificate-data: %s\n      client-key-data: c2VjcmV0"),
                Arguments.of(
                        "a key not in base64",
                        9,
                        "\n      client-certificate-data: %s\n      client-key-data: secret!"),
                Arguments.of("a certificate that is none", 8, "\n      client-certificate-data: c2VjcmV0"),
                // -----BEGIN secret-----
                Arguments.of("other PEM", 8, "\n      client-certificate-data: LS0tLS1CRUdJTiBzZWNyZXQtLS0tLQ=="));
    }

    /** Parser errors quote their input, which here contains keys and tokens. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("damaged")
    void read_namesTheDamagedLineButNotItsContent(String how, int line, String user) throws Exception {
        Path file = write("""
                apiVersion: v1
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
                contexts: [{name: prod, context: {cluster: c, user: u}}]
                current-context: prod
                users:
                  - name: u
                    user:""" + " " + user.replace("%s", certificateData("-1d")) + "\n");

        assertThatThrownBy(() -> Kubeconfig.read(file, null))
                .as(how)
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.KUBECONFIG_INVALID)
                        .with("file", file)
                        .with("line", line))
                .hasNoCause()
                .message()
                .doesNotContainIgnoringCase("secr");
    }

    @Test
    void read_refusesInvalidServerAddress() throws IOException {
        Path file = write(TWO.formatted("").replace("https://10.0.0.1:6443", "https://secret:secret@x y"));

        refused(
                file,
                null,
                error(KubernetesError.KUBECONFIG_INVALID)
                        .with("line", "4")
                        .with("problem", "has no server address here"),
                "new kubeconfig");
    }

    @Test
    void expiredClientCertificate_isRefusedBeforeConnecting() throws Exception {
        String data = certificateData("-3d");
        Path file = write(TWO.formatted(", client-certificate-data: " + data));
        refused(
                file,
                "prod",
                error(KubernetesError.KUBECONFIG_INVALID).containing("problem", "has expired at"),
                "new kubeconfig");
    }

    private String certificateData(String since) throws Exception {
        String data = CERTIFICATES.get(since);
        if (data == null) {
            data = Base64.getEncoder().encodeToString(Files.readAllBytes(certificate(since)));
            CERTIFICATES.put(since, data);
        }
        return data;
    }

    /** Creates a certificate that is valid for two days. */
    private Path certificate(String since) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        List<String> store =
                List.of("-alias", "e", "-keystore", "e.p12", "-storetype", "PKCS12", "-storepass", "changeit");
        run(keytool, store, "-genkeypair", "-keyalg", "EC", "-dname", "CN=e", "-startdate", since, "-validity", "2");
        run(keytool, store, "-exportcert", "-rfc", "-file", "e.pem");
        return folder.resolve("e.pem");
    }

    private void run(String program, List<String> store, String... arguments) throws Exception {
        List<String> command = new java.util.ArrayList<>(List.of(program));
        command.addAll(List.of(arguments));
        command.addAll(store);
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("keytool.log").toFile())
                .start();
        assertThat(process.waitFor())
                .as(Files.readString(folder.resolve("keytool.log")))
                .isZero();
    }
}
