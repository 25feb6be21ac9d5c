package muster.engine.fault;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.member.StoreKind;

/**
 * The scripts that start, stop and inspect a PostgreSQL server and change its upstream server. They are the same in the lab and in a pod.
 * They need a file {@code server-env.sh} in the same folder, which defines the paths of that environment.
 */
public final class ServerScripts {

    private static final List<String> NAMES = List.of(
            "server.sh",
            "server-process.sh",
            "server-replication.sh",
            "server-settings.sh",
            "server-copies.sh",
            "server-trial.sh",
            "server-reconcile.sh",
            "server-loss.sh",
            "server.conf");

    private ServerScripts() {}

    /** Returns the text of each file by its name, including the common server settings. */
    public static Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        NAMES.forEach(name -> files.put(name, NodeScript.read("server/" + name)));
        return files;
    }

    /** Returns the scripts that disturb a store's members on any kind of node, by name. Their first lines say what a script that sources them must define. */
    public static Map<String, String> of(StoreKind store) {
        Map<String, String> files = new TreeMap<>();
        store.faultScripts().forEach(name -> files.put(name, NodeScript.read(name)));
        return files;
    }
}
