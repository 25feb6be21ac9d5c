package muster.kubernetes.status;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.cluster.DataDisk;
import muster.engine.cluster.Shell;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.member.Timers;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.ServerLayout;
import muster.kubernetes.settings.ServerSettings;
import org.jspecify.annotations.Nullable;

/**
 * The state of a K3s server according to its own settings, files and systemd, read through a shell. The paths are
 * defined in K3s's {@code pkg/etcd}.
 *
 * @param unit the systemd state of {@code k3s.service}: {@code active}, {@code activating}, {@code failed}, …
 * @param restarts how often systemd has restarted it automatically
 * @param settings the settings of its next start
 * @param member the name that K3s has stored for an etcd member, which it may have done without running one; null if there is none
 * @param wal true if embedded etcd has a write-ahead log there
 * @param sqlite true if there is an SQLite database
 * @param obstacles what would keep a fault or a recovery from working there
 * @param disk the file system of its etcd data; null if it has none
 * @param certificateEnds the end of each certificate that could be read, by its path below the data directory
 */
public record NodeSurvey(
        String unit,
        long restarts,
        ServerSettings settings,
        @Nullable String member,
        boolean wal,
        boolean sqlite,
        Obstacles obstacles,
        @Nullable DataDisk disk,
        Map<String, Instant> certificateEnds) {

    public NodeSurvey {
        certificateEnds = Map.copyOf(certificateEnds);
    }

    /** The default data directory of K3s. */
    public static final String USUAL_DATA = ServerLayout.USUAL.data();

    private static final Duration DEADLINE = Duration.ofSeconds(8);
    private static final String CERTIFICATE = "certificate:";
    private static final String DATABASES = "/server/db/";

    /**
     * What the server's system does not offer.
     *
     * @param elsewhere the database that the running server has open, if its settings name another one; else null
     * @param mounted true if etcd's directory is a mount point
     * @param noTokenFile true if the token file is missing or empty
     * @param readOnlyUnits true if no unit can be added to {@code /etc/systemd/system}
     * @param lacks the missing programs that a recovery of etcd or a network fault needs
     */
    public record Obstacles(
            @Nullable String elsewhere,
            boolean mounted,
            boolean noTokenFile,
            boolean readOnlyUnits,
            List<String> lacks) {

        public Obstacles {
            lacks = List.copyOf(lacks);
        }
    }

    /**
     * Queries one server.
     *
     * @throws ClusterException if it cannot be reached or its response is invalid
     * @throws muster.engine.error.UserException if access is denied
     * @throws InterruptedException if this thread is interrupted
     */
    public static NodeSurvey of(String node, Shell shell) throws InterruptedException {
        ServerSettings settings = ServerSettings.read(node, shell);
        Shell.Result result = shell.run(settings.stateQuery(), DEADLINE);
        Map<String, String> reported = new HashMap<>();
        result.out().lines().filter(line -> line.contains(" ")).forEach(line -> {
            int space = line.indexOf(' ');
            reported.merge(
                    line.substring(0, space), line.substring(space + 1).strip(), (one, more) -> one + " " + more);
        });
        if (!result.ok() || !reported.containsKey("end")) {
            throw new ClusterException(KubernetesError.SETTINGS_UNREADABLE.with(node, result.errorText()));
        }
        String restarts = reported.getOrDefault("restarts", "");
        String lacks = reported.get("lacks");
        return new NodeSurvey(
                reported.getOrDefault("unit", "unknown"),
                restarts.matches("\\d{1,9}") ? Long.parseLong(restarts) : 0,
                settings,
                reported.get("member"),
                reported.containsKey("wal"),
                reported.containsKey("sqlite"),
                new Obstacles(
                        reported.get("elsewhere"),
                        reported.containsKey("mounted"),
                        reported.containsKey("no-token-file"),
                        reported.containsKey("read-only-units"),
                        lacks == null ? List.of() : List.of(lacks.split(" "))),
                DataDisk.parse(settings.layout().data() + DATABASES + "etcd", reported.get("blocks"))
                        .orElse(null),
                certificateEnds(reported));
    }

    private static Map<String, Instant> certificateEnds(Map<String, String> reported) {
        Map<String, Instant> ends = new HashMap<>();
        reported.forEach((key, encoded) -> {
            if (key.startsWith(CERTIFICATE)) {
                end(encoded).ifPresent(end -> ends.put(ForeignText.line(key.substring(CERTIFICATE.length())), end));
            }
        });
        return ends;
    }

    private static Optional<Instant> end(String encoded) {
        try {
            X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getDecoder().decode(encoded)));
            return Optional.of(certificate.getNotAfter().toInstant());
        } catch (CertificateException | IllegalArgumentException _) {
            // K3s may be writing the file at this moment, and a recovery must not depend on it.
            return Optional.empty();
        }
    }

    /** Returns the data directory: that of the running server, or else the one that its settings name. */
    public String data() {
        String open = obstacles.elsewhere();
        return open != null && open.contains(DATABASES)
                ? open.substring(0, open.lastIndexOf(DATABASES))
                : settings.layout().data();
    }

    /** Returns the scheme of the external datastore's URL; null if there is none, or if K3s ignores it for its etcd data. */
    public @Nullable String endpoint() {
        return wal ? null : settings.datastoreScheme().orElse(null);
    }

    /** Returns whether its client certificate for etcd, or the CA of etcd's servers, has expired. */
    public boolean etcdAccessExpired() {
        return Stream.of("client.crt", "server-ca.crt")
                .map(name -> certificateEnds.getOrDefault("server/tls/etcd/" + name, Instant.MAX))
                .anyMatch(Instant.now()::isAfter);
    }

    /** Returns the timers of its etcd. */
    public Timers timers() {
        return settings.timers();
    }

    /**
     * Reads the client certificate for etcd and its CA certificate from K3s's folder.
     *
     * @throws ClusterException if they cannot be read
     * @throws InterruptedException if this thread is interrupted
     */
    EtcdCertificates certificates(String node, Shell shell) throws InterruptedException {
        String folder = data() + "/server/tls/etcd";
        List<String> files = new ArrayList<>();
        for (String name : List.of("server-ca.crt", "client.crt", "client.key")) {
            Shell.Result file = shell.run(ShellCommand.of("cat", folder + "/" + name), DEADLINE);
            if (!file.ok()) {
                throw new ClusterException(KubernetesError.NODE_UNREADABLE.with(node, file.describe()));
            }
            files.add(file.out());
        }
        return new EtcdCertificates(node + ":" + folder, files.get(0), files.get(1), files.get(2));
    }
}
