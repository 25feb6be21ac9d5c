package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** Containers with systemd and Debian's packages, named db1, db2 and so on. {@code dbN} has the address {@code 192.0.2.N}. Needs root. */
final class DebianHosts implements TestHosts {

    private static final Path SCRIPT = Path.of("src/test/resources/muster/cli/paste/debian-hosts.sh");

    private final String folder;
    private final Process running;

    DebianHosts(Path folder, List<String> names) throws IOException {
        this.folder = folder.toRealPath().toString();
        Printed installed = TestHosts.run(script("install"), new byte[0]);
        assertThat(installed.exit()).as(installed.text()).isZero();
        List<String> words = script("run");
        words.addAll(names);
        running = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        names.forEach(this::awaitBoot);
    }

    private List<String> script(String verb) {
        return new ArrayList<>(List.of("sh", SCRIPT.toAbsolutePath().toString(), verb, folder));
    }

    @Override
    public List<String> enter(String host) {
        List<String> words = script("enter");
        words.add(host);
        return words;
    }

    void reboot(String host) {
        sh(host, "touch /run/before-reboot; systemctl --no-block reboot");
        awaitBoot(host);
    }

    private void awaitBoot(String host) {
        await(host, "[ ! -e /run/before-reboot ]; systemctl is-active multi-user.target; systemctl is-active address");
    }

    /** Waits until a script succeeds. */
    void await(String host, String script) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> sh(host, script));
    }

    void end() throws IOException, InterruptedException {
        running.getOutputStream().close();
        running.waitFor();
    }
}
