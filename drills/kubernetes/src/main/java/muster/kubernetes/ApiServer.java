package muster.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/** Read-only client of one API server, authenticated with a kubeconfig. Thread-safe. */
public final class ApiServer implements AutoCloseable {

    private static final String SYSTEM = "kube-system";
    private static final String HEARTBEATS = "kube-node-lease";
    private static final Duration FIRST_RESPONSE_LIMIT = Duration.ofSeconds(4);
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final URI server;
    private final KubernetesClient client;

    private ApiServer(URI server, KubernetesClient client) {
        this.server = server;
        this.client = client;
    }

    /** Creates a client. It connects at the first request. */
    public static ApiServer of(Kubeconfig kubeconfig, URI server) {
        return new ApiServer(server, kubeconfig.client(server));
    }

    /** Returns the server's URL. */
    public URI uri() {
        return server;
    }

    /**
     * Reads the server's version and clock, the nodes, and the leases of {@code kube-system}.
     *
     * @throws ClusterException if the server does not respond, or if its response is not that of a Kubernetes API
     *     server
     * @throws UserException if the server rejects the credentials, or if they do not permit reading nodes
     * @throws InterruptedException if this thread is interrupted
     */
    public ClusterFacts inspect() throws InterruptedException {
        VersionResponse greeting = queryVersion();
        List<String> unseen = new ArrayList<>();
        List<Lease> system = leases(SYSTEM, unseen);
        Map<String, Instant> heartbeats = new HashMap<>();
        for (Lease lease : leases(HEARTBEATS, unseen)) {
            ZonedDateTime renewed =
                    lease.getSpec() == null ? null : lease.getSpec().getRenewTime();
            if (renewed != null) {
                heartbeats.put(lease.getMetadata().getName(), renewed.toInstant());
            }
        }
        List<String> malformed = new ArrayList<>();
        List<NodeFacts> nodes = ask("nodes", () -> client.nodes().list()).getItems().stream()
                .map(node -> ObjectFacts.facts(
                        node, heartbeats.get(node.getMetadata().getName()), malformed))
                .sorted(Comparator.comparing(NodeFacts::name))
                .toList();
        return new ClusterFacts(
                server,
                greeting.version(),
                greeting.now(),
                greeting.aheadSeconds(),
                nodes,
                system.stream()
                        .map(ObjectFacts::facts)
                        .sorted(Comparator.comparing(LeaseFacts::name))
                        .toList(),
                unseen,
                malformed);
    }

    /**
     * Returns the machine that each node's kubelet last reported from, by node name.
     *
     * @throws ClusterException if the server does not respond
     * @throws UserException if the credentials do not permit reading nodes
     */
    public Map<String, MachineIdentity> machines() {
        return ask("nodes", () -> client.nodes().list()).getItems().stream()
                .map(node -> ObjectFacts.facts(node, null, new ArrayList<>()))
                .collect(Collectors.toMap(NodeFacts::name, NodeFacts::machine));
    }

    /**
     * Returns whether the credentials permit an action, according to a {@code SelfSubjectAccessReview}.
     *
     * @param group the API group; empty for the core group
     * @param resource the resource, with its subresource if there is one: {@code pods/exec}
     * @param namespace null for all namespaces, or for a resource without a namespace
     * @throws ClusterException if the server does not respond
     */
    public boolean may(String verb, String group, String resource, @Nullable String namespace) {
        int slash = resource.indexOf('/');
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withVerb(verb)
                .withGroup(group)
                .withResource(slash < 0 ? resource : resource.substring(0, slash))
                .withSubresource(slash < 0 ? null : resource.substring(slash + 1))
                .withNamespace(namespace)
                .endResourceAttributes()
                .endSpec()
                .build();
        SelfSubjectAccessReview answer =
                ask("an access review", () -> client.resource(review).create());
        return answer.getStatus() != null
                && Boolean.TRUE.equals(answer.getStatus().getAllowed());
    }

    /**
     * Returns whether a namespace exists.
     *
     * @throws UserException if the credentials do not permit reading it
     * @throws ClusterException if the server does not respond
     */
    public boolean hasNamespace(String name) {
        return ask(
                        "the namespace " + name,
                        () -> Optional.ofNullable(
                                client.namespaces().withName(name).get()))
                .isPresent();
    }

