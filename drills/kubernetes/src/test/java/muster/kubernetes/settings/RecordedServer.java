package muster.kubernetes.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.kubernetes.status.NodeSurvey;

/** The files and the state of a K3s server, with which it answers the queries of {@code k3s-settings.sh}. */
public final class RecordedServer implements Shell {

    public static final String UNIT = "/etc/systemd/system/k3s.service";
    public static final String CONFIGURATION = "/etc/rancher/k3s/config.yaml";

    private final Map<String, String> files = new TreeMap<>();
    private String state = "unit active\nwal yes\n";
    private boolean systemd = true;

    /** Returns a server whose unit has these flags, in the layout of K3s's install script. */
    public static RecordedServer installed(String... flags) {
        StringBuilder unit = new StringBuilder("""
                [Service]
                Type=notify
                EnvironmentFile=-/etc/default/%N
                EnvironmentFile=-/etc/systemd/system/k3s.service.env
                ExecStartPre=-/sbin/modprobe overlay
                ExecStart=/usr/local/bin/k3s \\
                    server \\
                """);
        for (String flag : flags) {
            unit.append("\t'").append(flag).append("' \\\n");
        }
        return new RecordedServer().file(UNIT, unit.append('\n').toString());
    }

    public RecordedServer file(String path, String text) {
        files.put(path, text);
        return this;
    }

    public RecordedServer configuration(String text) {
        return file(CONFIGURATION, text);
    }

    public RecordedServer environment(String text) {
        return file(UNIT + ".env", text);
    }

    /** Sets the lines that the verb {@code state} prints. */
    public RecordedServer state(String lines) {
        state = lines;
        return this;
    }

    public RecordedServer withoutSystemd() {
        systemd = false;
        return this;
    }

    /** Returns whether a command is one that this object answers. */
    public static boolean answers(ShellCommand command) {
        return !command.words().isEmpty()
                && List.of("sources", "state").contains(command.words().getFirst());
    }

    @Override
    public Result run(ShellCommand command, Duration deadline) {
        if (command.words().getFirst().equals("state")) {
            return new Result(0, state + "end yes\n", "");
        }
        StringBuilder out = new StringBuilder(systemd ? "systemd yes\n" : "");
        List<String> asked =
                command.with(CONFIGURATION).words().stream().skip(1).toList();
        asked.forEach(path -> out.append("asked %s\n".formatted(encoded(path))));
        files.forEach((path, text) -> {
            String kind = path.equals(UNIT) ? "unit" : path.endsWith(".conf") ? "drop-in" : "file";
            if (!kind.equals("file")
                    || asked.stream().anyMatch(each -> path.equals(each) || path.startsWith(each + ".d/"))) {
                out.append("%s %s %s\n".formatted(kind, encoded(path), encoded(text)));
            }
        });
        return new Result(0, out.append("host n1.home\n").toString(), "");
    }

    public NodeSurvey survey() {
        try {
            return NodeSurvey.of("n1", this);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public ServerSettings settings() {
        return survey().settings();
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
