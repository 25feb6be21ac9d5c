package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import muster.engine.fault.ServerScripts;
import muster.engine.member.StoreKind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the script parses the responses of etcd's gateway. Go's JSON encoder for protocol buffers writes a space after each comma or none,
 * depending on the build, so that no program relies on either.
 */
class QuotaScriptTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {",", ", "})
    void alarm_isDetectedWithAnyJsonSpacing(String comma) throws Exception {
        String alarm = """
                {"header":{"cluster_id":"94","member_id":"17","revision":"170076"},"alarms":[{"memberID":"17","alarm":"NOSPACE"}]}
                """.replace(",", comma);
        Path curl = Files.writeString(folder.resolve("curl"), """
                #!/bin/sh
                cat >/dev/null
                case $* in
                    *maintenance/alarm) echo '%s' ;;
                    *) echo '{"header":{"revision":"170076"}}' ;;
                esac
                """.formatted(alarm.strip()));
        var _ = Files.setPosixFilePermissions(curl, PosixFilePermissions.fromString("rwx------"));
        Path script = folder.resolve("k3s-quota.sh");
        try (var resource = NodeScripts.class.getResourceAsStream("k3s-quota.sh")) {
            Files.copy(resource, script);
        }
        for (Map.Entry<String, String> shared : ServerScripts.of(StoreKind.ETCD).entrySet()) {
            Files.writeString(folder.resolve(shared.getKey()), shared.getValue());
        }

        Process process = new ProcessBuilder(
                        "env",
                        "PATH=%s:%s".formatted(folder, System.getenv("PATH")),
                        "sh",
                        script.toString(),
                        "has-space",
                        "n1",
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        assertThat(output).isEqualTo("n1: the alarm NOSPACE is raised\n");
        assertThat(process.exitValue()).isEqualTo(1);
    }
}