    /**
     * Returns the newest snapshot that K3s lists. Empty also if the cluster has no such objects, or if the credentials may
     * not list them: no drill depends on this.
     *
     * @throws ClusterException if the server does not respond
     */
    public Optional<ListedSnapshot> newestSnapshot() {
        try {
            return client.genericKubernetesResources(ListedSnapshot.KIND).list().getItems().stream()
                    .flatMap(object -> ListedSnapshot.of(object).stream())
                    .max(Comparator.comparing(ListedSnapshot::taken));
        } catch (KubernetesClientException e) {
            if (e.getCode() == NOT_FOUND || e.getCode() == FORBIDDEN) {
                return Optional.empty();
            }
            throw failed("etcd snapshots", e);
        }
    }

    @Override
    public void close() {
        client.close();
    }

    /** The result of the first request: the server's version and clock. */
    private record VersionResponse(String version, Instant now, long aheadSeconds) {}

    private VersionResponse queryVersion() throws InterruptedException {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(server.resolve("/version"))
                .build();
        CompletableFuture<HttpResponse<String>> asked = client.getHttpClient().sendAsync(request, String.class);
        try {
            HttpResponse<String> answer = asked.get(FIRST_RESPONSE_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
            if (answer.code() == UNAUTHORIZED || answer.code() == FORBIDDEN) {
                throw unauthorized();
            }
            Instant ours = Instant.now();
            Instant now = clock(answer, ours);
            return new VersionResponse(
                    version(answer), now, Duration.between(ours, now).toSeconds());
        } catch (ExecutionException e) {
            throw unreachable(e);
        } catch (TimeoutException e) {
            asked.cancel(true);
            throw new ClusterException(
                    KubernetesError.API_SERVER_SILENT.with(server, FIRST_RESPONSE_LIMIT.toSeconds()), e);
        }
    }

    private static Instant clock(HttpResponse<String> answer, Instant ours) {
        String date = answer.header("Date");
        return date == null
                ? ours
                : ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                        .toInstant();
    }

    private String version(HttpResponse<String> answer) {
        try (JsonParser json = new JsonFactory().createParser(String.valueOf(answer.body()))) {
            while (json.nextToken() != null) {
                if (json.currentToken() == JsonToken.FIELD_NAME
                        && json.currentName().equals("gitVersion")) {
                    return ForeignText.line(String.valueOf(json.nextTextValue()));
                }
            }
        } catch (IOException e) {
            throw new ClusterException(KubernetesError.NOT_KUBERNETES.with(server), e);
        }
        throw new ClusterException(KubernetesError.NO_KUBERNETES_VERSION.with(server, answer.code()));
    }

    private List<Lease> leases(String namespace, List<String> unseen) {
        try {
            return client.leases().inNamespace(namespace).list().getItems();
        } catch (KubernetesClientException e) {
            if (e.getCode() != FORBIDDEN) {
                throw failed("leases of " + namespace, e);
            }
            unseen.add("leases of %s: these credentials may not list them".formatted(namespace));
            return List.of();
        }
    }

    private <T> T ask(String what, Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            throw failed(what, e);
        }
    }

    private RuntimeException failed(String what, KubernetesClientException error) {
        return switch (error.getCode()) {
            case UNAUTHORIZED -> unauthorized();
            case FORBIDDEN ->
                new UserException(
                        KubernetesError.READ_FORBIDDEN.with(what, server),
                        "grant get, list on nodes and on leases of coordination.k8s.io",
                        error);
            // Fabric8 reports either code if it received no response.
            case 0, -1 -> unreachable(error);
            default ->
                new ClusterException(
                        KubernetesError.API_SERVER_ERROR.with(
                                what, server, error.getCode(), Kubeconfig.firstLine(error)),
                        error);
        };
    }

    private UserException unauthorized() {
        return new UserException(
                KubernetesError.API_SERVER_REJECTS_CREDENTIALS.with(server),
                "log in again, or copy a new kubeconfig from a server and put that server's address into server:");
    }

    private ClusterException unreachable(Throwable error) {
        return new ClusterException(
                KubernetesError.API_SERVER_UNREACHABLE.with(ApiUnreachable.describe(server, error)), error);
    }
}
