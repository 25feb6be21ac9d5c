package muster.kubernetes.settings;

import static muster.kubernetes.settings.RecordedServer.CONFIGURATION;
import static muster.kubernetes.settings.RecordedServer.UNIT;
import static muster.kubernetes.settings.RecordedServer.installed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.engine.member.Timers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the settings of K3s servers as people install them. */
final class ServerSettingsTest {

    private static final String URL = "https://10.0.0.1:6443";

    static Stream<RecordedServer> withDataInSrv() {
        return Stream.of(
                installed("-d", "/srv/k3s"),
                installed("--data-dir=/srv/k3s/"),
                installed("-data-dir", "/srv/k3s").configuration("data-dir: /mnt/old\n"),
                installed().configuration("data-dir: '/srv/k3s' # moved\n# data-dir: /mnt/old\n"),
                installed().configuration("\uFEFF---\r\n\"data-dir\":   /srv/k3s\r\n\r\n"),
                installed().configuration("{token: x, data-dir: /srv/k3s}"),
                installed().configuration("data-dir: >-\n  /srv/k3s\n").environment("K3S_DATA_DIR=/mnt/old\n"),
                installed().environment("# K3S_DATA_DIR=/mnt/old\r\nK3S_DATA_DIR = '/srv/k3s' \r\n"),
                installed().file("/etc/default/k3s", "K3S_DATA_DIR=/mnt/old").environment("K3S_DATA_DIR=\"/srv/k3s\""),
                installed()
                        .configuration("data-dir: /mnt/old\n")
                        .file(CONFIGURATION + ".d/10.yaml", "data-dir: /mnt/older\n")
                        .file(CONFIGURATION + ".d/20.yml", "data-dir: /srv/k3s\n"),
                installed("-c", "/etc/k3s.yaml")
                        .configuration("data-dir: /mnt/old\n")
                        .file("/etc/k3s.yaml", "data-dir: /srv/k3s\n"),
                installed("--config", "/etc/old.yaml")
                        .environment("K3S_CONFIG_FILE=/etc/k3s.yaml\n")
                        .file("/etc/old.yaml", "data-dir: /mnt/old\n")
                        .file("/etc/k3s.yaml.d/a.yaml", "data-dir: /srv/k3s\n"),
                installed("-d", "/mnt/old")
                        .file(UNIT + ".d/override.conf", "[Service]\nExecStart=\nExecStart=/usr/bin/k3s server $MORE\n")
                        .environment("MORE=--disable traefik --data-dir '/srv/k3s'\n"),
                new RecordedServer().file(UNIT, """
                        [Service]
                        Environment="BASE=/srv" OTHER=1
                        ExecStart=-/usr/bin/k3s --debug server \\
                        # --data-dir /mnt/old \\
                            --data-dir=${BASE}/%N
                        """),
                installed("-d", "/srv/k3s")
                        .file(UNIT + ".d/zz-muster-recovery.conf", "[Service]\nExecStart=\nExecStart=/bin/sh start\n"));
    }

    @ParameterizedTest
    @MethodSource("withDataInSrv")
    void dataDirectory_isFoundInTheOrderOfK3s(RecordedServer server) {
        ServerSettings settings = server.settings();
        assertThat(settings.problems()).isEmpty();
        assertThat(settings.layout().data()).isEqualTo("/srv/k3s");
        assertThat(settings.layout().snapshots()).isEqualTo("/srv/k3s/server/db/snapshots");
    }

    @Test
    void serverWithoutSettings_hasTheDefaults() {
        ServerSettings settings =
                installed().configuration("# datastore-endpoint: mysql://db\n").settings();
        assertThat(settings.problems()).isEmpty();
        assertThat(settings.layout()).isEqualTo(ServerLayout.USUAL);
        assertThat(settings.joinAddress()).isEmpty();
        assertThat(settings.datastoreScheme()).isEmpty();
        assertThat(List.of(settings.hasToken(), settings.usesS3(), settings.logsToFile(), settings.ipv6First()))
                .containsOnly(false);
    }

    @Test
    void lists_areAppendedOrReplaced() {
        RecordedServer server = installed("--etcd-arg", "election-timeout=1000")
                .configuration("etcd-arg: [heartbeat-interval=100, election-timeout=9000]\n");
        assertThat(server.file(CONFIGURATION + ".d/a.yaml", "etcd-arg+: quota-backend-bytes=1\n")
                        .settings()
                        .timers())
                .isEqualTo(new Timers(Duration.ofMillis(100), Duration.ofMillis(1000)));
        assertThat(server.file(CONFIGURATION + ".d/a.yaml", "etcd-arg: quota-backend-bytes=1\n")
                        .settings()
                        .timers())
                .isEqualTo(new Timers(Duration.ofMillis(500), Duration.ofMillis(1000)));
    }

    @Test
    void rolesPortsAndAddressFamily_areRead() {
        ServerSettings settings = installed("--disable-apiserver", "--https-listen-port", "7443", "-l", "/var/log/k3s")
                .configuration("etcd-s3: yes\ndisable-etcd: false\nnode-ip: fd00::1,10.0.0.1\n")
                .settings();
        assertThat(settings.runsApiServer()).isFalse();
        assertThat(List.of(settings.runsEtcd(), settings.usesS3(), settings.logsToFile(), settings.ipv6First()))
                .containsOnly(true);
        assertThat(settings.layout().joinPort()).isEqualTo(7443);
        assertThat(installed("--service-cidr=10.43.0.0/16,fd00:43::/112")
                        .settings()
                        .ipv6First())
                .isFalse();
    }

