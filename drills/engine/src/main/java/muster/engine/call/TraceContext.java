package muster.engine.call;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Derives the IDs of a run's trace and of its spans from the run's name, so that a server can be told the ID of a span that Muster records only
 * after the run. Servers that trace requests then add their spans to the run's trace.
 *
 * @param run the run's name
 */
public record TraceContext(String run) {

    private static final int TRACE_BYTES = 16;
    private static final int SPAN_BYTES = 8;

    /** Returns the ID of the run's trace: 32 hexadecimal digits. */
    public String traceId() {
        return hash(run, TRACE_BYTES);
    }

    /**
     * Returns a span's ID: 16 hexadecimal digits.
     *
     * @param key a key that is unique within the run
     */
    public String spanId(String key) {
        return hash(run + "\n" + key, SPAN_BYTES);
    }

    /** Returns the key of the span that is the parent of all calls to one member. */
    public static String callsKey(String store, String member) {
        return "calls %s %s".formatted(store, member);
    }

    /** Returns the value of the header {@code traceparent} (W3C Trace Context, level 1) for a call to a member. It requests sampling. */
    public String traceparent(String store, String member) {
        return "00-%s-%s-01".formatted(traceId(), spanId(callsKey(store, member)));
    }

    private static String hash(String text, int bytes) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
