package muster.postgres.wal;

/** A log sequence number (LSN): a byte position in the write-ahead log, as an unsigned 64-bit number. */
public final class Lsn {

    private Lsn() {}

    /**
     * Parses PostgreSQL's notation, such as {@code 0/5A3C8F0}.
     *
     * @throws IllegalArgumentException if the text is not an LSN
     */
    public static long parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException(text + " is no LSN");
        }
        return Long.parseUnsignedLong(text.substring(0, slash), 16) << 32
                | Long.parseUnsignedLong(text.substring(slash + 1), 16);
    }

    /** Formats an LSN in PostgreSQL's notation. */
    public static String format(long lsn) {
        return "%X/%X".formatted(lsn >>> 32, lsn & 0xFFFF_FFFFL);
    }
}
