package muster.kubernetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.member.Timers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the survey of a K3s server's files and systemd unit. The script itself runs, with its folders moved below one of the test's. */
final class NodeSurveyTest {

    @TempDir
    Path folder;

    @BeforeEach
    void systemd() throws IOException {
        Path program = write("bin/systemctl", """
                #!/bin/sh
                case "$*" in
                    is-active*) echo activating && exit 3 ;;
                    *FragmentPath*) echo "$MUSTER_TEST_UNIT" ;;
                    *MainPID*) cat "$MUSTER_TEST_UNIT.pid" ;;
                    *NRestarts*) echo 4 ;;
                esac
                """);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        unit("");
        write("k3s.service.pid", "0");
    }

    private void unit(String flags) throws IOException {
        write("k3s.service", """
                [Service]
                EnvironmentFile=-/etc/systemd/system/k3s.service.env
                ExecStart=/usr/local/bin/k3s server %s $K3S_ARGS
                """.formatted(flags));
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private NodeSurvey survey() throws InterruptedException {
        return NodeSurvey.of("n1", this::here);
    }

    private Shell.Result here(ShellCommand command, Duration deadline) throws InterruptedException {
        // The script prints each path as it would be on a server.
        String moved = command.text()
                .replace("printf %s \"$1\" |", "printf %s \"${1#" + folder + "}\" |")
                .replace("/etc/", folder + "/etc/")
                .replace("/var/lib/rancher", folder + "/var/lib/rancher");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", moved);
        builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment()
                .put("MUSTER_TEST_UNIT", folder.resolve("k3s.service").toString());
        builder.redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            Process process = builder.start();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Shell.Result(process.waitFor(), out, "");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void embeddedEtcd_hasDefaultTimersOfK3s() throws Exception {
        write("var/lib/rancher/k3s/server/db/etcd/name", "n1-0a1b2c3d");
        Files.createDirectories(folder.resolve("var/lib/rancher/k3s/server/db/etcd/member/wal"));
        write("etc/rancher/k3s/config.yaml", "cluster-init: true\ntoken: secret\n");

        NodeSurvey survey = survey();

        assertThat(survey.unit()).isEqualTo("activating");
        assertThat(survey.restarts()).isEqualTo(4);
        assertThat(survey.member()).isEqualTo("n1-0a1b2c3d");
        assertThat(survey.wal()).isTrue();
        assertThat(survey.sqlite()).isFalse();
        assertThat(survey.endpoint()).isNull();
        assertThat(survey.timers()).isEqualTo(new Timers(Duration.ofMillis(500), Duration.ofMillis(5000)));
    }

    @Test
    void configuration_setsDataFolderAndTimers() throws Exception {
        write("etc/rancher/k3s/config.yaml", """
                data-dir: "%s/data"
                etcd-arg:
                  - heartbeat-interval=100
                """.formatted(folder));
        write("etc/systemd/system/k3s.service.env", "K3S_ARGS=--etcd-arg election-timeout=1000\n");
        write("data/server/db/state.db", "");

        NodeSurvey survey = survey();

        assertThat(survey.data()).isEqualTo(folder + "/data");
        assertThat(survey.sqlite()).isTrue();
        assertThat(survey.wal()).isFalse();
        assertThat(survey.member()).isNull();
        assertThat(survey.timers()).isEqualTo(new Timers(Duration.ofMillis(100), Duration.ofMillis(1000)));
    }

    @Test
    void externalDatastore_isReportedWithoutCredentials() throws Exception {
        unit("--datastore-endpoint=postgres://kine:secret@db:5432/kubernetes");
        assertThat(survey().endpoint()).isEqualTo("postgres");
        assertThat(survey().toString()).doesNotContain("secret").doesNotContain("kine");

        unit("");
        write("etc/systemd/system/k3s.service.env", "K3S_DATASTORE_ENDPOINT='mysql://u:secret@tcp(db:3306)/k'\n");
        assertThat(survey().endpoint()).isEqualTo("mysql");

        write("etc/systemd/system/k3s.service.env", "");
        write("etc/rancher/k3s/config.yaml", "datastore-endpoint: \"https://10.0.0.9:2379,https://10.0.0.8:2379\"\n");
        assertThat(survey().endpoint()).isEqualTo("https");
        Files.createDirectories(folder.resolve("var/lib/rancher/k3s/server/db/etcd/member/wal"));
        assertThat(survey().endpoint())
                .as("K3s ignores it once it has etcd data")
                .isNull();
    }

    @Test
    void runningServer_confirmsItsDataFolder() throws Exception {
        Path database = write("old/server/db/etcd/member/snap/db", "");
        Process server = new ProcessBuilder("sleep", "60")
                .redirectInput(database.toFile())
                .start();
        try {
            write("k3s.service.pid", String.valueOf(server.pid()));
            assertThat(survey().obstacles().elsewhere()).isEqualTo(database.toString());
            assertThat(survey().data()).isEqualTo(folder + "/old");
            Files.createSymbolicLink(folder.resolve("link"), folder.resolve("old"));
            write("etc/rancher/k3s/config.yaml.d/data.YML", "data-dir: %s/link\n".formatted(folder));
            assertThat(survey().obstacles().elsewhere()).isNull();
        } finally {
            server.destroy();
        }
    }

    @Test
    void memberName_countsOnlyBesideAWriteAheadLog() throws Exception {
        write("var/lib/rancher/k3s/server/db/etcd/name", "n1-0a1b2c3d");
        write("var/lib/rancher/k3s/server/db/state.db", "");
        assertThat(status(survey()).nodes().getFirst().member()).isNull();

        Files.createDirectories(folder.resolve("var/lib/rancher/k3s/server/db/etcd/member/wal"));
        assertThat(status(survey()).nodes().getFirst().member()).isEqualTo("n1-0a1b2c3d");
        assertThat(survey().disk())
                .isNotNull()
                .matches(disk -> disk.freeBytes() > 0 && disk.freeBytes() < disk.sizeBytes());
    }

    @Test
    void certificateFiles_giveTheirEnds_andThoseThatK3sDoesNotUseAreLeftOut() throws Exception {
        certificate("server/tls/etcd/peer-server-client.crt", 20);
        certificate("agent/client-kubelet.crt", 25);
        certificate("server/tls/client-admin.crt", 31);
        certificate("server/tls/left-behind.crt", 1);
        write("var/lib/rancher/k3s/server/tls/client-ca.crt", "-----BEGIN CERTIFICATE-----\nhalf written");

        SiteStatus status = status(survey());

        assertThat(status.warnings())
                .singleElement()
                .asString()
                .startsWith("server/tls/etcd/peer-server-client.crt on n1 expires in 20 days")
                .endsWith("the first of 2 certificates on n1");
        assertThat(status.next().getLast()).endsWith("ssh n1 sudo systemctl restart k3s");

        certificate("server/tls/server-ca.crt", 1);
        status = status(survey());
        assertThat(status.findings().getLast()).startsWith("server/tls/server-ca.crt on n1 expires in 24 h");
        assertThat(status.next()).anyMatch(step -> step.endsWith("k3s certificate rotate-ca"));
    }

    /** Writes a certificate after its key and with CRLF, which a survey must not mind. */
    private void certificate(String name, int days) throws IOException, InterruptedException {
        Process openssl = new ProcessBuilder(
                        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout - -days %d"
                                .formatted(days)
                                .split(" "))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String pem = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(openssl.waitFor()).isZero();
        write("var/lib/rancher/k3s/" + name, pem.replace("\n", "\r\n"));
    }

    private static SiteStatus status(NodeSurvey survey) {
        List<KnownNode> nodes = List.of(new KnownNode("n1", null, true, null, null, null));
        ApiAccess access = new ApiAccess("config", null, null, null, null);
        return SiteDiagnosis.of(
                new SiteSnapshot(
                        "home", "home", null, "silent", nodes, Map.of("n1", survey), Map.of(), true, null, access),
                null,
                List.of());
    }

    @Test
    void certificates_areReadFromTheDataFolder() throws Exception {
        for (String name : new String[] {"server-ca.crt", "client.crt", "client.key"}) {
            write("var/lib/rancher/k3s/server/tls/etcd/" + name, name + " in PEM\n");
        }
        NodeSurvey survey = survey();
        assertThat(survey.data()).isEqualTo("/var/lib/rancher/k3s");
        EtcdCertificates read = survey.certificates("n1", this::here);
        assertThat(read.key()).isEqualTo("client.key in PEM\n");
        assertThat(read.authority()).isEqualTo("server-ca.crt in PEM\n");
        assertThat(read.toString()).doesNotContain("PEM");
    }
}
