package muster.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Real etcd processes on the loopback interface, each with its own data directory. Closing this object kills them. */
final class EtcdServers implements AutoCloseable {

    private static final Duration UP = Duration.ofSeconds(20);
    private static final int BATCH = 100;

    private final Path folder;
    private final List<Member> members;
    private final List<Integer> peerPorts;
    private final List<String> options;
    private final Map<String, Process> processes = new ConcurrentHashMap<>();

    private final @Nullable Path certificates;
    private List<String> launcher = List.of();

    private EtcdServers(
            Path folder,
            List<Member> members,
            List<Integer> peerPorts,
            List<String> options,
            @Nullable Path certificates) {
        this.certificates = certificates;
        this.folder = folder;
        this.members = members;
        this.peerPorts = peerPorts;
        this.options = options;
    }

    /**
     * Starts a cluster with fast timers; does not wait for it.
     *
     * @param scheme of the client address: http or https
     * @param options more options for every member
     */
    static EtcdServers start(int size, String scheme, String... options) throws IOException {
        return start(size, scheme, null, List.of(options));
    }

    /**
     * Starts a cluster with TLS for clients and peers.
     *
     * @param certificates the folder with {@code ca.crt}, {@code NAME.crt} and {@code NAME-peer.crt} for each member, and their {@code leaf.key}
     */
    static EtcdServers encrypted(int size, Path certificates) throws IOException {
        return start(size, "https", certificates, List.of());
    }

    private static EtcdServers start(int size, String scheme, @Nullable Path certificates, List<String> options)
            throws IOException {
        List<Integer> ports = freePorts(size * 2);
        List<Member> members = IntStream.range(0, size)
                .mapToObj(i -> new Member(
                        "m" + (i + 1), "local", URI.create("%s://127.0.0.1:%d".formatted(scheme, ports.get(i)))))
                .toList();
        EtcdServers servers = new EtcdServers(
                Files.createTempDirectory("muster etcd "),
                members,
                ports.subList(size, size * 2),
                options,
                certificates);
        for (Member member : members) {
            servers.start(member);
        }
        return servers;
    }

    List<Member> members() {
        return members;
    }

    Member member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    void start(Member member) throws IOException {
        start(member, initialCluster());
    }

    /** Starts a member as a cluster of its own, after its data was lost. */
    void startAlone(Member member) throws IOException {
        startAlone(member, member.name());
    }

    /** Starts a member under another name as a cluster of its own, after its data was lost. */
    void startAlone(Member member, String name) throws IOException {
        delete(member);
        start(member, "%s=%s".formatted(name, peer(members.indexOf(member))), "--name=" + name);
    }

