package muster.engine.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces files that a test writes thousands of times. */
public final class TestFile {

    private TestFile() {}

    /** Deletes the file and writes a new one. Truncating and rewriting a file makes some file systems sync it to disk each time. */
    public static void replace(Path file, byte[] content) throws IOException {
        Files.deleteIfExists(file);
        Files.write(file, content);
    }
}
