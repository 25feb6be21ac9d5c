package muster.lab.k3s;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.lab.LabError;
import muster.lab.LabLock;
import muster.lab.LabProcess;
import muster.lab.ProcessTable;
import muster.lab.Requirements;
import muster.lab.ToolEnvironment;

/** A running K3s cluster on this machine. */
public final class K3sLab {

    private static final Duration SWEEP_LIMIT = Duration.ofSeconds(20);

    private final K3sFolder folder;
    private final K3sFacts facts;

    private K3sLab(K3sFolder folder, K3sFacts facts) {
        this.folder = folder;
        this.facts = facts;
    }

    /**
     * The result of {@link #up}.
     *
     * @param lab the running cluster
     * @param already true if it was already running
     */
    public record Started(K3sLab lab, boolean already) {}

    /**
     * Starts a cluster and waits until every server is ready and an etcd voter, unless a cluster with that number
     * of servers is already running. If anything fails, only the root file system in {@code /var/cache/muster}
     * remains, which the next cluster reuses.
     *
     * @param path the cluster's folder; the files of an earlier cluster in it are deleted
     * @param progress receives a short description of each step
     * @throws UserException if this user is not root, if a cluster with another number of servers is running, if a
     *     required program is missing, or if the cluster does not become ready
     * @throws InterruptedException if this thread is interrupted; nothing remains
     */
    public static Started up(Path path, K3sLabSpec spec, Consumer<String> progress) throws InterruptedException {
        requireRoot(K3sLabSpec.command(spec.servers()));
        Requirements.checkK3s();
        K3sFolder folder = new K3sFolder(path);
        try (var _ = LabLock.take(folder.lab(), progress)) {
            Optional<K3sLab> running = find(path);
            if (running.isPresent()) {
                K3sLab lab = running.get();
                if (lab.facts.servers().size() != spec.servers()) {
                    throw new UserException(
                            LabError.LAB_HAS_ANOTHER_SHAPE.with(
                                    lab.facts.describe(), K3sFacts.describe(spec.servers())),
                            Suggestion.of("muster lab down && %s", K3sLabSpec.command(spec.servers())));
                }
                return new Started(lab, true);
            }
            clear(folder);
            DiskSpaceCheck.require(path, spec);
            return new Started(startLab(folder, spec, progress), false);
        }
    }

    private static K3sLab startLab(K3sFolder folder, K3sLabSpec spec, Consumer<String> progress)
            throws InterruptedException {
        Subnet subnet = Subnet.pick(folder.path());
        List<K3sServer> servers = subnet.servers(spec.servers());
        NspawnMachines machines = null;
        boolean done = false;
        try {
            folder.make(servers);
            folder.put(folder.link(), subnet.link());
            progress.accept("laying out %s".formatted(K3sFacts.describe(spec.servers())));
            new NodeProvisioner(folder, spec, subnet, servers).provision();
            machines = NspawnMachines.start(folder);
            machines.awaitStarted(progress);
            String version = new ClusterReadiness(folder, machines, servers, progress).await();
            K3sFacts facts = new K3sFacts(
                    machines.first(),
                    servers,
                    version,
                    subnet.link(),
                    Instant.now().truncatedTo(ChronoUnit.SECONDS));
            folder.lab().write(folder.lab().facts(), Json.writeIndented(facts));
            machines.letStay();
            done = true;
            return new K3sLab(folder, facts);
        } finally {
            if (!done) {
                if (machines != null) {
                    machines.end();
                }
                clear(folder);
            }
        }
    }

    /**
     * Returns the running cluster of a folder. A cluster counts as running while its first process runs, even if
     * its servers are off.
     */
    public static Optional<K3sLab> find(Path path) {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        K3sFolder folder = new K3sFolder(path);
        Path file = folder.lab().facts();
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            K3sFacts facts = Json.read(K3sFacts.class, Files.readString(file));
            return facts.first().alive() ? Optional.of(new K3sLab(folder, facts)) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new UserException(
                    LabError.DESCRIPTION_UNREADABLE.with(file, e),
                    Suggestion.of("if no lab is up, delete it: rm %s", file),
                    e);
        }
    }

    /**
     * Stops the cluster, or cleans up after one that has ended, and deletes its folder.
     *
     * @return false if no cluster was running
     * @throws UserException if this user is not root
     */
    public static boolean down(Path path, Consumer<String> progress) throws InterruptedException {
        if (!Files.exists(path)) {
            return false;
        }
        requireRoot(ShellCommand.of("muster", "lab", "down"));
        K3sFolder folder = new K3sFolder(path);
        try (var _ = LabLock.take(folder.lab(), progress)) {
            Optional<K3sLab> lab = find(path);
            if (lab.isPresent()) {
                progress.accept("switching off %s".formatted(lab.get().facts.describe()));
                lab.get().facts.first().end();
            }
            clear(folder);
            return lab.isPresent();
        }
    }

    /** Returns the description of this cluster. */
    public K3sFacts facts() {
        return facts;
    }

    /** Returns the path of the kubeconfig for {@code kubectl --kubeconfig}. Its context is {@code default}. */
    public Path kubeconfig() {
        return folder.kubeconfig();
    }

    /** Returns the environment variables with which kubectl and other tools on this machine connect to the cluster. */
    public ToolEnvironment tools() {
        return new ToolEnvironment(Map.of("KUBECONFIG", kubeconfig().toString()));
    }

    /** Returns the path of the configuration file for {@code ssh -F}. */
    public Path ssh() {
        return folder.ssh();
    }

    /** Returns the status of the machines. Reads only the process table. */
    public K3sStatus status() {
        return new K3sStatus(
                facts.describe(),
                facts.version(),
                facts.since(),
                kubeconfig().toString(),
                ssh().toString(),
                facts.servers().stream().map(this::state).toList());
    }

    /**
     * Returns the command that precedes another command to run it on a server.
     *
     * @throws UserException if there is no such server
     */
    public List<String> enterCommand(String server) {
        List<String> names = facts.servers().stream().map(K3sServer::name).toList();
        if (!names.contains(server)) {
            throw UserException.usage(
                    LabError.UNKNOWN_SERVER.with(server, String.join(", ", names)), "muster lab status");
        }
        return new LabNodeAccess(ssh()).enterCommand(server);
    }

    private K3sStatus.ServerState state(K3sServer server) {
        List<Long> pids = ProcessTable.withArgument(
                "--machine=" + server.name(), facts.first().pid());
        return new K3sStatus.ServerState(
                server.name(), server.address(), !pids.isEmpty(), pids.isEmpty() ? null : pids.getFirst());
    }

    private static void requireRoot(ShellCommand command) {
        if (Requirements.ordinaryUser()) {
            throw new UserException(LabError.ROOT_NEEDED.with(), Suggestion.of("sudo %s", command));
        }
    }

    /**
     * Removes what remains after every process has ended: the network interface, which the kernel deletes a moment
     * later, and the cgroups.
     */
    private static void clear(K3sFolder folder) throws InterruptedException {
        boolean interrupted = Thread.interrupted();
        try {
            if (Files.exists(folder.link())) {
                String link =
                        Files.readString(folder.link(), StandardCharsets.UTF_8).strip();
                LabProcess.Result swept = LabProcess.run(
                        List.of("sh", "-c", K3sFolder.resource("cleanup-cgroups.sh"), "sweep", link), SWEEP_LIMIT);
                if (!swept.ok()) {
                    throw new ClusterException(LabError.LAB_NOT_DELETED.with(swept.describe()));
                }
            }
            folder.lab().delete();
        } catch (IOException e) {
            throw folder.lab().unwritable(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
