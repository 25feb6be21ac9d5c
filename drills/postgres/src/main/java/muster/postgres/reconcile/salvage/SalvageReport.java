package muster.postgres.reconcile.salvage;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.jspecify.annotations.Nullable;

/**
 * The result of a salvage from a losing server.
 *
 * @param folder the folder with the files
 * @param loser the losing server
 * @param winner the server that it was compared with
 * @param seenTo the LSN up to which the loser's commits are included
 * @param rows the number of rows that a rewind discards or reverts; each is in a CSV file and has a statement in a SQL file
 * @param conflicts the number of these rows that are held back, because the winner also changed them or they may mean something else there
 * @param acknowledged the number of these rows that were acknowledged to a client; 0 if no run's history was read
 * @param files all files except the manifest
 * @param unsalvaged changes that are committed or prepared on the loser, according to its WAL, but are not in these files; null in a file
 *     of an earlier version, which did not check this
 */
public record SalvageReport(
        String folder,
        String loser,
        String winner,
        String seenTo,
        long rows,
        long conflicts,
        @JsonProperty("told") long acknowledged,
        List<SavedFile> files,
        @Nullable List<Unsalvageable> unsalvaged) {

    /** What a salvage cannot know about the meaning of a row. */
    public static final String LIMITS =
            "Muster cannot see ids inside JSON or text, references in columns that do not look like one, or what a transaction only read."
                    + " It judges the rows of a bulk write to one table one by one.";

    public SalvageReport {
        files = List.copyOf(files);
        unsalvaged = unsalvaged == null ? null : List.copyOf(unsalvaged);
    }

    /** Returns what is lost if the loser's data is deleted; empty if the salvage has every commit in its WAL. */
    public List<Unsalvageable> lost() {
        return unsalvaged == null ? List.of() : unsalvaged;
    }

    /**
     * A file on disk.
     *
     * @param path the path within the folder
     * @param rows the number of rows in the file
     * @param bytes the file's size
     * @param sha256 the checksum of its contents in hexadecimal
     */
    public record SavedFile(String path, long rows, long bytes, String sha256) {}
}
