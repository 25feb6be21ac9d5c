package muster.postgres.reconcile.salvage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a {@code salvage.sql} or {@code conflicts.sql} one after the other. Each row is a call of one of the
 * {@link SalvageProcedures} over several lines; every other line stands for itself.
 */
final class SalvageScript implements AutoCloseable {

    /** The line after which the rows begin. */
    static final String ROWS = "-- The rows:";

    private static final String CALL = "CALL pg_temp.write_";

    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private int position;
    private int filled;
    private int lines;

    SalvageScript(Path file) throws IOException {
        this.in = Files.newInputStream(file);
    }

    /**
     * A row's call, or another line.
     *
     * @param text the text without its last line break
     * @param row true for a row's call
     * @param first the number of its first line in the file, from 1
     * @param last the number of its last line
     */
    record Part(String text, boolean row, int first, int last) {}

    /** Returns the next part; null at the end of the file. */
    @Nullable
    Part next() throws IOException {
        String line = line();
        if (line == null) {
            return null;
        }
        int first = lines;
        if (!line.startsWith(CALL)) {
            return new Part(line, false, first, first);
        }
        String end = line.substring(line.indexOf('(') + 1) + ");";
        StringBuilder text = new StringBuilder(line);
        while (!line.equals(end)) {
            line = line();
            if (line == null) {
                throw new IOException("unterminated row, beginning in line " + first);
            }
            text.append('\n').append(line);
        }
        return new Part(text.toString(), true, first, lines);
    }

    /** A value can contain a carriage return, which ends no line for psql. */
    private @Nullable String line() throws IOException {
        if (!fill()) {
            return null;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        do {
            int from = position;
            while (position < filled && buffer[position] != '\n') {
                position++;
            }
            bytes.write(buffer, from, position - from);
        } while (position == filled && fill());
        position++;
        lines++;
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Reads on if the buffer is used up. Returns false at the end of the file. */
    private boolean fill() throws IOException {
        if (position >= filled) {
            position = 0;
            filled = in.read(buffer);
        }
        return filled > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
