package muster.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.engine.cluster.ServedCertificates;
import muster.engine.error.CodedException;
import muster.engine.member.StatusSample;

/** Looks at each asked member beside etcd's API, in parallel: at its metrics and certificates, at a silent port, and at disputed data. */
final class MemberProbes {

    /** Only a member that has just answered is asked for its metrics. The first request also starts this process's HTTP client. */
    private static final Duration METRICS = Duration.ofSeconds(5);

    private static final Duration HASH = Duration.ofSeconds(30);
    private static final Duration SECOND_SAMPLE = Duration.ofSeconds(1);

    /** A member logs each look at its peer port, so a repeated status does not look every time. */
    private static final Duration PEER_INTERVAL = Duration.ofMinutes(1);

    private record PeerChain(List<X509Certificate> chain, long readNanos) {}

    private final MemberQuery query;
    private final Map<EtcdAddress, PeerChain> peerChains = new ConcurrentHashMap<>();

    MemberProbes(MemberQuery query) {
        this.query = query;
    }

    /** @param peers false to leave the peer ports alone */
    ProbedMembers probe(Membership membership, boolean peers, Duration deadline) throws InterruptedException {
        Map<String, ProbedMembers.Probe> first = each(membership, member -> probe(member, peers, deadline));
        if (first.values().stream().noneMatch(probe -> probe.metrics().suspicious())) {
            return new ProbedMembers(first, hashes(membership));
        }
        // The histograms count from the server's start. Only a difference tells how the disk does now.
        Thread.sleep(SECOND_SAMPLE);
        return new ProbedMembers(
                each(membership, member -> {
                    ProbedMembers.Probe probe = Objects.requireNonNull(first.get(member.name()));
                    return new ProbedMembers.Probe(
                            probe.metrics().followedBy(metrics(member, deadline)),
                            probe.serverChain(),
                            probe.peerChain(),
                            probe.accepts());
                }),
                hashes(membership));
    }

    private Map<String, ProbedMembers.DataHash> hashes(Membership membership) throws InterruptedException {
        Map<String, ProbedMembers.DataHash> hashes = new LinkedHashMap<>();
        for (MemberView member : membership.members()) {
            EtcdMemberStatus status = member.status();
            if (status != null && status.errors().stream().anyMatch(error -> error.contains("alarm:CORRUPT"))) {
                query.hash(Objects.requireNonNull(member.answer()).asked(), membership.commonRevision(), HASH)
                        .ifPresent(hash -> hashes.put(member.name(), hash));
            }
        }
        return hashes;
    }

    private interface Look {
        ProbedMembers.Probe at(MemberView member) throws InterruptedException;
    }

    private static Map<String, ProbedMembers.Probe> each(Membership membership, Look look) throws InterruptedException {
        Map<String, Future<ProbedMembers.Probe>> asked = new LinkedHashMap<>();
        Map<String, ProbedMembers.Probe> probes = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            membership.members().stream()
                    .filter(member -> member.answer() != null && !member.foreign())
                    .forEach(member -> asked.put(member.name(), threads.submit(() -> look.at(member))));
            for (Map.Entry<String, Future<ProbedMembers.Probe>> probe : asked.entrySet()) {
                probes.put(probe.getKey(), probe.getValue().get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a probe must not fail", e.getCause());
        }
        return probes;
    }

    private ProbedMembers.Probe probe(MemberView member, boolean peers, Duration deadline) throws InterruptedException {
        MemberAnswer answer = Objects.requireNonNull(member.answer());
        EtcdAddress client = EtcdAddress.of(answer.asked().client());
        boolean silent = answer.reply() instanceof StatusReply.Failed(StatusSample.TimedOut _, var _);
        boolean accepts = member.answers() || (silent && accepts(client, deadline));
        return new ProbedMembers.Probe(
                new MemberMetrics(metrics(member, deadline), Map.of()),
                member.answers() ? query.served(answer.asked()) : List.of(),
                peers && accepts
                        ? peerPort(member, client)
                                .map(port -> peerChain(port, deadline))
                                .orElse(List.of())
                        : List.of(),
                accepts);
    }

    private Map<String, Double> metrics(MemberView member, Duration deadline) throws InterruptedException {
        if (!member.answers()) {
            return Map.of();
        }
        try {
            return query.metrics(
                            Objects.requireNonNull(member.answer()).asked(),
                            Collections.max(List.of(deadline, METRICS)))
                    .orElse(Map.of());
        } catch (CodedException _) {
            // There is no tunnel to the metrics. The status lists them as not checked.
            return Map.of();
        }
    }

    private List<X509Certificate> peerChain(EtcdAddress port, Duration deadline) {
        PeerChain known = peerChains.get(port);
        if (known == null
                || known.chain().isEmpty()
                || System.nanoTime() - known.readNanos() > PEER_INTERVAL.toNanos()) {
            known = new PeerChain(ServedCertificates.read(port.host(), port.port(), deadline), System.nanoTime());
            peerChains.put(port, known);
        }
        return known.chain();
    }

    /**
     * Returns the member's TLS peer port, if it is on the host that was named. A member can advertise any address, and a tunnel's host is not
     * the member's.
     */
    private static Optional<EtcdAddress> peerPort(MemberView member, EtcdAddress asked) {
        if (Membership.addresses(member.entry().clients()).noneMatch(client -> client.port() == asked.port())) {
            return Optional.empty();
        }
        return Membership.addresses(member.tlsPeers())
                .filter(peer -> sameHost(peer.host(), asked.host()))
                .map(peer -> new EtcdAddress(asked.host(), peer.port()))
                .findFirst();
    }

    private static boolean sameHost(String one, String other) {
        try {
            return !Collections.disjoint(
                    Arrays.asList(InetAddress.getAllByName(one)), Arrays.asList(InetAddress.getAllByName(other)));
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static boolean accepts(EtcdAddress address, Duration deadline) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(address.host(), address.port()),
                    Math.clamp(deadline.toMillis(), 1, Integer.MAX_VALUE));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
