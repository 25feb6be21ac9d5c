package muster.sites;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.MachineIdentity;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Checks that SSH reaches the same machine as when the site was added. */
record HostMachineCheck(SiteEntry site) implements MachineCheck {

    @Override
    public void require(String node, MachineIdentity reached, Duration up) {
        PlainHosts hosts = Objects.requireNonNull(site.hosts());
        List<MachineIdentity> recorded = Stream.concat(hosts.etcd().stream(), hosts.postgres().stream())
                .filter(server -> server.node().equals(node))
                .map(server -> new MachineIdentity(server.machine(), null))
                .distinct()
                .toList();
        if (recorded.stream().noneMatch(reached::sameMachine)) {
            throw new UserException(
                    recorded.contains(MachineIdentity.UNKNOWN)
                            ? SiteError.MACHINE_ID_NOT_RECORDED.with(node, site.name())
                            : SiteError.ANOTHER_MACHINE.with(
                                    node,
                                    site.name(),
                                    reached.machineId(),
                                    recorded.getFirst().machineId()),
                    Suggestion.of(
                            "correct the entry Host %s in %s, or remove the site and add it again: muster site remove %s",
                            node, String.valueOf(site.ssh()), site.name()));
        }
    }
}
