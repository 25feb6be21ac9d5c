package muster.kubernetes;

import com.fasterxml.jackson.databind.JsonMappingException;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * One context of a kubeconfig file. The file is parsed as kubectl parses it, and validated before any connection is
 * made.
 */
public final class Kubeconfig {

    private static final int MOST_BYTES = 2 << 20;
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration REQUEST = Duration.ofSeconds(4);

    private final Path file;
    private final String context;
    private final Config config;
    private final KubeconfigCredentials credentials;

    private Kubeconfig(Path file, String context, Config config, KubeconfigCredentials credentials) {
        this.credentials = credentials;
        this.file = file;
        this.context = context;
        this.config = config;
    }

    /**
     * Reads a kubeconfig file. An error names the line but never quotes its content, which may be a secret.
     *
     * @param context the name of the context; null for the file's current context
     * @throws UserException if the file or the context does not exist, if the file is damaged, or if a certificate
     *     in it has expired
     */
    public static Kubeconfig read(Path file, @Nullable String context) {
        String text = text(file);
        if (text.lines().map(String::strip).allMatch(line -> line.matches("\\uFEFF?(---|#.*)?"))) {
            throw UserException.usage(
                    KubernetesError.KUBECONFIG_INCOMPLETE.with(file, "content"),
                    "copy /etc/rancher/k3s/k3s.yaml from a server, and put that server's address into server:");
        }
        KubeconfigLocations locations = KubeconfigLocations.of(file, text);
        Config config = config(file, context, locations);
        List<String> contexts =
                config.getContexts().stream().map(NamedContext::getName).toList();
        NamedContext current = config.getCurrentContext();
        if (current == null || (context != null && !context.equals(current.getName()))) {
            String wanted = context == null ? "current context" : "context called " + context;
            throw UserException.usage(
                    KubernetesError.KUBECONFIG_INCOMPLETE.with(file, wanted),
                    contexts.isEmpty()
                            ? Suggestion.of("kubectl config view --kubeconfig %s", file)
                            : Suggestion.of("give --context one of: %s", Suggestion.list(contexts)));
        }
        KubeconfigCredentials credentials = new KubeconfigCredentials(config, current, locations);
        credentials.check();
        return new Kubeconfig(file, current.getName(), config, credentials);
    }

    public Path file() {
        return file;
    }

    /** Returns the context's name. */
    public String context() {
        return context;
    }

    /** Returns the URL of the API server that the context names. */
    public URI server() {
        return URI.create(config.getMasterUrl());
    }

    /**
     * Returns what to change if the server does not answer; empty unless its address is this machine's own. K3s writes such an address into
     * its kubeconfig, which is right only on the server itself.
     */
    public Optional<Suggestion> addressAdvice() {
        String host = String.valueOf(server().getHost());
        return host.matches("(?i)localhost|127(\\.\\d+){3}|0\\.0\\.0\\.0|\\[::1?]")
                ? Optional.of(Suggestion.of(
                        "%s is this machine. If %s is a copy from a server, put that server's address into server:",
                        host, file))
                : Optional.empty();
    }

    /** Returns the end of the client certificate; empty if there is none. */
    public Optional<Instant> clientEnd() {
        return credentials.clientEnd();
    }

    /** Returns the end of the CA certificate that lasts longest; empty if there is none. */
    public Optional<Instant> authorityEnd() {
        return credentials.authorityEnd();
    }

    /**
     * Returns an identifier of the cluster: a digest of its CA certificate, which is unique to each K3s cluster. If
     * the kubeconfig has no CA certificate, returns the server's URL.
     */
    public String cluster() {
        try {
            String authority = config.getCaCertData();
            if (authority == null && config.getCaCertFile() != null) {
                authority = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(config.getCaCertFile())));
            }
            return authority == null
                    ? config.getMasterUrl()
                    : UUID.nameUUIDFromBytes(authority.getBytes(StandardCharsets.UTF_8))
                            .toString();
        } catch (IOException e) {
            throw new UserException(
                    KubernetesError.CERTIFICATE_UNREADABLE.with(file, e),
                    Suggestion.of("kubectl --kubeconfig %s --context %s version", file, context),
                    e);
        }
    }

    /**
     * Creates a Fabric8 client for a server with these credentials. It makes one attempt per request, has short
     * timeouts, and connects at the first request.
     */
    public KubernetesClient client(URI server) {
        return new KubernetesClientBuilder()
                .withConfig(config(server))
                .withKubernetesSerialization(ApiObjects.reader())
                .withHttpClientFactory(new JdkHttpClientFactory())
                .build();
    }

    /**
     * Returns the Fabric8 configuration for a server with these credentials: one attempt per request, short
     * timeouts.
     */
    Config config(URI server) {
        return new ConfigBuilder(config)
                .withMasterUrl(server.toString())
                .withConnectionTimeout(Math.toIntExact(CONNECT.toMillis()))
                .withRequestTimeout(Math.toIntExact(REQUEST.toMillis()))
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    private static String text(Path file) {
        Suggestion remedy =
                Suggestion.of("give --kubeconfig a file as for kubectl (on a K3s server: /etc/rancher/k3s/k3s.yaml)");
        if (!Files.isRegularFile(file)) {
            throw new UserException(
                    Files.exists(file)
                            ? KubernetesError.NOT_A_FILE.with(file)
                            : KubernetesError.NO_SUCH_FILE.with(file),
                    remedy);
        }
        try {
            if (Files.size(file) > MOST_BYTES) {
                throw UserException.usage(
                        KubernetesError.KUBECONFIG_INVALID.with(file, 1, "is larger than 2 MB"), remedy);
            }
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UserException(KubernetesError.FILE_UNREADABLE.with(file), remedy, e);
        }
    }

    private static Config config(Path file, @Nullable String context, KubeconfigLocations locations) {
        try {
            return Config.fromKubeconfig(context, file.toFile());
        } catch (KubernetesClientException | IllegalArgumentException e) {
            List<?> path = e.getCause() instanceof JsonMappingException mapping
                    ? mapping.getPath().stream()
                            .map(step -> step.getFieldName() == null ? (Object) step.getIndex() : step.getFieldName())
                            .toList()
                    : List.of();
            throw locations.refusal(path, "has an unexpected value here");
        }
    }

    /** Returns the first line of an error's message, or its class name if it has no message. */
    public static String firstLine(Throwable error) {
        String message = error.getMessage();
        return message == null || message.isBlank()
                ? error.getClass().getSimpleName()
                : ForeignText.visible(message.lines().findFirst().orElse("").strip());
    }
}
