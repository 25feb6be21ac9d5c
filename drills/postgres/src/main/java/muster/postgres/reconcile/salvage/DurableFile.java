package muster.postgres.reconcile.salvage;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import muster.postgres.reconcile.table.RawText;
import muster.postgres.reconcile.table.TableChecksum;

/** A file that is written once. It is synced to disk and read back, and its checksum is verified, before the caller may rely on it. */
public final class DurableFile implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;
    private final FileOutputStream disk;
    private final MessageDigest sum;
    private final OutputStream out;
    private long rows;
    private long bytes;

    /** Creates or empties the file, and creates its folders. */
    public DurableFile(Path file) throws IOException {
        this.file = file;
        Files.createDirectories(file.toAbsolutePath().getParent());
        this.disk = new FileOutputStream(file.toFile());
        this.sum = TableChecksum.sha256();
        this.out = new DigestOutputStream(new BufferedOutputStream(disk, BUFFER_BYTES), sum);
    }

    /** Appends a line that does not count as a row. */
    public void line(String text) throws IOException {
        byte[] encoded = RawText.encode(text + "\n");
        out.write(encoded);
        bytes += encoded.length;
    }

    void row(String text) throws IOException {
        line(text);
        rows++;
    }

    /**
     * Syncs the file to disk, reads it back and verifies its checksum.
     *
     * @throws IOException if writing fails, or if the contents differ from what was written
     */
    public SalvageReport.SavedFile finish(Path folder) throws IOException {
        out.flush();
        disk.getFD().sync();
        disk.close();
        String written = HexFormat.of().formatHex(sum.digest());
        String read = sumOf(file);
        if (!written.equals(read) || Files.size(file) != bytes) {
            throw new IOException("%s differs from what was written to it".formatted(file));
        }
        return new SalvageReport.SavedFile(folder.relativize(file).toString(), rows, bytes, written);
    }

    /** Returns the SHA-256 checksum of a file in hexadecimal. */
    static String sumOf(Path file) throws IOException {
        MessageDigest digest = TableChecksum.sha256();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            int read = in.read(buffer);
            while (read >= 0) {
                digest.update(buffer, 0, read);
                read = in.read(buffer);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }
}
