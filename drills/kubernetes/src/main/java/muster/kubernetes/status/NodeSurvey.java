package muster.kubernetes.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.history.Timers;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * The state of a K3s server according to its own files and systemd, read through a shell. The paths and settings
 * are documented by K3s (docs.k3s.io: {@code k3s server}, configuration file, environment file) or defined in its
 * {@code pkg/etcd}.
 *
 * @param unit the systemd state of {@code k3s.service}: {@code active}, {@code activating}, {@code failed}, …
 * @param restarts how often systemd has restarted it automatically
 * @param data the data directory
 * @param member the name of its etcd member; null if it has none
 * @param wal true if embedded etcd has a write-ahead log there
 * @param sqlite true if there is an SQLite database
 * @param endpoint the scheme of the external datastore's URL; null if none is configured. The rest of the URL
 *     contains a password and is not read
 * @param timers the timers of its etcd
 */
public record NodeSurvey(
        String unit,
        long restarts,
        String data,
        @Nullable String member,
        boolean wal,
        boolean sqlite,
        @Nullable String endpoint,
        Timers timers) {

    /** The default data directory of K3s (docs.k3s.io: {@code k3s server --data-dir}). */
    public static final String USUAL_DATA = "/var/lib/rancher/k3s";

    private static final Duration DEADLINE = Duration.ofSeconds(4);

    /** The defaults of K3s, which an {@code --etcd-arg} can override (k3s-io/k3s, {@code pkg/etcd/etcd.go}). */
    private static final Timers K3S = new Timers(Duration.ofMillis(500), Duration.ofMillis(5000));

    private static final ShellCommand QUERY = ShellCommand.script("""
            say() { [ -z "$2" ] || printf '%s %s\\n' "$1" "$2"; }
            settings=$(systemctl show --property=ExecStart --value k3s
                cat /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml \\
                    /etc/systemd/system/k3s.service.env /etc/default/k3s 2>/dev/null)
            found() { printf '%s\\n' "$settings" | sed -n "$1" | tail -n 1; }
            data=$(found 's/.*data-dir["=: ]*\\(\\/[^" ;]*\\).*/\\1/p')
            data=${data:-/var/lib/rancher/k3s}
            say data "$data"
            say unit "$(systemctl is-active k3s)"
            say restarts "$(systemctl show --property=NRestarts --value k3s)"
            say member "$(cat "$data/server/db/etcd/name" 2>/dev/null)"
            [ -d "$data/server/db/etcd/member/wal" ] && say wal yes
            [ -f "$data/server/db/state.db" ] && say sqlite yes
            say endpoint "$(found 's/.*\\(datastore-endpoint\\|DATASTORE_ENDPOINT\\)[^a-z]*\\([a-z]*\\):\\/\\/.*/\\2/p')"
            say heartbeat "$(found 's/.*heartbeat-interval=\\([0-9]*\\).*/\\1/p')"
            say election "$(found 's/.*election-timeout=\\([0-9]*\\).*/\\1/p')"
            exit 0
            """);

    /**
     * Queries one server.
     *
     * @throws ClusterException if it cannot be reached or its response is invalid
     * @throws muster.engine.error.UserException if access is denied
     * @throws InterruptedException if this thread is interrupted
     */
    public static NodeSurvey of(String node, Shell shell) throws InterruptedException {
        Shell.Result result = shell.run(QUERY, DEADLINE);
        Map<String, String> reported = new HashMap<>();
        result.out().lines().filter(line -> line.contains(" ")).forEach(line -> {
            int space = line.indexOf(' ');
            reported.put(line.substring(0, space), line.substring(space + 1).strip());
        });
        String data = reported.get("data");
        if (!result.ok() || data == null) {
            throw new ClusterException(KubernetesError.SETTINGS_UNREADABLE.with(node, result.describe()));
        }
        return new NodeSurvey(
                Objects.requireNonNullElse(reported.get("unit"), "unknown"),
                number(reported.get("restarts"), 0),
                data,
                reported.get("member"),
                reported.containsKey("wal"),
                reported.containsKey("sqlite"),
                reported.get("endpoint"),
                new Timers(
                        Duration.ofMillis(number(
                                reported.get("heartbeat"), K3S.heartbeat().toMillis())),
                        Duration.ofMillis(
                                number(reported.get("election"), K3S.election().toMillis()))));
    }

    /**
     * Reads the client certificate for etcd and its CA certificate from K3s's folder.
     *
     * @throws ClusterException if they cannot be read
     * @throws InterruptedException if this thread is interrupted
     */
    EtcdCertificates certificates(String node, Shell shell) throws InterruptedException {
        String folder = data + "/server/tls/etcd";
        List<String> files = new ArrayList<>();
        for (String name : List.of("server-ca.crt", "client.crt", "client.key")) {
            Shell.Result file = shell.run(ShellCommand.of("cat", folder + "/" + name), DEADLINE);
            if (!file.ok()) {
                throw new ClusterException(KubernetesError.NODE_UNREADABLE.with(node, file.describe()));
            }
            files.add(file.out());
        }
        return new EtcdCertificates(node + ":" + folder, files.get(0), files.get(1), files.get(2));
    }

    private static long number(@Nullable String text, long otherwise) {
        return text == null || !text.matches("\\d{1,9}") ? otherwise : Long.parseLong(text);
    }
}
