package muster.engine.cluster;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file system that holds a server's data.
 *
 * @param folder the data's folder on its node, or a file in it
 * @param freeBytes the space that a user other than root may still fill
 * @param sizeBytes the size of the file system
 */
public record DataDisk(String folder, long freeBytes, long sizeBytes) {

    /**
     * Parses the output of {@code stat -f -c '%a %b %S' FOLDER}.
     *
     * @param blocks the output; null if there is none
     * @return empty if it is not three numbers, or if the file system reports no size
     */
    public static Optional<DataDisk> parse(String folder, @Nullable String blocks) {
        if (blocks == null || !blocks.matches("\\d{1,12} [1-9]\\d{0,11} [1-9]\\d{0,6}")) {
            return Optional.empty();
        }
        String[] words = blocks.split(" ", -1);
        long block = Long.parseLong(words[2]);
        return Optional.of(new DataDisk(folder, Long.parseLong(words[0]) * block, Long.parseLong(words[1]) * block));
    }
}
