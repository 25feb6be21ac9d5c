package muster.kubernetes.site;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.fault.NodeGuard;
import muster.engine.fault.PacketFilters;
import muster.engine.fault.ServerScripts;
import muster.engine.member.StoreKind;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.recover.EtcdRecovery;

/**
 * The scripts that Muster installs on each node's disk, so that the node can recover without a connection to Muster
 * and after a reboot. The folder's name contains a digest of the scripts. Several versions of Muster can therefore
 * coexist, and a recovery timer always runs the scripts of the version that set it.
 */
final class NodeScripts {

    private static final String HOME = "/var/lib/muster";
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** A K3s server that could not renew its lease during a fault exits even after the recovery; systemd then restarts it. */
    private static final Duration RETURNS_WITHIN = Duration.ofSeconds(60);

    private static final int NAME_BYTES = 6;
    private static final List<String> OWN = List.of(
            "k3s-server.sh",
            "unit-hold.sh",
            "host-postgres.sh",
            "host-facts.sh",
            "host-copies.sh",
            "host-rejoin.sh",
            "k3s-quota.sh",
            "recovery-timer.sh",
            "grpc.sh",
            "k3s-member.sh",
            "k3s-disk.sh",
            "lost-disk.sh",
            "containers.sh",
            "cordon.sh",
            "manager.sh",
            PatroniSwitchoverFault.SCRIPT,
            CloudNativePgSwitchoverFault.SCRIPT,
            PodFaults.SCRIPT);

    /** Arguments: the parent folder, this version's folder, and then the name and the text of each file. */
    private static final ShellCommand INSTALL = ShellCommand.script("""
            set -eu
            umask 077
            home=$1 folder=$2
            shift 2
            fresh=$folder.$$
            mkdir -p "$fresh"
            cd "$fresh"
            while [ $# -gt 0 ]; do
                printf %s "$2" >"$1"
                shift 2
            done
            : >complete
            sync -- *
            # If another process was faster, it has installed the same files.
            mv -T "$fresh" "$folder" 2>/dev/null || rm -rf "$fresh"
            [ -e "$folder/complete" ]
            sync "$folder" "$home"
            """);

    private final Map<String, String> files = new TreeMap<>();
    private final String folder;

    NodeScripts() {
        files.put("guard.sh", NodeGuard.script());
        files.put("filter.sh", PacketFilters.script());
        files.putAll(ServerScripts.of(StoreKind.ETCD));
        files.put("recover.sh", EtcdRecovery.script());
        for (String own : OWN) {
            files.put(own, read(own));
        }
        folder = "%s/kit-%s".formatted(HOME, digest());
    }

    /** Returns the command that runs one of the scripts. */
    ShellCommand command(String script) {
        return ShellCommand.of("sh", folder + "/" + script);
    }

    /** Returns the path of the scripts on a node. */
    String folder() {
        return folder;
    }

    /** Returns the configuration of the node guard. */
    GuardConfig guardConfig() {
        return new GuardConfig(
                command("guard.sh").with(guard()),
                ShellCommand.script("exec sh \"$@\"", folder + "/recovery-timer.sh", folder, guard()),
                RETURNS_WITHIN);
    }

    /**
     * Returns the folder where the node guard stores its state. All versions of Muster use the same one, so that it
     * prevents two drills at the same time.
     */
    String guard() {
        return HOME + "/guard";
    }

    /**
     * Installs the scripts on a node, unless they are already there.
     *
     * @throws ClusterException if the node cannot be reached, or if the scripts cannot be written
     * @throws InterruptedException if this thread is interrupted
     */
    void install(String node, Shell shell) throws InterruptedException {
        if (shell.run(ShellCommand.of("test", "-e", folder + "/complete"), LIMIT)
                .ok()) {
            return;
        }
        List<String> namesAndTexts = new ArrayList<>();
        files.forEach((name, text) -> namesAndTexts.addAll(List.of(name, text)));
        Shell.Result result = shell.run(INSTALL.with(HOME, folder).with(namesAndTexts), LIMIT);
        if (!result.ok()) {
            throw new ClusterException(KubernetesError.SCRIPTS_NOT_WRITTEN.with(node, HOME, result.describe()));
        }
    }

    private String digest() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            files.forEach((name, text) -> digest.update((name + "\n" + text).getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().formatHex(digest.digest(), 0, NAME_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String read(String name) {
        try (InputStream script = NodeScripts.class.getResourceAsStream(name)) {
            if (script == null) {
                throw new IllegalStateException("resource missing: " + name);
            }
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
