package muster.pages.markup;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import muster.engine.command.ForeignText;

/**
 * Writes a page to disk. It replaces files atomically, so that readers never see an incomplete one. Invisible characters are made visible.
 */
public final class PageFile {

    private PageFile() {}

    /**
     * Writes or replaces a file.
     *
     * @return the file
     * @throws IOException if the file cannot be written
     */
    public static Path put(Path file, String text) throws IOException {
        // Files.writeString would reject the whole file because of a single lone surrogate in a server's error message.
        return replace(file, ForeignText.visible(text).getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces the file to which a link points, and keeps its permissions. After a power cut, it has the old or the new content. */
    static Path replace(Path file, byte[] content) throws IOException {
        boolean exists = Files.exists(file);
        Path target = exists ? file.toRealPath() : file;
        Path fresh = target.resolveSibling(".%s.%d.new"
                .formatted(target.getFileName(), ProcessHandle.current().pid()));
        try {
            Files.write(fresh, content);
            if (exists) {
                try (FileChannel channel = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
                Files.setPosixFilePermissions(fresh, Files.getPosixFilePermissions(target));
            }
            Files.move(fresh, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            return file;
        } finally {
            if (Files.exists(fresh)) {
                Files.delete(fresh);
            }
        }
    }

    /** Converts a path relative to the page to a link for HTML and Markdown. */
    public static String href(String path) {
        try {
            return new URI(null, null, path, null)
                    .toASCIIString()
                    .replace("(", "%28")
                    .replace(")", "%29");
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(path, e);
        }
    }
}
