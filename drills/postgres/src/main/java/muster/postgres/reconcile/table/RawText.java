package muster.postgres.reconcile.table;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Text that may contain bytes that are not valid UTF-8, as in databases with the encoding SQL_ASCII. Each such byte becomes a low surrogate
 * from U+DC80 to U+DCFF without a high one, which valid text never has. Python's {@code surrogateescape} does the same.
 */
public final class RawText {

    private static final int BASE = 0xDC00;
    private static final int FIRST = 0xDC80;
    private static final int LAST = 0xDCFF;

    private RawText() {}

    /** Decodes UTF-8, and keeps the bytes that are not valid. */
    public static String decode(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(in, out, true);
        while (result.isError()) {
            for (int i = 0; i < result.length(); i++) {
                out.put((char) (BASE + Byte.toUnsignedInt(in.get())));
            }
            result = decoder.decode(in, out, true);
        }
        return out.flip().toString();
    }

    /** Returns the bytes from which {@link #decode} made a text. */
    public static byte[] encode(String text) {
        if (!hasRawBytes(text)) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        text.codePoints().forEach(letter -> {
            if (isRawByte(letter)) {
                bytes.write(letter - BASE);
            } else {
                bytes.writeBytes(Character.toString(letter).getBytes(StandardCharsets.UTF_8));
            }
        });
        return bytes.toByteArray();
    }

    static boolean hasRawBytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            // Nearly all texts have none. A stream of code points would take as long as writing the text.
            if (Character.isSurrogate(text.charAt(i))) {
                return text.codePoints().anyMatch(RawText::isRawByte);
            }
        }
        return false;
    }

    /** Returns a string constant for SQL that is itself valid UTF-8, on one line. */
    static String escaped(String text) {
        StringBuilder constant = new StringBuilder("E'");
        text.codePoints().forEach(letter -> {
            if (isRawByte(letter)) {
                constant.append("\\x%02X".formatted(letter - BASE));
            } else if (letter == '\\' || letter == '\'') {
                constant.appendCodePoint(letter).appendCodePoint(letter);
            } else if (letter == '\n') {
                constant.append("\\n");
            } else {
                constant.appendCodePoint(letter);
            }
        });
        return constant.append('\'').toString();
    }

    private static boolean isRawByte(int letter) {
        return letter >= FIRST && letter <= LAST;
    }
}
