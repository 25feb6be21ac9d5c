package muster.kubernetes.status;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiServer;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.error.KubernetesError;

/**
 * Checks that ssh reaches the machine that the cluster's API reports for a node. Two clusters may have nodes with
 * the same names and share one ssh configuration.
 *
 * <p>The machine's boot id must be the one that the kubelet reported. That report may be outdated if no API server
 * responds or if the machine has just booted. Only then, the machine id suffices, unless the boot id belongs to
 * another node: cloned machines have the same machine id.
 */
public final class ClusterMachineCheck implements MachineCheck {

    /**
     * During this time after a boot, a K3s server may not have started the kubelet yet, which reports the new boot
     * id.
     */
    private static final Duration STARTING = Duration.ofMinutes(10);

    private final Kubeconfig kubeconfig;
    private final Path ssh;
    private final Supplier<List<KnownNode>> known;
    private final Map<String, MachineIdentity> passed = new ConcurrentHashMap<>();

    /**
     * Creates the check. It connects at the first call of {@link #require}.
     *
     * @param kubeconfig the credentials for the API
     * @param ssh the ssh configuration for the nodes
     * @param known supplies the nodes from an earlier query
     */
    public ClusterMachineCheck(Kubeconfig kubeconfig, Path ssh, Supplier<List<KnownNode>> known) {
        this.kubeconfig = kubeconfig;
        this.ssh = ssh;
        this.known = known;
    }

    @Override
    public void require(String node, MachineIdentity reached, Duration up) {
        MachineIdentity before = passed.getOrDefault(node, MachineIdentity.UNKNOWN);
        Map<String, MachineIdentity> recorded =
                known.get().stream().collect(Collectors.toMap(KnownNode::name, KnownNode::lastMachine));
        MachineIdentity remembered = recorded.getOrDefault(node, MachineIdentity.UNKNOWN);
        if (!before.sameBoot(reached) && !before.sameMachine(reached) && !remembered.sameBoot(reached)) {
            Optional<Map<String, MachineIdentity>> reported = reported();
            Map<String, MachineIdentity> machines = reported.orElse(recorded);
            MachineIdentity expected = machines.getOrDefault(node, MachineIdentity.UNKNOWN);
            boolean reportMayBeOld = reported.isEmpty() || up.compareTo(STARTING) < 0;
            boolean anotherNode = machines.entrySet().stream()
                    .anyMatch(each ->
                            !each.getKey().equals(node) && each.getValue().sameBoot(reached));
            boolean sameSinceBoot = reportMayBeOld && expected.sameMachine(reached) && !anotherNode;
            if (!expected.sameBoot(reached) && !sameSinceBoot) {
                throw refusal(node, reached, expected);
            }
        }
        passed.put(node, reached);
    }

    /** Returns the machines that an API server reports, by node name; empty if none responds. */
    private Optional<Map<String, MachineIdentity>> reported() {
        for (URI server : ApiAddresses.of(kubeconfig, known.get())) {
            try (ApiServer api = ApiServer.of(kubeconfig, server)) {
                return Optional.of(api.machines());
            } catch (ClusterException _) {
                // Try the next server. If none responds, the stored identities are used.
            }
        }
        return Optional.empty();
    }

    private UserException refusal(String node, MachineIdentity reached, MachineIdentity expected) {
        if (expected.equals(MachineIdentity.UNKNOWN)) {
            return new UserException(
                    KubernetesError.MACHINE_UNKNOWN.with(node, node, kubeconfig.context()),
                    Suggestion.of(
                            "kubectl --kubeconfig %s --context %s get node %s -o wide",
                            kubeconfig.file(), kubeconfig.context(), node));
        }
        return new UserException(
                KubernetesError.ANOTHER_MACHINE.with(
                        node, node, kubeconfig.context(), reached.describeDifference(expected)),
                Suggestion.of("correct the entry Host %s in %s", node, ssh));
    }
}
