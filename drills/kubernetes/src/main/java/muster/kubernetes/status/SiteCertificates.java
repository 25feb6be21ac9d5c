package muster.kubernetes.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import muster.engine.check.Quantities;
import muster.engine.cluster.CertificateExpiry;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/**
 * Finds the certificates of a K3s cluster that end soon: in the kubeconfig, at the API's port, and in the servers' files. Performs no I/O.
 *
 * @param now the time by the local clock
 */
public record SiteCertificates(SiteSnapshot snapshot, Instant now) {

    /**
     * Certificates that one step renews.
     *
     * @param message one sentence with the first end
     * @param urgent true if that is less than a day away, or has passed
     */
    public record Ending(String message, boolean urgent, Suggestion next) {}

    private record OnNode(String node, String file, CertificateExpiry expiry) {}

    /** Returns what ends within 30 days, in the order in which to renew it: a new kubeconfig comes from a renewed server. */
    public List<Ending> ending() {
        List<Ending> ending = new ArrayList<>();
        Suggestion rotate = Suggestion.of(
                "a restart renews no CA. Prepare new CA certificates as K3s's manual describes, then: k3s certificate rotate-ca");
        Optional<Ending> authorities = onNodes(true, _ -> rotate);
        Optional<Ending> leaves = onNodes(
                false,
                node -> Suggestion.of(
                        "K3s renews them when it starts. One server at a time, while the others are healthy: ssh %s sudo systemctl restart k3s",
                        node));
        authorities.ifPresent(ending::add);
        leaves.ifPresent(ending::add);
        ApiAccess access = snapshot.access();
        add(
                ending,
                "the certificate that the API server presents",
                access.servedEnd(),
                Suggestion.of(
                        "restart k3s on the servers, one at a time; if a load balancer presents that certificate, renew it there"));
        Suggestion copy = Suggestion.of(
                "copy /etc/rancher/k3s/k3s.yaml from a server that has renewed it to %s, and keep the address in server:",
                access.kubeconfig());
        add(ending, "the client certificate in " + access.kubeconfig(), access.clientEnd(), copy);
        add(ending, "the CA certificate in " + access.kubeconfig(), access.authorityEnd(), copy);
        return ending;
    }

    /** Returns the certificates that were not read, as short noun phrases. */
    public List<String> notExamined() {
        List<String> subjects = new ArrayList<>();
        if (snapshot.access().servedEnd() == null) {
            subjects.add("the API server's certificate");
        }
        List<KnownNode> unread = snapshot.nodes().stream()
                .filter(node -> {
                    NodeSurvey survey = snapshot.surveys().get(node.name());
                    return survey == null || survey.certificateEnds().isEmpty();
                })
                .toList();
        if (unread.stream().anyMatch(KnownNode::server)) {
            subjects.add("certificates on "
                    + unread.stream()
                            .filter(KnownNode::server)
                            .map(KnownNode::name)
                            .collect(Collectors.joining(" and ")));
        }
        if (unread.stream().anyMatch(node -> !node.server())) {
            subjects.add("certificates on agents");
        }
        return subjects;
    }

    private Optional<Ending> onNodes(boolean authorities, Function<String, Suggestion> renewal) {
        List<OnNode> found = new ArrayList<>();
        snapshot.surveys()
                .forEach((node, survey) -> survey.certificateEnds().forEach((file, end) -> {
                    if (file.endsWith("-ca.crt") == authorities) {
                        CertificateExpiry.of(end, now).ifPresent(expiry -> found.add(new OnNode(node, file, expiry)));
                    }
                }));
        String nodes = found.stream().map(OnNode::node).distinct().collect(Collectors.joining(", "));
        return found.stream()
                .min(Comparator.comparing((OnNode each) -> each.expiry().end()).thenComparing(OnNode::file))
                .map(first -> new Ending(
                        "%s on %s %s%s"
                                .formatted(
                                        first.file(),
                                        first.node(),
                                        first.expiry().describe(),
                                        found.size() == 1
                                                ? ""
                                                : "; it is the first of %s on %s"
                                                        .formatted(
                                                                Quantities.count(found.size(), "certificate"), nodes)),
                        first.expiry().urgent(),
                        renewal.apply(first.node())));
    }

    private void add(List<Ending> ending, String what, @Nullable Instant end, Suggestion renewal) {
        Optional.ofNullable(end)
                .flatMap(known -> CertificateExpiry.of(known, now))
                .ifPresent(expiry -> ending.add(new Ending(what + " " + expiry.describe(), expiry.urgent(), renewal)));
    }
}
