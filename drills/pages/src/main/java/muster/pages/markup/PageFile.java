package muster.pages.markup;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        // Files.writeString would reject the whole file because of a single lone surrogate in a server's error message.
        Files.write(fresh, ForeignText.visible(text).getBytes(StandardCharsets.UTF_8));
        return Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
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
