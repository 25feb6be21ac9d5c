package muster.engine.error;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Map;
import java.util.Optional;

/** Explains why a file operation failed. For the most common reasons, the JDK's message is only the file's name. */
public final class FileErrors {

    private static final Map<Class<?>, String> REASONS = Map.of(
            AccessDeniedException.class, "Permission denied",
            NoSuchFileException.class, "No such file or directory",
            FileAlreadyExistsException.class, "File exists",
            NotDirectoryException.class, "Not a directory",
            DirectoryNotEmptyException.class, "Directory not empty");

    private FileErrors() {}

    /** Returns the error itself, or the one that it wraps, if that is about a file. */
    public static Optional<FileSystemException> of(Throwable error) {
        Throwable cause = error instanceof UncheckedIOException unchecked ? unchecked.getCause() : error;
        return cause instanceof FileSystemException failure && failure.getFile() != null
                ? Optional.of(failure)
                : Optional.empty();
    }

    /** Returns the reason in the words of strerror(3), without the file's name. */
    public static String reason(FileSystemException error) {
        return error.getReason() == null
                ? REASONS.getOrDefault(error.getClass(), "File system error")
                : error.getReason();
    }
}
