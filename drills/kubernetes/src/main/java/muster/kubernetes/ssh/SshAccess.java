package muster.kubernetes.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.script.MachineFacts;
import muster.kubernetes.script.RemoteScript;

/**
 * Access to nodes by the system's {@code ssh}. The configuration file determines what a node's name means, as for
 * the operator's own {@code ssh NODE}. All scripts and tunnels to a node share one connection. It stays open for a
 * minute after its last use, so that later commands can reuse it. Thread-safe.
 */
public final class SshAccess implements NodeAccess {

    /** The connect timeout of ssh. {@code LOGIN} limits the whole login. */
    private static final Duration CONNECT = Duration.ofSeconds(5);

    private static final Duration LOGIN = Duration.ofSeconds(12);
    private static final Duration CONTROL = Duration.ofSeconds(3);

    /**
     * A socket path has at most 108 bytes ({@code sun_path}). ssh temporarily appends 17, and the file name takes
     * 14.
     */
    private static final int LONGEST_FOLDER = 108 - 17 - 14;

    private static final int PORT_ATTEMPTS = 5;

    private final Path configuration;
    private final Path sockets;
    private final MachineCheck check;
    private final Map<String, MachineFacts> machines = new ConcurrentHashMap<>();
    private final List<Forward> forwards = new ArrayList<>();

    private record Forward(String node, String mapping) {}

    /**
     * Creates the access.
     *
     * @param configuration the configuration file, as for {@code ssh -F}
     * @param sockets the folder for the sockets of shared connections; created if it does not exist
     * @param check checks each machine's identity before anything else runs there
     * @throws UserException if the configuration cannot be read or the folder cannot be created
     */
    public SshAccess(Path configuration, Path sockets, MachineCheck check) {
        if (!Files.isReadable(configuration)) {
            throw new UserException(
                    KubernetesError.FILE_UNREADABLE.with(configuration), "give --ssh a file as for: ssh -F FILE NODE");
        }
        this.configuration = configuration;
        this.sockets = folder(sockets);
        this.check = check;
    }

    private static Path folder(Path wanted) {
        try {
            if (wanted.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_FOLDER) {
                return Files.createTempDirectory("muster-ssh-");
            }
            Files.createDirectories(wanted);
            return Files.setPosixFilePermissions(wanted, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UserException(
                    KubernetesError.DIRECTORY_NOT_CREATED.with(wanted, e),
                    "set MUSTER_STATE_HOME to a folder that you can write",
                    e);
        }
    }

    /** Returns whether a name can be that of a host in an ssh configuration. */
    public static boolean isHost(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]*");
    }

    @Override
    public Shell shell(String node) {
        return (command, deadline) -> run(node, command, deadline);
    }

    @Override
    public MachineIdentity machine(String node) throws InterruptedException {
        return visited(node).identity();
    }

    @Override
    public boolean throughApi() {
        return false;
    }

    @Override
    public String id() {
        return "ssh";
    }

    @Override
    public int forward(String node, String host, int port) throws InterruptedException {
        return forward(node, "%s:%d".formatted(host, port));
    }

    /**
     * Forwards a local loopback port to a Unix socket on the node, which need not exist yet.
     *
     * @param target the absolute path of the socket
     * @return the local port
     */
    public int forward(String node, String target) throws InterruptedException {
        String text = "";
        for (int attempt = 0; attempt < PORT_ATTEMPTS; attempt++) {
            visited(node);
            int local = freePort();
            String mapping = "127.0.0.1:%d:%s".formatted(local, target);
            SshProgram.ProcessResult ended = control(node, "forward", "-L", mapping);
            if (ended.exit() == 0) {
                synchronized (forwards) {
                    forwards.add(new Forward(node, mapping));
                }
                return local;
            }
            text = ended.describe();
            // The shared connection may have been lost. Open a new one for the next attempt.
            machines.remove(node);
        }
        throw new ClusterException(KubernetesError.SSH_TUNNEL_FAILED.with(node, target, text));
    }

