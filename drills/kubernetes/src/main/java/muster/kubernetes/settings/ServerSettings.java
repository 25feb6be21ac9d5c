package muster.kubernetes.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.member.Timers;
import muster.kubernetes.error.KubernetesError;

/**
 * The settings with which a K3s server starts. As in K3s, the command line overrides the configuration files, and
 * these override the environment (docs.k3s.io: Configuration Options). Each file may have up to 256 KiB.
 *
 * <p>Secrets stay in memory. Only a {@link ServerLaunch} contains them.
 */
public final class ServerSettings {

    /** The defaults of K3s, which an {@code --etcd-arg} can override (k3s-io/k3s, {@code pkg/etcd/etcd.go}). */
    private static final Timers K3S = new Timers(Duration.ofMillis(500), Duration.ofMillis(5000));

    private static final Duration DEADLINE = Duration.ofSeconds(8);

    /** The unit names environment files, and one of these may name the configuration file. */
    private static final int MOST_QUERIES = 3;

    private static final int HIGHEST_PORT = 65_535;

    private static final Map<String, String> VARIABLES = Map.of(
            "server", "K3S_URL",
            "token", "K3S_TOKEN",
            "token-file", "K3S_TOKEN_FILE",
            "data-dir", "K3S_DATA_DIR",
            "datastore-endpoint", "K3S_DATASTORE_ENDPOINT",
            "cluster-init", "K3S_CLUSTER_INIT",
            "cluster-reset", "K3S_CLUSTER_RESET");

    /** K3s ignores an external datastore only as long as it has etcd data. */
    private static final Set<String> REPLACED_IN_EVERY_LAUNCH =
            Set.of("config", "server", "datastore-endpoint", "cluster-reset", "cluster-reset-restore-path");

    private final boolean systemd;
    private final String program;
    private final String directory;
    private final String configuration;
    private final ServerOptions flags;
    private final ConfigurationFiles files;
    private final Map<String, String> environment;
    private final List<String> problems;

    private ServerSettings(SettingsSources sources) {
        ServiceUnit unit = new ServiceUnit(sources);
        List<String> command = unit.command();
        List<String> arguments = command.stream().skip(1).toList();
        boolean direct = new ServerOptions(arguments).startServer();
        if (command.isEmpty()) {
            sources.problem("systemd has no unit k3s");
        } else if (!direct) {
            sources.problem("its unit runs %s, and not \"k3s server\" itself".formatted(command.getFirst()));
        }
        systemd = sources.systemd();
        program = direct ? command.getFirst() : ServerLayout.USUAL.program();
        // A shell's command usually still shows the data directory, which is enough for the status.
        flags = new ServerOptions(direct ? arguments : SystemdSyntax.words(String.join(" ", arguments)));
        environment = unit.environment();
        directory = unit.directory();
        String named = Stream.concat(
                        Stream.ofNullable(environment.get("K3S_CONFIG_FILE")),
                        direct ? flags.values("config").stream() : Stream.empty())
                .filter(path -> !path.isEmpty())
                .findFirst()
                .orElse(ServerLayout.USUAL.configuration());
        if (named.matches("(?s)https?://.*")) {
            sources.problem("its configuration file is a URL");
            named = ServerLayout.USUAL.configuration();
        }
        configuration = absolute(directory, named);
        files = new ConfigurationFiles(sources, configuration);
        problems = sources.problems();
    }

