package muster.kubernetes.site;

import java.util.List;
import java.util.Optional;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ManagerRequest;
import muster.engine.command.ShellCommand;

/**
 * A switchover by Patroni. A script on the primary's node requests it at the REST API of the primary's member
 * (patroni.readthedocs.io: Patroni REST API, switchover and failover endpoints).
 */
public record PatroniSwitchoverFault() implements ManagerSwitchover {

    static final String SCRIPT = "patroni.sh";

    @Override
    public String script() {
        return SCRIPT;
    }

    @Override
    public FaultScripts scripts(ShellCommand command, ManagedServer from, ManagedServer to) {
        List<String> both = ManagedServer.arguments(from, to);
        return new FaultScripts(
                command.with("switchover").with(both),
                command.with("moved").with(both),
                command.with("return").with(from.arguments()),
                command.with("serves").with(from.arguments()));
    }

    @Override
    public Optional<ManagerRequest> order(ManagedServer from, ManagedServer to) {
        return Optional.empty();
    }

    @Override
    public String describe(String primary) {
        return "the switchover uses Patroni's REST API at " + primary;
    }
}
