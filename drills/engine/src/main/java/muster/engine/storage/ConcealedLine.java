package muster.engine.storage;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A line of a file that a person may open while they still have to find out what the line says, as during an unannounced fault. It is the
 * JSON object in Base64, as the only member of another object. This protects no secret.
 */
final class ConcealedLine {

    private static final String START = "{\"concealed\":\"";
    private static final String END = "\"}";

    private ConcealedLine() {}

    static String conceal(String json) {
        return START + Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)) + END;
    }

    /** Returns the object within a concealed line, and any other line unchanged. */
    static String reveal(String line) {
        if (!line.startsWith(START)) {
            return line;
        }
        String text = line.substring(START.length(), line.length() - END.length());
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }
}
