package muster.engine.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.StoreKind;
import org.jspecify.annotations.Nullable;

/**
 * Protects a state directory from other users: it sets the mode of the directory to 700 and that of its files to 600. New files get their
 * mode from the launcher's umask; this class corrects files from an older version or another umask. It follows no symbolic link. It does
 * not change a lab's files, because the lab's servers may run as other users; the directory above protects them.
 */
public final class StatePermissions {

    private static final int OTHERS = 077;
    private static final int PERMISSIONS = 07777;
    private static final int STICKY = 01000;

    /** The names that Muster creates in a state directory, with suffixes such as {@code .new} and {@code .lock}. */
    private static final Pattern OWN_FILES = Pattern.compile(
            "(" + StoreKind.CLUSTER_LAB
                    + "|lab|runs|exams|history|comparisons|reconciliations|recoveries|ledger|drill|site-lock|workloads|halted|sites|ssh)(\\..*)?");

    private final Path directory;

    public StatePermissions(Path directory) {
        this.directory = directory;
    }

    /**
     * Corrects the modes, if the directory exists. If the modes of the directory and its direct entries are correct, does not look further
     * down.
     *
     * @throws UserException if it belongs to another user, or if it is open and other users seem to use it
     * @throws IOException if a permission cannot be read or changed
     */
    public void restrict() throws IOException {
        if (!Files.exists(directory, NOFOLLOW_LINKS)) {
            return;
        }
        int user = owner(Path.of("/proc/self"));
        // The owner of a symbolic link decides where it points, so both owners must match.
        if (owner(directory, NOFOLLOW_LINKS) != user || owner(directory) != user) {
            throw new UserException(
                    EngineError.STATE_OF_ANOTHER_USER.with(directory),
                    "run Muster as that user, or set MUSTER_STATE_HOME to a directory of your own");
        }
        Path real = directory.toRealPath();
        List<Path> entries = entries(real);
        if (isOpen(real)) {
            requireUnshared(real, entries, user);
            close(real);
        }
        for (Path entry : entries) {
            if (isOurs(entry) && !name(entry).startsWith("lab") && isOpen(entry)) {
                Files.walkFileTree(entry, new Closer());
            }
        }
    }

    /**
     * Refuses to change a directory that other users need, such as /tmp or /var/lib. An unknown file of the same user is no sign of that.
     */
    private void requireUnshared(Path real, List<Path> entries, int user) throws IOException {
        if ((mode(real) & STICKY) != 0) {
            throw shared("it is writable by all users");
        }
        for (Path entry : entries) {
            if (!isOurs(entry) && (Files.isDirectory(entry, NOFOLLOW_LINKS) || owner(entry, NOFOLLOW_LINKS) != user)) {
                throw shared("it also holds " + name(entry));
            }
        }
    }

    private UserException shared(String sign) {
        return new UserException(
                EngineError.STATE_READABLE_BY_OTHERS.with(directory, sign),
                Suggestion.of(
                        "set MUSTER_STATE_HOME to a directory that only Muster uses, or: chmod 700 %s", directory));
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private static boolean isOurs(Path entry) {
        return OWN_FILES.matcher(name(entry)).matches();
    }

    private static String name(Path entry) {
        return String.valueOf(entry.getFileName());
    }

    private static int owner(Path file, LinkOption... options) throws IOException {
        return (int) Files.getAttribute(file, "unix:uid", options);
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS);
    }

    private static boolean isOpen(Path file) throws IOException {
        try {
            return !Files.isSymbolicLink(file) && (mode(file) & OTHERS) != 0;
        } catch (NoSuchFileException e) {
            // Another command has deleted it in the meantime.
            return false;
        }
    }

    private static void close(Path file) throws IOException {
        try {
            Files.setAttribute(file, "unix:mode", mode(file) & PERMISSIONS & ~OTHERS, NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            // Another command has deleted it in the meantime.
        }
    }

    /**
     * Changes a directory after everything in it. So if this is interrupted, the next command finds the directory still open and continues.
     */
    private static final class Closer extends SimpleFileVisitor<Path> {

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (attributes.isRegularFile() && isOpen(file)) {
                close(file);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException problem) throws IOException {
            if (problem instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw problem;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException problem) throws IOException {
            if (problem != null) {
                throw problem;
            }
            if (isOpen(visited)) {
                close(visited);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
