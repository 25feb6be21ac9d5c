package muster.kubernetes.settings;

import java.util.ArrayList;
import java.util.List;
import muster.engine.command.Suggestion;

/**
 * The paths and ports of a K3s server. It contains no secret, and is stored with the nodes of a site.
 *
 * @param program the K3s program, as its unit names it
 * @param configuration the configuration file, which need not exist
 * @param data the data directory
 * @param snapshots the directory of etcd's snapshots
 * @param apiPort the port of the API server
 * @param joinPort the port at which other servers join
 */
public record ServerLayout(
        String program, String configuration, String data, String snapshots, int apiPort, int joinPort) {

    /** The defaults of K3s and of its install script (docs.k3s.io: {@code k3s server}). */
    public static final ServerLayout USUAL = new ServerLayout(
            "/usr/local/bin/k3s",
            "/etc/rancher/k3s/config.yaml",
            "/var/lib/rancher/k3s",
            "/var/lib/rancher/k3s/server/db/snapshots",
            6443,
            6443);

    /** Returns the defaults, with another data directory. */
    public static ServerLayout withData(String data) {
        return new ServerLayout(
                USUAL.program, USUAL.configuration, data, data + "/server/db/snapshots", USUAL.apiPort, USUAL.joinPort);
    }

    /** Returns the file in which K3s keeps the cluster's token, also one that it has generated itself. */
    public String tokenFile() {
        return data + "/server/token";
    }

    /** Returns the words of the command that saves a snapshot. That command does not see the flags of the unit. */
    public List<String> saveSnapshot() {
        List<String> words = new ArrayList<>(List.of(program, "etcd-snapshot", "save"));
        if (!configuration.equals(USUAL.configuration)) {
            words.addAll(List.of("--config", configuration));
        }
        if (!data.equals(USUAL.data)) {
            words.addAll(List.of("--data-dir", data));
        }
        if (!snapshots.equals(withData(data).snapshots)) {
            words.addAll(List.of("--etcd-snapshot-dir", snapshots));
        }
        if (joinPort != USUAL.joinPort) {
            words.addAll(List.of("--etcd-server", "https://127.0.0.1:" + joinPort));
        }
        return words;
    }

    /** Returns the advice to save a snapshot on this server. */
    public Suggestion snapshotAdvice(String node) {
        Suggestion advice = Suggestion.of("on %s, as root:", node);
        for (String word : saveSnapshot()) {
            advice = Suggestion.of("%s %s", advice, word);
        }
        return advice;
    }
}
