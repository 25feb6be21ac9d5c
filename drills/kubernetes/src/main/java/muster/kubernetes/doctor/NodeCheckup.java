package muster.kubernetes.doctor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * The result of read-only commands on a node.
 *
 * @param user the id of the user that the commands ran as
 * @param lacks the missing programs that drills require
 * @param aheadSeconds the smallest possible difference between its clock and the local clock; negative if it is
 *     behind, 0 if both may agree
 * @param freeBytes the free space of the file system with the etcd data; null if the data folder does not exist
 * @param sizeBytes the size of that file system; null if the data folder does not exist
 * @param snapshot when the newest etcd snapshot was written, by the node's clock; null if there is none
 */
public record NodeCheckup(
        long user,
        List<String> lacks,
        long aheadSeconds,
        @Nullable Long freeBytes,
        @Nullable Long sizeBytes,
        @Nullable Instant snapshot) {

    /** The programs that node guards and fault scripts require, each with its Debian package. */
    static final Map<String, String> TOOLS = new TreeMap<>(Map.of(
            "nft", "nftables",
            "systemctl", "systemd",
            "systemd-run", "systemd",
            "flock", "util-linux",
            "setsid", "util-linux",
            "timeout", "coreutils",
            "sync", "coreutils",
            "awk", "mawk",
            "bash", "bash",
            "sed", "sed"));

    private static final Duration DEADLINE = Duration.ofSeconds(8);
    private static final int BLOCK = 1024;

    private static final ShellCommand QUERY = ShellCommand.script("""
            folder=$1 snapshots=$2
            shift 2
            echo now $(date +%s)
            echo user $(id -u)
            for tool; do
                command -v "$tool" >/dev/null || echo lacks "$tool"
            done
            [ -d "$folder" ] && df -Pk "$folder" | awk 'NR == 2 { print "free " $4; print "size " $2 }'
            newest=$(stat -c %Y "$snapshots"/* 2>/dev/null | sort -n | tail -n 1)
            [ -z "$newest" ] || echo snapshot $newest
            exit 0
            """);

    public NodeCheckup {
        lacks = List.copyOf(lacks);
    }

    /** Runs the commands on a node that keeps its snapshots, if it has any, in {@code snapshots} below its data. */
    public static NodeCheckup of(String node, Shell shell, String data) throws InterruptedException {
        return of(node, shell, data, data + "/snapshots");
    }

    /**
     * Runs the commands on a node.
     *
     * @param data the folder with the etcd data; empty if unknown
     * @param snapshots the folder with the snapshots
     * @throws ClusterException if the node cannot be reached or its output is invalid
     * @throws muster.engine.error.UserException if access is denied
     * @throws InterruptedException if this thread is interrupted
     */
    public static NodeCheckup of(String node, Shell shell, String data, String snapshots) throws InterruptedException {
        Instant before = Instant.now();
        Shell.Result result = shell.run(QUERY.with(data, snapshots).with(List.copyOf(TOOLS.keySet())), DEADLINE);
        Instant after = Instant.now();
        Map<String, Long> reported = new TreeMap<>();
        List<String> lacks = new ArrayList<>();
        for (String line : result.out().lines().toList()) {
            String[] words = line.split(" ", 2);
            if (words[0].equals("lacks")) {
                lacks.add(words[1]);
            } else if (words.length == 2 && words[1].matches("\\d{1,18}")) {
                reported.put(words[0], Long.valueOf(words[1]));
            }
        }
        Long now = reported.get("now");
        Long user = reported.get("user");
        if (now == null || user == null) {
            throw new ClusterException(KubernetesError.CLOCK_UNREADABLE.with(node, result.describe()));
        }
        Long free = reported.get("free");
        Long size = reported.get("size");
        Long snapshot = reported.get("snapshot");
        return new NodeCheckup(
                user,
                lacks,
                ahead(now, before.getEpochSecond(), after.getEpochSecond()),
                free == null ? null : Long.valueOf(free * BLOCK),
                size == null ? null : Long.valueOf(size * BLOCK),
                snapshot == null ? null : Instant.ofEpochSecond(snapshot));
    }

    /** Returns the age of the newest snapshot by the node's clock; empty if there is none. */
    Optional<Duration> age(Instant now) {
        return snapshot == null
                ? Optional.empty()
                : Optional.of(Duration.between(snapshot, now.plusSeconds(aheadSeconds)));
    }

    private static long ahead(long theirs, long before, long after) {
        if (theirs > after) {
            return theirs - after;
        }
        return theirs < before ? theirs - before : 0;
    }
}
