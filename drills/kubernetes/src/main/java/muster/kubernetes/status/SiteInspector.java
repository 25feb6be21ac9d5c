package muster.kubernetes.status;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.engine.cluster.ServedCertificates;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiServer;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.NodeFacts;
import muster.kubernetes.settings.ServerLayout;
import org.jspecify.annotations.Nullable;

/**
 * Collects the state of a site through the API and through its nodes. Works if only one of the two is available.
 * Read-only.
 */
public final class SiteInspector implements AutoCloseable {

    private static final int HTTPS = 443;
    private static final Duration HANDSHAKE = Duration.ofSeconds(2);

    /** The server logs each look at its certificate, so a repeated status does not look every time. */
    private static final Duration SERVED_INTERVAL = Duration.ofMinutes(1);

    private final String site;
    private final Kubeconfig kubeconfig;
    private final @Nullable NodeAccess access;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("site-", 0).factory());
    private final Map<URI, ApiServer> servers = new LinkedHashMap<>();
    private List<KnownNode> known;
    private @Nullable EtcdCertificates certificates;
    private @Nullable Instant servedEnd;
    private Instant servedRead = Instant.EPOCH;

    /**
     * Creates the inspector.
     *
     * @param site the name of the site
     * @param kubeconfig the credentials for the API
     * @param access the access to the nodes; null if there is none
     * @param known the nodes from an earlier query; empty if there was none
     */
    public SiteInspector(String site, Kubeconfig kubeconfig, @Nullable NodeAccess access, List<KnownNode> known) {
        this.site = site;
        this.kubeconfig = kubeconfig;
        this.access = access;
        this.known = List.copyOf(known);
    }

    /** The facts from one API server, or the reason why none responded. */
    private record ApiResult(@Nullable ClusterFacts facts, String words) {}

    /** The survey of a server, or the reason why it failed. */
    private record SurveyResult(String node, @Nullable NodeSurvey survey, String why) {}

    /**
     * Takes one snapshot.
     *
     * @throws UserException if the API server rejects the credentials
     * @throws InterruptedException if this thread is interrupted
     */
    public SiteSnapshot inspect() throws InterruptedException {
        Future<ApiResult> api = threads.submit(this::askApi);
        List<KnownNode> before = known;
        List<Future<SurveyResult>> asked = new ArrayList<>(survey(before));
        ApiResult apiResult = get(api);
        if (apiResult.facts() != null) {
            List<KnownNode> seen =
                    apiResult.facts().nodes().stream().map(SiteInspector::known).toList();
            asked.addAll(survey(seen.stream()
                    .filter(node -> before.stream()
                            .noneMatch(old -> old.server() && old.name().equals(node.name())))
                    .toList()));
            known = seen;
        }
        Map<String, NodeSurvey> surveys = new TreeMap<>();
        Map<String, String> closed = new TreeMap<>();
        for (Future<SurveyResult> each : asked) {
            SurveyResult surveyed = get(each);
            if (surveyed.survey() == null) {
                closed.put(surveyed.node(), surveyed.why());
            } else {
                surveys.put(surveyed.node(), surveyed.survey());
            }
        }
        known = known.stream()
                .map(node -> node.with(layout(node.name(), surveys, before)))
                .toList();
        takeCertificates(surveys, closed);
        return new SiteSnapshot(
                site,
                kubeconfig.context(),
                apiResult.facts(),
                apiResult.words(),
                known,
                surveys,
                closed,
                access != null,
                certificates,
                apiAccess(apiResult.facts()));
    }

    private ApiAccess apiAccess(@Nullable ClusterFacts facts) {
        if (facts != null && (servedEnd == null || Instant.now().isAfter(servedRead.plus(SERVED_INTERVAL)))) {
            URI server = facts.server();
            servedRead = Instant.now();
            servedEnd = "https".equals(server.getScheme())
                    ? ServedCertificates.read(
                                    server.getHost(), server.getPort() < 0 ? HTTPS : server.getPort(), HANDSHAKE)
                            .stream()
                            .map(certificate -> certificate.getNotAfter().toInstant())
                            .min(Comparator.naturalOrder())
                            .orElse(null)
                    : null;
        }
        return new ApiAccess(
                kubeconfig.file().toString(),
                kubeconfig.addressAdvice().orElse(null),
                kubeconfig.clientEnd().orElse(null),
                kubeconfig.authorityEnd().orElse(null),
                servedEnd);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        servers.values().forEach(ApiServer::close);
    }

    private ApiResult askApi() throws InterruptedException {
        String text = "";
        for (URI server : candidates()) {
            ApiServer api = servers.computeIfAbsent(server, at -> ApiServer.of(kubeconfig, at));
            try {
                return new ApiResult(api.inspect(), text.isEmpty() ? "" : "%s; %s answers".formatted(text, server));
            } catch (ClusterException e) {
                text = text.isEmpty() ? String.valueOf(e.getMessage()) : text + ", nor does " + server;
            }
        }
        return new ApiResult(null, text);
    }

    private List<URI> candidates() {
        return ApiAddresses.of(kubeconfig, known);
    }

    private List<Future<SurveyResult>> survey(List<KnownNode> nodes) {
        NodeAccess open = access;
        if (open == null) {
            return List.of();
        }
        List<Future<SurveyResult>> asked = new ArrayList<>();
        for (KnownNode node : nodes) {
            if (node.server()) {
                asked.add(threads.submit(() -> survey(node.name(), open)));
            }
        }
        return asked;
    }

    private static SurveyResult survey(String node, NodeAccess access) throws InterruptedException {
        try {
            return new SurveyResult(node, NodeSurvey.of(node, access.shell(node)), "");
        } catch (UserException e) {
            return new SurveyResult(node, null, e.getMessage() + SiteSnapshot.NEXT + e.remedy());
        } catch (ClusterException e) {
            return new SurveyResult(node, null, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the certificates from the first server that has them. All servers of a cluster have the same CA. */
    private void takeCertificates(Map<String, NodeSurvey> surveys, Map<String, String> closed)
            throws InterruptedException {
        NodeAccess open = access;
        if (open == null || certificates != null) {
            return;
        }
        // One server may have renewed its certificates while another has not.
        for (Map.Entry<String, NodeSurvey> each : surveys.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().etcdAccessExpired()))
                .toList()) {
            if (!each.getValue().wal()) {
                continue;
            }
            try {
                certificates = each.getValue().certificates(each.getKey(), open.shell(each.getKey()));
                return;
            } catch (CodedException e) {
                closed.put(each.getKey(), String.valueOf(e.getMessage()));
            }
        }
    }

    /** Returns the paths and ports of a server; those from an earlier query if it cannot be reached. */
    private static @Nullable ServerLayout layout(String node, Map<String, NodeSurvey> surveys, List<KnownNode> before) {
        NodeSurvey survey = surveys.get(node);
        if (survey != null) {
            return survey.settings().layout();
        }
        return before.stream()
                .filter(old -> old.name().equals(node))
                .findFirst()
                .map(KnownNode::layout)
                .orElse(null);
    }

    private static KnownNode known(NodeFacts node) {
        return new KnownNode(
                node.name(), node.address(), node.server(), node.member(), node.memberAddress(), node.machine());
    }

    private static <T> T get(Future<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            switch (Objects.requireNonNull(e.getCause())) {
                case UserException operator -> throw operator;
                case InterruptedException interrupted -> throw interrupted;
                default -> throw new IllegalStateException("a status query must not fail", e.getCause());
            }
        }
    }
}
