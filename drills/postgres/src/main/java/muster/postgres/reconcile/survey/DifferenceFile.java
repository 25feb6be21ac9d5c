package muster.postgres.reconcile.survey;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.RowVersion;
import muster.postgres.wal.Commit;
import muster.postgres.wal.RowWriters;
import org.jspecify.annotations.Nullable;

/** A temporary file with the differing rows of one table, so that a large table is compared only once. */
final class DifferenceFile implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;

    /** The number of rows between two reports of progress. */
    private static final int ROWS_EACH = 1_000;

    private final DataOutputStream out;

    DifferenceFile(Path file) throws IOException {
        this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES));
    }

    void add(RowDifference difference) throws IOException {
        out.writeBoolean(true);
        texts(difference.key());
        out.writeUTF(difference.change().name());
        version(difference.here());
        version(difference.there());
        out.writeBoolean(difference.keyReused());
        Commit deletion = difference.deletion();
        out.writeBoolean(deletion != null);
        if (deletion != null) {
            out.writeLong(deletion.xid());
            out.writeLong(deletion.lsn());
            instant(deletion.at());
        }
        out.writeLong(difference.writers().last());
        out.writeLong(difference.writers().earlier());
    }

    private void texts(List<? extends @Nullable String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeInt(text == null ? -1 : text.length());
            if (text != null) {
                // No encoder writes the single surrogates of RawText.
                byte[] bytes = new byte[text.length() * Character.BYTES];
                ByteBuffer.wrap(bytes).asCharBuffer().put(text);
                out.write(bytes);
            }
        }
    }

    private void version(@Nullable RowVersion version) throws IOException {
        out.writeBoolean(version != null);
        if (version == null) {
            return;
        }
        texts(version.values());
        out.writeLong(version.xid());
        out.writeBoolean(version.committed() != null);
        if (version.committed() != null) {
            instant(version.committed());
        }
        out.writeBoolean(version.pastFork() != null);
        if (version.pastFork() != null) {
            out.writeBoolean(version.pastFork());
        }
    }

    private void instant(Instant instant) throws IOException {
        out.writeLong(instant.getEpochSecond());
        out.writeInt(instant.getNano());
    }

    /** Writes the end of the file. Without it, {@link #read} fails. */
    void finish() throws IOException {
        out.writeBoolean(false);
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Receives how many bytes were read, and how many there are. */
    interface Watcher {
        void read(long bytes, long all);
    }

    /** Passes the rows of a finished file to {@code taker}, in the order in which they were added. */
    static void read(Path file, ComparedTable table, Consumer<RowDifference> consumer, Watcher watcher)
            throws IOException {
        long all = Files.size(file);
        int rows = 0;
        try (FileInputStream disk = new FileInputStream(file.toFile());
                DataInputStream in = new DataInputStream(new BufferedInputStream(disk, BUFFER_BYTES))) {
            while (in.readBoolean()) {
                if (++rows % ROWS_EACH == 0) {
                    watcher.read(disk.getChannel().position(), all);
                }
                consumer.accept(new RowDifference(
                        table.database(),
                        table.title(),
                        texts(in).stream().map(Objects::requireNonNull).toList(),
                        RowChange.valueOf(in.readUTF()),
                        version(in),
                        version(in),
                        in.readBoolean(),
                        in.readBoolean() ? new Commit(in.readLong(), in.readLong(), instant(in)) : null,
                        new RowWriters(in.readLong(), in.readLong())));
            }
            watcher.read(all, all);
        }
    }

    private static List<@Nullable String> texts(DataInputStream in) throws IOException {
        int count = in.readInt();
        List<@Nullable String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int length = in.readInt();
            texts.add(length < 0 ? null : text(in, length));
        }
        return texts;
    }

    private static String text(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length * Character.BYTES];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes).asCharBuffer().toString();
    }

    private static @Nullable RowVersion version(DataInputStream in) throws IOException {
        return in.readBoolean()
                ? new RowVersion(
                        texts(in),
                        in.readLong(),
                        in.readBoolean() ? instant(in) : null,
                        in.readBoolean() ? in.readBoolean() : null)
                : null;
    }

    private static Instant instant(DataInputStream in) throws IOException {
        return Instant.ofEpochSecond(in.readLong(), in.readInt());
    }
}