    @Test
    void snapshotCommand_getsWhatOnlyTheUnitKnows() {
        RecordedServer server = new RecordedServer()
                .file(
                        UNIT,
                        "[Service]\nExecStart=/opt/bin/k3s server -d /srv/k3s \"--etcd-snapshot-dir=/mnt/my nas\"\n");
        assertThat(server.settings().layout().snapshotAdvice("n1").text())
                .isEqualTo(
                        "on n1, as root: /opt/bin/k3s etcd-snapshot save --data-dir /srv/k3s --etcd-snapshot-dir '/mnt/my nas'");
    }

    @Test
    void reset_leavesTheJoinAddressOutOfEverySource() {
        ServerLaunch reset = installed("-s", URL, "--node-ip", "10.0.0.2", "--server=" + URL, "--log", "/var/log/k3s")
                .environment("K3S_URL='%s'\nK3S_TOKEN=secret\n".formatted(URL))
                .configuration("server:\n  %s\nwrite-kubeconfig-mode: 0644\nnode-name: '007'\n".formatted(URL))
                .file(CONFIGURATION + ".d/a.yml", "{server+: '%s', etcd-s3: true, tls-san+: [a]}".formatted(URL))
                .settings()
                .reset("/snapshots/one");
        assertThat(reset.command())
                .containsExactly(
                        "/usr/local/bin/k3s",
                        "server",
                        "--node-ip",
                        "10.0.0.2",
                        "--cluster-reset",
                        "--etcd-s3=false",
                        "--cluster-reset-restore-path=/snapshots/one");
        assertThat(reset.unset()).contains("K3S_URL").doesNotContain("K3S_TOKEN");
        assertThat(reset.files()).containsExactly("write-kubeconfig-mode: 0644\nnode-name: '007'\n", "tls-san+: [a]\n");
    }

    @Test
    void firstServer_joinsWithTheTokenThatItGenerated() {
        ServerLaunch join =
                installed("--cluster-init", "-d", "/srv/k3s").settings().join(URL);
        assertThat(String.join(" ", join.command()))
                .isEqualTo("/usr/local/bin/k3s server -d /srv/k3s --server %s --token-file /srv/k3s/server/token"
                        .formatted(URL));
        assertThat(join.files()).containsExactly("{}\n");
        assertThat(installed()
                        .environment("K3S_TOKEN=secret")
                        .settings()
                        .join(URL)
                        .command())
                .doesNotContain("--token-file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"token: secret\n\tnode-ip: 1\n", "token: 'secret\n", "secret", "- secret", "t\0oken: secret"})
    void invalidFile_isNamedWithoutItsContent(String text) {
        assertThat(installed().configuration(text).settings().problems())
                .singleElement()
                .asString()
                .startsWith(CONFIGURATION)
                .doesNotContain("secret");
    }

    @Test
    void whatCannotBeRead_isNamed() {
        assertThat(installed().configuration("#".repeat(300_000)).settings().problems())
                .containsExactly(CONFIGURATION + " is larger than 256 KiB");
        assertThat(installed("-c", "https://u:secret@host/k3s.yaml").settings().problems())
                .containsExactly("its configuration file is a URL");
        assertThat(installed("--node-name=%m").settings().problems()).containsExactly("its unit has the specifier %m");
        ServerSettings wrapped = new RecordedServer()
                .file(UNIT, "[Service]\nExecStart=/bin/sh -c 'exec k3s server -d /srv/k3s'\n")
                .settings();
        assertThat(wrapped.problems()).singleElement().asString().contains("/bin/sh");
        assertThat(wrapped.layout().data()).isEqualTo("/srv/k3s");
    }

    @Test
    void secrets_appearInNoText() {
        ServerSettings settings = installed("--token", "secret", "--datastore-endpoint=postgres://u:secret@db/k")
                .settings();
        assertThat(settings.datastoreScheme()).contains("postgres");
        assertThat(settings + " " + settings.join(URL)).doesNotContain("secret");
        assertThatThrownBy(() -> ServerSettings.read("n1", (_, _) -> new Shell.Result(1, "file c2VjcmV0 c2VjcmV0", "")))
                .isInstanceOf(ClusterException.class)
                .hasMessageNotContaining("c2VjcmV0");
    }

    @Test
    void anyText_isReadAndEveryQuotedWordSurvives() {
        Random random = new Random(32);
        for (int round = 0; round < 500; round++) {
            String noise = noise(random, "ab-=:'\"\\$%{}[]#&*!+ \t\r\n");
            ServerLaunch launch = installed(noise)
                    .configuration(noise)
                    .environment("A=" + noise)
                    .settings()
                    .reset("");
            assertThat(launch.command()).as(noise).endsWith("--cluster-reset");
            String word = noise(random, "ab'\"\\$%{} \t\n");
            String escaped = word.replace("\\", "\\\\")
                    .replace("'", "\\'")
                    .replace("\n", "\\n")
                    .replace("$", "$$")
                    .replace("%", "%%");
            assertThat(installed("--node-label=" + escaped).settings().reset("").command())
                    .contains("--node-label=" + word);
        }
    }

    private static String noise(Random random, String letters) {
        return random.ints(random.nextInt(24), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