    /** Closes the tunnels. The shared connections close automatically after a minute without use. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        synchronized (forwards) {
            for (Forward forward : forwards) {
                try {
                    control(forward.node(), "cancel", "-L", forward.mapping());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            forwards.clear();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Shell.Result run(String node, ShellCommand command, Duration deadline) throws InterruptedException {
        MachineFacts visited = visited(node);
        RemoteScript remote = new RemoteScript(command, deadline);
        List<String> ssh = ssh(node, "ControlMaster=no");
        ssh.addAll(List.of("-T", node, (visited.root() ? "" : "sudo -n ") + "sh -c '" + RemoteScript.RUNNER + "'"));
        SshProgram.ProcessResult ended = SshProgram.run(ssh, remote.input(), deadline);
        Shell.Result result = remote.result(ended.out(), ended.err()).orElse(null);
        if (!ended.inTime()) {
            throw new ClusterException(KubernetesError.SSH_SCRIPT_TIMED_OUT.with(
                    node,
                    result == null ? "cancelled, and its node will kill it," : "killed",
                    deadline.toMillis(),
                    result == null ? ended.describe() : result.describe()));
        }
        if (result == null) {
            machines.remove(node);
            throw SshRefusal.of(node, configuration, ended);
        }
        return result;
    }

    /**
     * Returns the local command that runs another one on a node as root, with the standard streams of the caller.
     *
     * @param terminal true to give the command a terminal there
     * @throws ClusterException if the node cannot be reached
     * @throws UserException if the operator must first grant access
     * @throws InterruptedException if this thread is interrupted
     */
    public List<String> enter(String node, boolean terminal, ShellCommand command) throws InterruptedException {
        String text = ShellCommand.of("sh", "-c", command.text()).text();
        MachineFacts visited = visited(node);
        List<String> ssh = ssh(node, "ControlMaster=no");
        ssh.addAll(List.of(terminal ? "-tt" : "-T", node, (visited.root() ? "" : "sudo -n ") + text));
        return ssh;
    }

    /**
     * Returns the machine behind a node's name, and connects to it if necessary. Only one thread at a time connects
     * to the same node.
     */
    private MachineFacts visited(String node) throws InterruptedException {
        MachineFacts known = machines.get(node);
        if (known != null) {
            return known;
        }
        if (!isHost(node)) {
            throw UserException.usage(KubernetesError.INVALID_NODE_NAME.with(node), "muster site show NAME");
        }
        synchronized (lock(node)) {
            MachineFacts other = machines.get(node);
            if (other != null) {
                return other;
            }
            MachineFacts opened = open(node);
            machines.put(node, opened);
            return opened;
        }
    }

    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    private Object lock(String node) {
        return locks.computeIfAbsent(node, missing -> new Object());
    }

    private MachineFacts open(String node) throws InterruptedException {
        boolean there = control(node, "check").exit() == 0;
        List<String> command = ssh(node, there ? "ControlMaster=no" : "ControlMaster=auto");
        command.addAll(List.of("-o", "ControlPersist=60", "-T", node, "sh -c '" + MachineFacts.QUERY + "'"));
        SshProgram.ProcessResult ended = SshProgram.run(command, "", LOGIN);
        MachineFacts machine = MachineFacts.parse(ended.out()).orElse(null);
        if (!ended.inTime() || ended.exit() != 0 || machine == null) {
            throw SshRefusal.of(node, configuration, ended);
        }
        check.require(node, machine.identity(), machine.up());
        if (machine.root()) {
            return machine;
        }
        List<String> sudo = ssh(node, "ControlMaster=no");
        sudo.addAll(List.of("-T", node, "sudo -n true"));
        SshProgram.ProcessResult allowed = SshProgram.run(sudo, "", LOGIN);
        if (allowed.exit() != 0) {
            throw new UserException(
                    KubernetesError.SSH_WITHOUT_ROOT.with(node, allowed.describe()),
                    "log in as root, or allow sudo without a password there (NOPASSWD)");
        }
        return machine;
    }

    private SshProgram.ProcessResult control(String node, String verb, String... more) throws InterruptedException {
        List<String> command = ssh(node, "ControlMaster=no");
        command.addAll(List.of("-O", verb));
        command.addAll(List.of(more));
        command.add(node);
        return SshProgram.run(command, "", CONTROL);
    }

    private List<String> ssh(String node, String master) {
        return new ArrayList<>(List.of(
                "ssh",
                "-F",
                configuration.toString(),
                "-o",
                "BatchMode=yes",
                "-o",
                "LogLevel=ERROR",
                "-o",
                "ConnectTimeout=" + CONNECT.toSeconds(),
                "-o",
                "ServerAliveInterval=3",
                "-o",
                "ServerAliveCountMax=2",
                "-o",
                "ForwardAgent=no",
                "-o",
                "ForwardX11=no",
                "-o",
                master,
                "-S",
                socket(node).toString()));
    }

    /**
     * Returns the socket of the shared connection. Its name depends on the node and the configuration, because two
     * sites may use the same name for different machines.
     */
    private Path socket(String node) {
        UUID name =
                UUID.nameUUIDFromBytes((configuration.toAbsolutePath() + "\n" + node).getBytes(StandardCharsets.UTF_8));
        return sockets.resolve(name.toString().replace("-", "").substring(0, 12));
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UserException(KubernetesError.NO_FREE_PORT.with(e), "muster doctor", e);
        }
    }
}
