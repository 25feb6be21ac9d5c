package muster.engine.storage;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * The checksum on every line of Muster's files. It is the CRC-32C of the object without its last member, which holds the checksum in eight
 * hexadecimal digits: {@code {"a":1,"crc":"e3069283"}} is {@code {"a":1}} with its checksum.
 */
public final class LineChecksum {

    private static final byte[] MARK = ",\"crc\":\"".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] BRACE = {'}'};
    private static final int DIGITS = 8;
    private static final int TAIL = MARK.length + DIGITS + 2;

    private LineChecksum() {}

    /** Adds the checksum to an object, which must be one line of JSON and not empty. */
    public static String append(String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        return json.substring(0, json.length() - 1)
                + new String(MARK, StandardCharsets.US_ASCII)
                + checksum(bytes, 0, bytes.length - 1)
                + "\"}";
    }

    /**
     * Removes the checksum from an object after checking it.
     *
     * @throws IllegalArgumentException if the checksum is missing or wrong
     */
    public static String open(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, 0, check(bytes, 0, bytes.length), StandardCharsets.UTF_8) + "}";
    }

    /**
     * Checks a line.
     *
     * @param to the index after its last byte, without the line end
     * @return the index where the checksum begins. The object is the text before it, plus a closing brace
     * @throws IllegalArgumentException if the checksum is missing or wrong
     */
    static int check(byte[] line, int from, int to) {
        int grade = to - TAIL;
        if (grade <= from
                || !Arrays.equals(line, grade, grade + MARK.length, MARK, 0, MARK.length)
                || line[to - 2] != '"'
                || line[to - 1] != '}') {
            throw new IllegalArgumentException("no checksum");
        }
        String computed = checksum(line, from, grade);
        for (int i = 0; i < DIGITS; i++) {
            if (line[grade + MARK.length + i] != computed.charAt(i)) {
                String claimed = new String(line, grade + MARK.length, DIGITS, StandardCharsets.UTF_8);
                throw new IllegalArgumentException("checksum %s, computed %s".formatted(claimed, computed));
            }
        }
        return grade;
    }

    /** The checksum of these bytes followed by a closing brace. */
    private static String checksum(byte[] bytes, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, to - from);
        crc.update(BRACE, 0, 1);
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
