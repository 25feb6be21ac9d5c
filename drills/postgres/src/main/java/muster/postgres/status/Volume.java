package muster.postgres.status;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;

/**
 * A file system with files of a server.
 *
 * @param uses what the server keeps there: {@code wal}, {@code data}, {@code tablespace}
 * @param free the bytes that the server can still use
 * @param size its size in bytes
 * @param inodesUsedUp true if no file can be created, whatever space is free
 */
record Volume(List<String> uses, long free, long size, boolean inodesUsedUp) {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Pattern LINE =
            Pattern.compile("(wal|data|tablespace) (\\d+)" + " (\\d{1,18})".repeat(3) + " (\\d+) (\\d+)");

    Volume {
        uses = List.copyOf(uses);
    }

    /**
     * Returns the volumes of a server; none if the shell does not reach it.
     *
     * @param process one of its processes
     */
    static List<Volume> ask(Shell shell, ServerIdentity server, int process) throws InterruptedException {
        ShellCommand command = ShellCommand.resource(
                Volume.class,
                "free-space.sh",
                Integer.toString(process),
                Integer.toString(server.port()),
                Long.toString(server.started() / 1_000_000));
        Shell.Result result;
        try {
            result = shell.run(command, LIMIT);
        } catch (ClusterException | UserException _) {
            // The status of the site says why a node cannot be entered.
            return List.of();
        }
        Map<String, Volume> devices = new LinkedHashMap<>();
        for (String text : result.ok() ? result.out().lines().toList() : List.<String>of()) {
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                return List.of();
            }
            long block = Long.parseLong(line.group(5));
            // A file system without a fixed number of inodes reports none.
            Volume volume = new Volume(
                    List.of(line.group(1)),
                    Long.parseLong(line.group(3)) * block,
                    Long.parseLong(line.group(4)) * block,
                    line.group(6).equals("0") && !line.group(7).equals("0"));
            devices.merge(line.group(2), volume, Volume::alsoFor);
        }
        return List.copyOf(devices.values());
    }

    private Volume alsoFor(Volume same) {
        return new Volume(
                Stream.concat(uses.stream(), same.uses.stream()).distinct().toList(), free, size, inodesUsedUp);
    }
}
