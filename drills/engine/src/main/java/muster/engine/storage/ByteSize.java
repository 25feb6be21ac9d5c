package muster.engine.storage;

/** Formats amounts of data for people. */
public final class ByteSize {

    private ByteSize() {}

    /** Returns a text such as "8072 B" or "1.2 MB". */
    public static String describe(long bytes) {
        if (bytes < 100_000) {
            return bytes + " B";
        }
        return bytes < 1_000_000_000 ? "%.1f MB".formatted(bytes / 1e6) : "%.1f GB".formatted(bytes / 1e9);
    }
}
