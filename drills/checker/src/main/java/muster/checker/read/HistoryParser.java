package muster.checker.read;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import muster.checker.history.EdnName;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the format of a history from its start, and reads it in one pass. The bytes may be compressed with gzip, and the text may be
 * UTF-8, UTF-16 or Latin-1, with any line ending. Use an instance once; the caller closes the stream.
 */
public final class HistoryParser {
    /** A log may have pages of other messages before its first operation. */
    private static final int HEAD_BYTES = 1 << 20;

    private static final Pattern FIRST_MAP =
            Pattern.compile("(?:[\\s,\\[(]++|;[^\\r\\n]*+|#[\\w.:/-]*+){0,1000}+\\{\\s*+(\"[^\"]*+\"\\s*+:)?");
    /** An event after a title, or after other text that is none. */
    private static final Pattern LATER_MAP = Pattern.compile(
            "(?m)^[\\h\\[(]*+(?:#[\\w.:/-]*+)?\\{\\s*+(?:(\")|:)(?:process|type|f|key|value|index|time)\\b");

    private static final Pattern MUSTER_LINE = Pattern.compile("\\{\"(?:send|done|late|found)\":\\d");

    private final InputStream stream;
    private final String head;
    private final boolean plain;

    /**
     * Reads the start of the stream.
     *
     * @throws IOException if that fails
     */
    public HistoryParser(InputStream raw) throws IOException {
        InputStream in = new BufferedInputStream(new PipeSafeStream(raw));
        boolean compressed = peek(in, 2).equals("\u001F\u008B");
        if (compressed) {
            in = new BufferedInputStream(new GZIPInputStream(in));
        }
        String start = peek(in, 3);
        Charset wide = utf16(start);
        if (wide != null) {
            in = new ByteArrayInputStream(new String(in.readAllBytes(), wide).getBytes(StandardCharsets.UTF_8));
            start = peek(in, 3);
        }
        if (start.equals("\u00EF\u00BB\u00BF")) {
            in.skipNBytes(3);
        }
        plain = !compressed && wide == null;
        stream = in;
        head = withPlainSpaces(peek(in, HEAD_BYTES));
    }

    private static String withPlainSpaces(String bytes) {
        String text = new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return text.equals(bytes)
                ? bytes
                : ByteCursor.WIDE_SPACE.matcher(text.replace('\uFFFD', ' ')).replaceAll(" ");
    }

    private static @Nullable Charset utf16(String start) {
        if (start.startsWith("\u00FF\u00FE") || start.indexOf(0) == 1) {
            return StandardCharsets.UTF_16LE;
        }
        return start.startsWith("\u00FE\u00FF") || start.indexOf(0) == 0 ? StandardCharsets.UTF_16BE : null;
    }

    private static String peek(InputStream in, int bytes) throws IOException {
        in.mark(bytes + 1);
        String text = new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
        in.reset();
        return text;
    }

    /** True if the bytes are neither compressed nor UTF-16. */
    public boolean plain() {
        return plain;
    }

    /**
     * Returns the format that the start of the stream shows.
     *
     * @throws HistoryException if it shows none
     */
    public HistoryFormat format() {
        if (MUSTER_LINE.matcher(head).lookingAt()) {
            return HistoryFormat.MUSTER;
        }
        Matcher map = FIRST_MAP.matcher(head);
        if (map.lookingAt()) {
            return map.group(1) == null ? HistoryFormat.JEPSEN_EDN : HistoryFormat.JEPSEN_JSON;
        }
        Matcher event = JepsenLog.EVENT.matcher(JepsenLog.withoutColors(head));
        if (event.find()) {
            return event.group(1) != null
                            && JepsenLog.PORCUPINE_PREFIX
                                    .matcher(event.group(1))
                                    .matches()
                    ? HistoryFormat.PORCUPINE
                    : HistoryFormat.JEPSEN_TEXT;
        }
        Matcher later = LATER_MAP.matcher(head);
        if (later.find()) {
            return later.group(1) == null ? HistoryFormat.JEPSEN_EDN : HistoryFormat.JEPSEN_JSON;
        }
        throw head.replaceAll(";.*|[\\s,\\[\\]()]", "").isEmpty()
                ? HistoryProblem.NO_OPERATIONS.at(0)
                : HistoryProblem.UNKNOWN_FORMAT.at(1);
    }

    /**
     * Reads the whole stream.
     *
     * @param format any but {@link HistoryFormat#MUSTER}, which the engine reads
     * @throws HistoryException if it is no valid history in that format
     * @throws IOException if reading fails
     */
    public RecordedHistory read(HistoryFormat format) throws IOException {
        ByteCursor in = new ByteCursor(stream);
        try {
            return switch (format) {
                case MUSTER -> throw new IllegalArgumentException("the engine reads Muster's own histories");
                case JEPSEN_EDN, JEPSEN_JSON -> maps(in, format);
                case JEPSEN_TEXT -> JepsenLog.read(in, format);
                case PORCUPINE -> FIRST_MAP.matcher(head).lookingAt() ? maps(in, format) : JepsenLog.read(in, format);
            };
        } catch (UncheckedIOException e) {
            throw new IOException(
                    e.getCause() == null ? e.getMessage() : e.getCause().getMessage(), e);
        }
    }

    private static RecordedHistory maps(ByteCursor in, HistoryFormat format) {
        EdnParser parser = new EdnParser(in, format == HistoryFormat.JEPSEN_JSON, 1024);
        return JepsenEvents.read(format, events -> parser.maps(events.fields()::put, events::add));
    }

    /**
     * Returns the code of a value as a user types it: EDN or JSON. A bare word is a string.
     *
     * @throws HistoryException if the text is not one value
     */
    public static int value(String text, ValueTable values) {
        ByteCursor in = new ByteCursor(text, 0);
        Object value = EdnParser.first(in, text.matches("(?s)\\s*\\{\\s*\"[^\"]*\"\\s*:.*"));
        if (in.peek() != ByteCursor.END) {
            throw HistoryProblem.SYNTAX.at(0, "one value", EdnParser.quote(text));
        }
        boolean bare = text.isBlank()
                || (value instanceof EdnName name && !name.keyword() && !text.matches("\\s*(true|false)\\s*"));
        return values.code(bare ? text : value);
    }

    /** The stream of a file fails when asked how much a pipe has available, and gzip takes "nothing" for the end of its last member. */
    private static final class PipeSafeStream extends FilterInputStream {
        PipeSafeStream(InputStream stream) {
            super(stream);
        }

        @Override
        public int available() {
            return 1;
        }
    }
}