    /**
     * Reads the settings of a server. What cannot be understood is left out, and named in {@link #problems()}.
     *
     * @throws ClusterException if the server cannot be reached or its response is invalid
     * @throws muster.engine.error.UserException if access is denied
     * @throws InterruptedException if this thread is interrupted
     */
    public static ServerSettings read(String node, Shell shell) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        for (int query = 0; query < MOST_QUERIES; query++) {
            Shell.Result result = shell.run(script("sources").with(paths), DEADLINE);
            SettingsSources sources;
            try {
                sources = new SettingsSources(result.out());
            } catch (IllegalArgumentException e) {
                // The standard output may contain secrets.
                String why = result.err().isBlank() ? "the response is invalid" : result.errorText();
                throw new ClusterException(KubernetesError.SETTINGS_UNREADABLE.with(node, why), e);
            }
            ServerSettings settings = new ServerSettings(sources);
            if (sources.wanted().isEmpty()) {
                return settings;
            }
            paths.addAll(sources.wanted());
        }
        throw new ClusterException(KubernetesError.SETTINGS_UNREADABLE.with(node, "its files keep changing"));
    }

    /** Returns the command that prints the state of the server that has these settings. */
    public ShellCommand stateQuery() {
        return script("state").with(layout().data(), tokenFile());
    }

    private static ShellCommand script(String verb) {
        return ShellCommand.resource(ServerSettings.class, "k3s-settings.sh", verb);
    }

    /** Returns why the settings are not fully known; empty if they are. */
    public List<String> problems() {
        return problems;
    }

    /** Returns whether the server's system has systemd. */
    public boolean systemd() {
        return systemd;
    }

    /** Returns the paths and ports. */
    public ServerLayout layout() {
        String data = absolute(directory, value("data-dir").orElse(ServerLayout.USUAL.data()));
        int api = port("https-listen-port").orElse(ServerLayout.USUAL.apiPort());
        return new ServerLayout(
                program,
                configuration,
                data,
                // K3s changes into this directory when it starts.
                absolute(data + "/server", value("etcd-snapshot-dir").orElse("db/snapshots")),
                api,
                port("supervisor-port").orElse(api));
    }

    /** Returns whether this path names the data directory. A stored recovery may have it as it was typed, such as with a closing slash. */
    public boolean hasDataIn(String path) {
        return absolute("", path).equals(layout().data());
    }

    /** Returns the URL of the server that this one joins if it has no data; empty if it would start a new cluster. */
    public Optional<String> joinAddress() {
        return value("server");
    }

    /** Returns whether a flag or a file sets this setting, even to nothing, so that a variable would have no effect. */
    public boolean overridesEnvironment(String setting) {
        return !values(setting).isEmpty();
    }

    /** Returns whether the settings contain a token or name a file with it. A server needs one to join. */
    public boolean hasToken() {
        return value("token").isPresent() || value("token-file").isPresent();
    }

    /** Returns whether the server can join only if {@link #tokenFile()} exists. */
    public boolean needsTokenFile() {
        return value("token").isEmpty() || value("token-file").isPresent();
    }

    /** Returns the token file that the settings name, or else the one that K3s has written. */
    public String tokenFile() {
        return value("token-file").map(path -> absolute(directory, path)).orElseGet(() -> layout().tokenFile());
    }

    /** Returns whether K3s uploads snapshots to S3, and takes the name of one to restore as that of an object there. */
    public boolean usesS3() {
        return enabled("etcd-s3");
    }

    /** Returns false for a server that has only the role {@code control-plane}. */
    public boolean runsEtcd() {
        return !enabled("disable-etcd");
    }

    /** Returns false for a server that has only the role {@code etcd}. */
    public boolean runsApiServer() {
        return !enabled("disable-apiserver");
    }

    /** Returns whether K3s logs to a file. It then forks, and the unit's main process is not the server. */
    public boolean logsToFile() {
        return value("log").isPresent();
    }

    /** Returns whether the settings make IPv6 the first address family. etcd's loopback address is then {@code ::1}. */
    public boolean ipv6First() {
        return Stream.concat(
                        values("service-cidr").stream().limit(1),
                        values("node-ip").stream().limit(1))
                .anyMatch(list -> list.split(",", -1)[0].contains(":"));
    }

    /** Returns the scheme of the external datastore's URL. The rest of that URL contains a password. */
    public Optional<String> datastoreScheme() {
        return value("datastore-endpoint")
                .filter(url -> url.matches("(?s)[a-z0-9]+://.*"))
                .map(url -> url.substring(0, url.indexOf(':')))
                .filter(scheme -> !scheme.equals("sqlite"));
    }

    /** Returns the timers of the server's etcd. */
    public Timers timers() {
        return new Timers(
                etcdMillis("heartbeat-interval").orElse(K3S.heartbeat()),
                etcdMillis("election-timeout").orElse(K3S.election()));
    }

    /**
     * Returns the start that resets the cluster. K3s refuses it while any source names a server to join.
     *
     * @param snapshot the local, uncompressed file to restore; empty to keep the server's data
     */
    public ServerLaunch reset(String snapshot) {
        List<String> added = new ArrayList<>(List.of("--cluster-reset"));
        if (!snapshot.isEmpty()) {
            added.addAll(List.of("--etcd-s3=false", "--cluster-reset-restore-path=" + snapshot));
        }
        return launch(Set.of("log", "etcd-s3", "etcd-s3-config-secret"), added);
    }

    /** Returns the start that joins the server at this URL, with the token that K3s has stored if none is set. */
    public ServerLaunch join(String url) {
        return hasToken()
                ? launch(Set.of("cluster-init"), List.of("--server", url))
                : launch(Set.of("cluster-init", "token-file"), List.of("--server", url, "--token-file", tokenFile()));
    }

    private ServerLaunch launch(Set<String> alsoReplaced, List<String> added) {
        Set<String> replaced = Stream.concat(REPLACED_IN_EVERY_LAUNCH.stream(), alsoReplaced.stream())
                .collect(Collectors.toSet());
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(flags.without(replaced));
        command.addAll(added);
        return new ServerLaunch(
                command,
                replaced.stream()
                        .flatMap(name -> Stream.ofNullable(VARIABLES.get(name)))
                        .sorted()
                        .toList(),
                files.without(replaced));
    }

    /** K3s puts the files' values before the flags. The last value counts, or all of them for a list. */
    private List<String> values(String name) {
        return Stream.concat(files.values(name).stream(), flags.values(name).stream())
                .toList();
    }

    private Optional<String> value(String name) {
        List<String> values = values(name);
        Optional<String> value = values.isEmpty()
                ? Optional.ofNullable(VARIABLES.get(name)).map(environment::get)
                : Optional.of(values.getLast());
        return value.filter(text -> !text.isEmpty());
    }

    private boolean enabled(String name) {
        return value(name)
                .filter(text -> text.toLowerCase(Locale.ROOT).matches("1|t|true"))
                .isPresent();
    }

    private Optional<Integer> port(String name) {
        return value(name)
                .filter(text -> text.matches("[1-9]\\d{0,4}"))
                .map(Integer::valueOf)
                .filter(port -> port <= HIGHEST_PORT);
    }

    private Optional<Duration> etcdMillis(String name) {
        return values("etcd-arg").stream()
                .filter(argument -> argument.matches("-*" + name + "=[1-9]\\d{0,8}"))
                .map(argument -> Duration.ofMillis(Long.parseLong(argument.substring(argument.indexOf('=') + 1))))
                .reduce((_, last) -> last);
    }

    private static String absolute(String base, String path) {
        return (path.startsWith("/") ? path : base + "/" + path)
                .replaceAll("/(\\.?/)+", "/")
                .replaceFirst("(?<=.)/\\z", "");
    }

    /** Omits everything that may be a secret. */
    @Override
    public String toString() {
        return "ServerSettings[%s]".formatted(layout());
    }
}
