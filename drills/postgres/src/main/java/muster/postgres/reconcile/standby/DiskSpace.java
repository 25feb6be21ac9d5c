package muster.postgres.reconcile.standby;

import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.storage.ByteSize;
import muster.postgres.error.PostgresError;

/**
 * The file system with the least free space of those that a server writes to.
 *
 * @param server the server's name
 * @param folder the folder of the server in that file system
 * @param free the free space in bytes
 */
public record DiskSpace(String server, String folder, long free) {

    /** Two WAL segments. With less, a server can crash at its next checkpoint. */
    private static final long LEAST = 32L << 20;

    /**
     * Parses the output of the servers' scripts: the free bytes, and the folder.
     *
     * @throws NumberFormatException if it does not begin with a number
     */
    public static DiskSpace parse(String server, String line) {
        int space = line.indexOf(' ');
        return new DiskSpace(server, line.substring(space + 1), Long.parseLong(line.substring(0, space)));
    }

    /**
     * Requires room for the server to write.
     *
     * @throws UserException if the file system is full, or almost full
     */
    public void require() {
        if (free < LEAST) {
            throw new UserException(
                    PostgresError.DISK_FULL.with(server, folder, ByteSize.describe(free), ByteSize.describe(LEAST)),
                    Suggestion.of("free disk space on %s; to see its use there: df -h %s", server, folder));
        }
    }
}
