package muster.applications.probe;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** One query over UDP for the IPv4 address of a name (RFC 1035, 4.1). The JVM's own resolver would answer from its cache. */
record DnsProbe(ProbeAddress address, ProbeNetwork network) implements ProbeCall {

    private static final int HEADER = 12;
    private static final short RECURSION_DESIRED = 0x0100;
    private static final short ONE = 1;
    private static final List<String> CODES =
            List.of("NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED");

    @Override
    public void attempt(int millis) throws IOException {
        short id = (short) ThreadLocalRandom.current().nextInt();
        ByteBuffer query = ByteBuffer.allocate(512)
                .putShort(id)
                .putShort(RECURSION_DESIRED)
                .putShort(ONE)
                .position(HEADER);
        for (String label : address.path().split("\\.", 0)) {
            query.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        // The root, the type A and the class IN.
        query.put((byte) 0).putShort(ONE).putShort(ONE);
        ByteBuffer response =
                ByteBuffer.wrap(network.exchange(address, Arrays.copyOf(query.array(), query.position()), millis));
        if (response.limit() < HEADER || response.getShort(0) != id || (response.get(2) & 0x80) == 0) {
            throw new ProtocolException("no DNS response to the query");
        }
        int code = response.get(3) & 0x0f;
        if (code != 0) {
            throw new ProtocolException("DNS " + (code < CODES.size() ? CODES.get(code) : "error " + code));
        }
        if (response.getShort(6) == 0) {
            throw new ProtocolException("the name has no IPv4 address");
        }
    }
}