    /** Lets a member without data join the first one, whose cluster it is added to. */
    void join(Member member, String... options) throws IOException {
        delete(member);
        List<String> words = new ArrayList<>(
                List.of("member", "add", member.name(), "--peer-urls=" + peer(members.indexOf(member))));
        words.addAll(List.of(options));
        // etcd refuses a change of its members until they have been connected for 5 s.
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> etcdctl(words.toArray(String[]::new)));
        start(member, initialCluster(), "--initial-cluster-state=existing");
    }

    /** Deletes the data of a stopped member. */
    private void delete(Member member) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(member.name()))) {
            all.sorted(Comparator.reverseOrder()).forEach(EtcdServers::delete);
        }
    }

    /**
     * Starts a member.
     *
     * @param cluster the initial cluster
     * @param more options for this start
     */
    void start(Member member, String cluster, String... more) throws IOException {
        int i = members.indexOf(member);
        String peer = peer(i);
        List<String> command = new ArrayList<>(List.of(
                "etcd",
                "--name=" + member.name(),
                "--data-dir=" + folder.resolve(member.name()),
                "--listen-client-urls=" + member.client(),
                "--advertise-client-urls=" + member.client(),
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + cluster,
                "--heartbeat-interval=50",
                "--election-timeout=500",
                "--logger=zap"));
        command.addAll(0, launcher);
        if (certificates != null) {
            for (String side : List.of("", "peer-")) {
                String own = member.name() + (side.isEmpty() ? ".crt" : "-peer.crt");
                command.addAll(List.of(
                        "--%scert-file=%s".formatted(side, certificates.resolve(own)),
                        "--%skey-file=%s".formatted(side, certificates.resolve("leaf.key")),
                        "--%strusted-ca-file=%s".formatted(side, certificates.resolve("ca.crt")),
                        "--%sclient-cert-auth".formatted(side)));
            }
        }
        command.addAll(options);
        command.addAll(List.of(more));
        processes.put(
                member.name(),
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(log(member).toFile()))
                        .start());
    }

    /** Starts members through this command from now on. It must replace itself with its arguments. */
    void launchWith(List<String> command) {
        launcher = command;
    }

    Path log(Member member) {
        return folder.resolve(member.name() + ".log");
    }

    long pid(String name) {
        return process(name).pid();
    }

    /** Writes a key so many times, through the first member. */
    void write(int times) throws Exception {
        ByteSequence key = ByteSequence.from("key", StandardCharsets.UTF_8);
        try (Client client =
                Client.builder().endpoints(members.getFirst().client()).build()) {
            for (int done = 0; done < times; done += BATCH) {
                CompletableFuture.allOf(IntStream.range(done, Math.min(done + BATCH, times))
                                .mapToObj(_ -> client.getKVClient().put(key, key))
                                .toArray(CompletableFuture[]::new))
                        .get(1, TimeUnit.MINUTES);
            }
        }
    }

    /** Restores a snapshot as the data of a stopped member of the whole cluster. */
    void restore(Member member, Path snapshot) throws IOException, InterruptedException {
        delete(member);
        etcdctl(
                "snapshot",
                "restore",
                snapshot.toString(),
                "--name=" + member.name(),
                "--data-dir=" + folder.resolve(member.name()),
                "--initial-advertise-peer-urls=" + peer(members.indexOf(member)),
                "--initial-cluster=" + initialCluster());
    }

    /** Runs etcdctl against the first member; fails if it fails. */
    void etcdctl(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("etcdctl", "--endpoints=" + members.getFirst().client()));
        command.addAll(List.of(words));
        shell(command);
    }

    /** Runs a command with version 3 of etcd's API. */
    static void shell(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("%s: %s".formatted(String.join(" ", command), output));
        }
    }

    private String initialCluster() {
        return IntStream.range(0, members.size())
                .mapToObj(i -> members.get(i).name() + "=" + peer(i))
                .collect(Collectors.joining(","));
    }

    String peer(int i) {
        return (certificates == null ? "http" : "https") + "://127.0.0.1:" + peerPorts.get(i);
    }

    /** Kills a member with SIGKILL and waits until its process has ended. */
    void kill(String name) throws InterruptedException {
        Process process = process(name);
        process.destroyForcibly();
        if (!process.waitFor(5, TimeUnit.SECONDS)) {
            throw new IllegalStateException(name + " does not die");
        }
    }

    private Process process(String name) {
        return Objects.requireNonNull(processes.get(name), name);
    }

    /** Sends a signal, such as STOP or CONT. */
    void signal(String name, String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + signal, String.valueOf(process(name).pid()))
                .inheritIO()
                .start()
                .waitFor();
        if (signal.equals("STOP")) {
            // kill(1) returns before every thread is stopped: one may still answer a call.
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(5))
                    .ignoreException(NoSuchFileException.class)
                    .until(() -> stands(process(name).pid()));
        }
    }

    private static boolean stands(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/%d/task".formatted(pid)))) {
            for (Path thread : threads.toList()) {
                String stat = Files.readString(thread.resolve("stat"));
                if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
                    return false;
                }
            }
        }
        return true;
    }

    /** Waits until a majority agrees on a leader and a linearizable read is served; returns the leader's name. */
    String awaitLeader(EtcdStore store) {
        return Awaitility.await()
                .atMost(UP)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> leader(store), name -> !name.isEmpty());
    }

    private String leader(EtcdStore store) throws InterruptedException {
        LeadershipView view = view(store);
        if (!(view.leadership() instanceof LeadershipView.AgreedLeader agreed)) {
            return "";
        }
        return store.serve(member(agreed.leader()), Duration.ofSeconds(1)).acknowledged() ? agreed.leader() : "";
    }

    LeadershipView view(EtcdStore store) throws InterruptedException {
        List<StatusSample> samples = new ArrayList<>();
        for (Member member : members) {
            samples.add(store.inspect(member, 0, Duration.ofSeconds(1)));
        }
        return new LeadershipView(samples);
    }

    @Override
    public void close() throws IOException {
        processes.values().forEach(Process::destroyForcibly);
        for (Process process : processes.values()) {
            process.onExit().join();
        }
        try (Stream<Path> all = Files.walk(folder)) {
            all.sorted(Comparator.reverseOrder()).forEach(EtcdServers::delete);
        }
    }

    private static void delete(Path path) {
        try {
            Files.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns ports that were free a moment ago. */
    static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
