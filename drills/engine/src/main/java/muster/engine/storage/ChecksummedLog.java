package muster.engine.storage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import muster.engine.error.UserException;

/**
 * An append-only file of checksummed lines. The journal and the ledger use {@link #append}, because each of their lines must be on disk
 * before the announced action begins. Member status uses {@link #add}, which leaves the line to a later {@link #force}.
 *
 * <p>This class does not use a {@link FileChannel}, because an interrupted thread closes the channel that it uses. Ctrl-C interrupts the
 * thread that writes the journal exactly when it must record the recovery.
 */
public final class ChecksummedLog implements AutoCloseable {

    private final RandomAccessFile file;
    private final boolean concealed;

    private ChecksummedLog(RandomAccessFile file, boolean concealed) {
        this.file = file;
        this.concealed = concealed;
    }

    /**
     * Opens a file for appending; creates it if it is missing. Truncates a torn last line, so that the next line starts cleanly.
     *
     * @throws IOException if the file cannot be opened
     */
    public static ChecksummedLog open(Path file) throws IOException {
        return open(file, false);
    }

    /**
     * Opens a file for appending, like {@link #open(Path)}.
     *
     * @param concealed true to write each line as a {@link ConcealedLine}
     * @throws IOException if the file cannot be opened
     */
    public static ChecksummedLog open(Path file, boolean concealed) throws IOException {
        boolean fresh = !Files.exists(file);
        RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw");
        if (fresh) {
            keepName(file);
        } else {
            cutTorn(file, opened);
        }
        opened.seek(opened.length());
        return new ChecksummedLog(opened, concealed);
    }

    /** Syncs the directory, because the file's name is stored there and not in the file. */
    private static void keepName(Path file) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            return;
        }
        try (FileChannel folder = FileChannel.open(parent, StandardOpenOption.READ)) {
            folder.force(true);
        }
    }

    private static void cutTorn(Path file, RandomAccessFile opened) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        if (end < bytes.length) {
            opened.setLength(end);
            opened.getFD().sync();
        }
    }

    /**
     * Writes one line and waits until it is on disk.
     *
     * @param json a JSON object on one line
     * @throws IOException if writing fails; the announced action must not happen then
     */
    public void append(String json) throws IOException {
        add(json);
        force();
    }

    /**
     * Writes one line without waiting for the disk; {@link #force} does that. If a full disk takes only part of the line, truncates that
     * part, so that the next line starts cleanly.
     *
     * @param json a JSON object on one line
     * @throws IOException if writing fails
     */
    public synchronized void add(String json) throws IOException {
        byte[] bytes = (LineChecksum.append(concealed ? ConcealedLine.conceal(json) : json) + "\n")
                .getBytes(StandardCharsets.UTF_8);
        long before = file.getFilePointer();
        try {
            file.write(bytes);
        } catch (IOException e) {
            file.setLength(before);
            throw e;
        }
    }

    /**
     * Waits until every line is on disk.
     *
     * @throws IOException if the sync fails
     */
    public void force() throws IOException {
        file.getFD().sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /**
     * The content of a checksummed file.
     *
     * @param lines the JSON objects, without their checksums
     * @param torn true if a last line without a line end was dropped
     */
    public record Content(List<String> lines, boolean torn) {
        public Content {
            lines = List.copyOf(lines);
        }
    }

    /**
     * Reads a file of checksummed lines. A last line without a line end is dropped, because its writer died while writing it. Any other
     * invalid line is an error.
     *
     * @throws UserException if a line is invalid; names file and line
     * @throws IOException if the file cannot be read
     */
    public static Content read(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        try (ChecksummedLines read = ChecksummedLines.open(file)) {
            while (read.next()) {
                lines.add(read.json());
            }
            return new Content(lines, read.torn());
        }
    }
}
