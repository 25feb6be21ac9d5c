package muster.etcd;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/**
 * What was seen of the members beside etcd's API.
 *
 * @param probes by the member's name
 * @param hashes by the member's name, all at one revision; empty unless the alarm CORRUPT is raised
 */
record ProbedMembers(Map<String, Probe> probes, Map<String, DataHash> hashes) {

    static final ProbedMembers NONE = new ProbedMembers(Map.of(), Map.of());

    private static final Probe UNSEEN = new Probe(new MemberMetrics(Map.of(), Map.of()), List.of(), List.of(), false);

    /**
     * What was seen of one member.
     *
     * @param serverChain the certificates of its client port; empty if none were seen
     * @param peerChain the certificates of its peer port; empty if none were seen
     * @param accepts true if its client port is known to accept connections
     */
    record Probe(
            MemberMetrics metrics,
            List<X509Certificate> serverChain,
            List<X509Certificate> peerChain,
            boolean accepts) {}

    /** The hash of a member's data. Two can be compared only if they begin at the same compacted revision. */
    record DataHash(long compacted, int value) {}

    Probe of(MemberView member) {
        return probes.getOrDefault(member.name(), UNSEEN);
    }

    /** Returns whether another member reports a working connection to this one. */
    boolean connected(MemberView member) {
        return probes.values().stream()
                .anyMatch(probe -> probe.metrics().connectedTo(member.entry().id()));
    }
}
