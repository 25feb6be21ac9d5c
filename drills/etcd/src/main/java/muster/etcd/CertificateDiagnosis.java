package muster.etcd;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import muster.engine.cluster.CertificateExpiry;
import muster.engine.command.Advice;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/**
 * Finds the certificates that end soon: those of the client ports, of the peer ports, of their CA, and our own. Performs no I/O.
 *
 * @param credentials ours; null for plain text
 */
record CertificateDiagnosis(
        Membership membership,
        ProbedMembers probed,
        @Nullable Credentials credentials,
        Instant now) {

    List<EtcdFinding> findings() {
        List<EtcdFinding> findings = new ArrayList<>();
        ending(ProbedMembers.Probe::peerChain)
                .forEach((expiry, members) -> findings.add(finding(
                        "the peer certificate of %s %s; from then on, new connections between members fail"
                                .formatted(String.join(", ", members), expiry.describe()),
                        expiry,
                        Suggestion.of(
                                "renew the file in --peer-cert-file of %s; etcd reads it without a restart",
                                Suggestion.list(members)))));
        ending(ProbedMembers.Probe::serverChain)
                .forEach((expiry, members) -> findings.add(finding(
                        "the server certificate of %s %s".formatted(String.join(", ", members), expiry.describe()),
                        expiry,
                        Suggestion.of(
                                "renew the file in --cert-file of %s; etcd reads it without a restart",
                                Suggestion.list(members)))));
        if (credentials != null) {
            CertificateExpiry.of(credentials.chain(), now)
                    .ifPresent(expiry -> findings.add(finding(
                            "our client certificate %s %s"
                                    .formatted(subject(credentials.chain().getFirst()), expiry.describe()),
                            expiry,
                            Suggestion.of("renew the client certificate that Muster was given"))));
            for (X509Certificate authority : issuers(credentials)) {
                CertificateExpiry.of(List.of(authority), now)
                        .ifPresent(
                                expiry -> findings.add(
                                        finding(
                                                "the CA certificate %s %s"
                                                        .formatted(subject(authority), expiry.describe()),
                                                expiry,
                                                Suggestion.of(
                                                        "renew the CA certificate, give it to every client and member, and restart the members one at a time"))));
            }
        }
        return findings;
    }

    List<String> notExamined() {
        List<MemberView> encrypted = membership.members().stream()
                .filter(member -> member.answers() && !member.tlsPeers().isEmpty())
                .toList();
        if (encrypted.isEmpty()) {
            return List.of();
        }
        return encrypted.stream()
                        .anyMatch(member -> probed.of(member).peerChain().isEmpty())
                ? List.of("peer certificates")
                : List.of("the peers' CA");
    }

    /** Returns the members by the end of their certificate, the earliest first. */
    private Map<CertificateExpiry, List<String>> ending(Function<ProbedMembers.Probe, List<X509Certificate>> chain) {
        Map<CertificateExpiry, List<String>> ending = new LinkedHashMap<>();
        membership.members().stream()
                .flatMap(member -> CertificateExpiry.of(chain.apply(probed.of(member)), now).stream()
                        .map(expiry -> Map.entry(expiry, member.name())))
                .sorted(Comparator.comparing(each -> each.getKey().end()))
                .forEach(each -> ending.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                        .add(each.getValue()));
        return ending;
    }

    /** A file of CAs can hold unrelated ones, and a former one beside its successor. Only the last to end of each issuer counts. */
    private Set<X509Certificate> issuers(Credentials ours) {
        return membership.members().stream()
                .flatMap(member -> probed.of(member).serverChain().stream())
                .map(served -> ours.authorities().stream()
                        .filter(authority ->
                                authority.getSubjectX500Principal().equals(served.getIssuerX500Principal()))
                        .max(Comparator.comparing(
                                authority -> authority.getNotAfter().toInstant())))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private static String subject(X509Certificate certificate) {
        return ForeignText.line(certificate.getSubjectX500Principal().toString());
    }

    private static EtcdFinding finding(String message, CertificateExpiry expiry, Suggestion step) {
        return new EtcdFinding(
                expiry.urgent() ? EtcdFinding.Kind.CERTIFICATE_EXPIRY : EtcdFinding.Kind.CERTIFICATE_NEAR_EXPIRY,
                message,
                Advice.of(step));
    }
}
