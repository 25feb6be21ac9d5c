package muster.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads when a Lease of Kubernetes was renewed. Each node does that every 10 s, which dates a snapshot by its content. */
final class LeaseRenewal {
    private static final String MAGIC = "k8s\0";

    /** The protobuf fields Unknown.raw, Lease.spec and LeaseSpec.renewTime. */
    private static final List<Integer> PATH = List.of(2, 2, 4);

    private static final int LENGTH_DELIMITED = 2;
    private static final int SECONDS_TAG = 8;

    private LeaseRenewal() {}

    /** Returns the time; empty for any other value, such as an encrypted one. */
    static Optional<Instant> of(byte[] stored) {
        if (!new String(stored, ISO_8859_1).startsWith(MAGIC)) {
            return Optional.empty();
        }
        ByteBuffer message = ByteBuffer.wrap(stored).position(MAGIC.length());
        try {
            PATH.forEach(field -> enter(message, field));
            return varint(message) == SECONDS_TAG
                    ? Optional.of(Instant.ofEpochSecond(varint(message)))
                    : Optional.empty();
        } catch (java.nio.BufferUnderflowException | IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static void enter(ByteBuffer message, int field) {
        while (true) {
            long tag = varint(message);
            long value = varint(message);
            if ((tag & 7) == LENGTH_DELIMITED) {
                int end = message.position() + Math.clamp(value, 0, message.remaining());
                if (tag >> 3 == field) {
                    message.limit(end);
                    return;
                }
                message.position(end);
            }
        }
    }

    private static long varint(ByteBuffer message) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = message.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
