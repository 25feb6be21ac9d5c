package muster.checker.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import muster.checker.history.HistoryProblem;

/** Reads bytes one by one, counts lines with any line ending, and collects a token. Errors of the stream are unchecked. Not thread-safe. */
final class ByteCursor {
    static final int END = -1;
    static final int LONGEST_TOKEN = 16 << 20;
    static final Pattern WIDE_SPACE = Pattern.compile("[\\u00A0\\u2000-\\u200B\\u202F\\u205F\\u2060\\u3000\\uFEFF]");

    private final InputStream stream;
    private final byte[] buffer;
    private int at;
    private int limit;
    private int line;
    private boolean afterReturn;

    /** The bytes that were kept since {@link #length} was set to 0. */
    byte[] token = new byte[64];

    int length;

    ByteCursor(InputStream stream) {
        this.stream = stream;
        buffer = new byte[1 << 15];
        line = 1;
    }

    /** Reads a part of one line of a file. */
    ByteCursor(String text, int line) {
        stream = InputStream.nullInputStream();
        buffer = text.getBytes(StandardCharsets.UTF_8);
        limit = buffer.length;
        this.line = line;
    }

    int line() {
        return line;
    }

    /** Returns the next byte without consuming it, or {@link #END}. */
    int peek() {
        return at < limit || fill() ? buffer[at] & 0xFF : END;
    }

    /** Consumes the next byte and returns it, or {@link #END}. */
    int take() {
        int next = peek();
        at += next == END ? 0 : 1;
        line += next == '\r' || (next == '\n' && !afterReturn) ? 1 : 0;
        afterReturn = next == '\r';
        return next;
    }

    /**
     * Consumes a space beyond ASCII if one is next, as text has them that was copied from a page or joined from files: a no-break space,
     * also in Latin-1, a typographic space, or a byte order mark. The cursor must be at the start of a character.
     */
    boolean skipWideSpace() {
        int first = peek();
        if (first != 0xA0 && first != 0xC2 && first != 0xE2 && first != 0xE3 && first != 0xEF) {
            return false;
        }
        int bytes = first == 0xA0 ? 1 : first == 0xC2 ? 2 : 3;
        if (!available(bytes)
                || (bytes > 1
                        && !WIDE_SPACE
                                .matcher(new String(buffer, at, bytes, StandardCharsets.UTF_8))
                                .matches())) {
            return false;
        }
        at += bytes;
        afterReturn = false;
        return true;
    }

    private boolean available(int bytes) {
        try {
            if (limit - at < bytes) {
                System.arraycopy(buffer, at, buffer, 0, limit - at);
                limit -= at;
                at = 0;
                limit += stream.readNBytes(buffer, limit, buffer.length - limit);
            }
            return limit - at >= bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean fill() {
        try {
            at = 0;
            limit = Math.max(0, stream.read(buffer));
            return limit > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the token of all bytes before the next one that the table marks, which must mark line ends. */
    void keepUntil(boolean[] stops) {
        while (at < limit || fill()) {
            int from = at;
            int to = from;
            while (to < limit && !stops[buffer[to] & 0xFF]) {
                to++;
            }
            reserve(to - from);
            System.arraycopy(buffer, from, token, length, to - from);
            length += to - from;
            afterReturn &= to == from;
            at = to;
            if (to < limit) {
                return;
            }
        }
    }

    /** As {@link #keepUntil}, with a table that also marks all bytes beyond ASCII; of those, only a space ends the token. */
    void keepWord(boolean[] stops) {
        keepUntil(stops);
        while (peek() >= 0x80 && !skipWideSpace()) {
            int first = take();
            keep(first);
            for (int more = Integer.numberOfLeadingZeros(~first << 24) - 1; more > 0 && peek() >> 6 == 2; more--) {
                keep(take());
            }
            keepUntil(stops);
        }
    }

    void keep(int next) {
        reserve(1);
        token[length++] = (byte) next;
    }

    private void reserve(int more) {
        if (length + more > token.length) {
            if (length + more > LONGEST_TOKEN) {
                throw HistoryProblem.TOO_LONG.at(line, LONGEST_TOKEN);
            }
            token = Arrays.copyOf(token, Math.min(LONGEST_TOKEN, (length + more) * 2));
        }
    }

    /** The token as UTF-8; as Latin-1 if it is not valid, so that different values stay different. */
    String text() {
        String text = new String(token, 0, length, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(token, 0, length))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(token, 0, length, StandardCharsets.ISO_8859_1);
        }
    }

    /** Returns a table for {@link #keepWord} that marks these characters. */
    static boolean[] wordStops(String characters) {
        boolean[] stops = stops(characters);
        Arrays.fill(stops, 0x80, stops.length, true);
        return stops;
    }

    /** Returns a table for {@link #keepUntil} that marks these characters. */
    static boolean[] stops(String characters) {
        boolean[] stops = new boolean[256];
        characters.chars().forEach(character -> stops[character] = true);
        return stops;
    }
}
