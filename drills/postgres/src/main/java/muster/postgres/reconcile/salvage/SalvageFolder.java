package muster.postgres.reconcile.salvage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import muster.engine.error.UserException;
import muster.engine.storage.Folders;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.jspecify.annotations.Nullable;

/**
 * The folder with the files of a {@link SalvageWriter}. It gets its final name only after all files are on disk and their checksums are
 * verified, so an incomplete salvage never has that name.
 */
public final class SalvageFolder {

    private SalvageFolder() {}

    /**
     * Salvages the rows of a survey's first server.
     *
     * @param earlier what an earlier salvage could not save
     * @param folder the folder to create; it replaces an earlier one of the same name
     * @throws UserException if the files cannot be written; an earlier folder then remains
     */
    public static SalvageReport write(
            SplitBrainSurvey survey,
            String winner,
            AcknowledgementLookup acknowledgements,
            List<Unsalvageable> earlier,
            Path folder)
            throws InterruptedException {
        Path part = folder.resolveSibling(folder.getFileName() + ".part");
        try {
            Folders.delete(part);
            Files.createDirectories(part);
            SalvageReport report = new SalvageWriter(survey, acknowledgements, earlier).write(folder, part, winner);
            Path old = folder.resolveSibling(folder.getFileName() + ".old");
            Folders.delete(old);
            if (Files.exists(folder)) {
                Files.move(folder, old, StandardCopyOption.ATOMIC_MOVE);
            }
            Files.move(part, folder, StandardCopyOption.ATOMIC_MOVE);
            sync(folder.toAbsolutePath().getParent());
            Folders.delete(old);
            return report;
        } catch (IOException e) {
            throw refused(part, folder, e);
        } catch (UncheckedIOException e) {
            throw refused(part, folder, Objects.requireNonNull(e.getCause()));
        }
    }

    /**
     * Reads a salvage back and verifies the checksums of its files.
     *
     * @throws UserException if a file is missing or was changed
     */
    public static void check(SalvageReport report) {
        for (SalvageReport.SavedFile file : report.files()) {
            Path path = Path.of(report.folder()).resolve(file.path());
            try {
                if (!DurableFile.sumOf(path).equals(file.sha256())) {
                    throw new UserException(
                            PostgresError.FILE_CHANGED.with(path),
                            "put it back, or delete the folder and repeat the salvage");
                }
            } catch (IOException e) {
                throw new UserException(
                        PostgresError.FILE_UNREADABLE.with(path, e),
                        "put it back, or delete the folder and repeat the salvage",
                        e);
            }
        }
    }

    /** Deletes a salvage that has no rows. */
    static void discard(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static UserException refused(Path part, Path folder, IOException cause) {
        try {
            Folders.delete(part);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
        return new UserException(PostgresError.SALVAGE_NOT_WRITTEN.with(folder, cause), "free disk space there", cause);
    }

    /** Forces the entries of a folder to disk. */
    static void sync(@Nullable Path folder) throws IOException {
        if (folder == null) {
            return;
        }
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
