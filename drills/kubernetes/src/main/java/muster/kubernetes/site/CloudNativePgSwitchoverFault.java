package muster.kubernetes.site;

import java.util.Optional;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ManagerRequest;
import muster.engine.command.ShellCommand;
import muster.kubernetes.ApiServers;
import muster.kubernetes.postgres.CloudNativePgSwitchover;
import muster.kubernetes.postgres.Switchover;

/**
 * A switchover by CloudNativePG. Muster requests it through the status of the {@code Cluster} resource, with the
 * operator's own Kubernetes credentials, because the nodes have none that permit it. Scripts on a node query each
 * instance's own status endpoint to verify it (cloudnative-pg.io/documentation: instance manager).
 *
 * @param api the API servers that take the request
 * @param namespace the namespace of the {@code Cluster}
 * @param cluster the name of the {@code Cluster}
 */
public record CloudNativePgSwitchoverFault(ApiServers api, String namespace, String cluster)
        implements ManagerSwitchover {

    static final String SCRIPT = "cnpg.sh";

    @Override
    public String script() {
        return SCRIPT;
    }

    @Override
    public FaultScripts scripts(ShellCommand command, ManagedServer from, ManagedServer to) {
        return new FaultScripts(
                command.with("is-primary", from.pod().name(), from.pod().api()),
                command.with("moved").with(ManagedServer.arguments(from, to)),
                command.with("return").with(from.arguments()),
                command.with("serves").with(from.arguments()));
    }

    @Override
    public Optional<ManagerRequest> order(ManagedServer from, ManagedServer to) {
        return Optional.of(new CloudNativePgSwitchover(
                api,
                new Switchover(namespace, cluster, from.pod().name(), to.pod().name())));
    }

    @Override
    public String describe(String primary) {
        return "the switchover uses CloudNativePG's own mechanism: targetPrimary in the status of the Cluster %s/%s, in place of %s"
                .formatted(namespace, cluster, primary);
    }
}
