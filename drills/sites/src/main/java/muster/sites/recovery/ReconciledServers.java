package muster.sites.recovery;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.site.PodSite;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.status.ServerManager;
import muster.sites.K3sCluster;
import muster.sites.PodCluster;
import muster.sites.SiteCluster;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.hosts.HostManagers;
import muster.sites.hosts.HostServerScript;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import muster.sites.registry.SiteFaultPolicy;

/**
 * The PostgreSQL servers to reconcile: in the lab, in pods or on plain hosts.
 *
 * @param site the site with the servers
 * @param access the credentials for the servers
 * @param commands creates the commands for one server
 * @param interactive creates local commands that pass this process's terminal to a server's machine
 * @param command the command that reconciles these servers, such as {@code muster reconcile --site NAME}
 * @param hosts the addresses of servers on plain hosts; empty for others
 */
public record ReconciledServers(
        Site site,
        PostgresAccess access,
        LosingServerNode.Commands commands,
        InteractiveServerCommands interactive,
        ShellCommand command,
        Map<Member, PlainHosts.Server> hosts)
        implements AutoCloseable {

    /** The command that reconciles the lab's servers. */
    public static final ShellCommand COMMAND = ShellCommand.of("muster", "reconcile");

    /**
     * Returns the lab's servers.
     *
     * @throws UserException if the lab is not up, has no PostgreSQL, or cannot be reached from this process
     */
    public static ReconciledServers ofLab(SiteContext context) {
        LabSite site = (LabSite) context.labSite(LabSite.POSTGRES);
        Lab lab = context.lab().orElseThrow();
        if (!context.insideLab()) {
            throw new UserException(SiteError.SERVERS_OUTSIDE_LAB.with(), "start Muster with ./muster");
        }
        return new ReconciledServers(
                site,
                PostgresAccess.lab(),
                (verb, member, arguments) -> site.serverCommand(verb, member.name(), arguments),
                (member, _, verb, arguments) -> lab.enter(
                        member.name(), site.serverCommand(verb, member.name(), arguments.toArray(String[]::new))),
                COMMAND,
                Map.of());
    }

    /** Returns PostgreSQL servers on plain hosts that are not a site. */
    public static ReconciledServers onHosts(SiteContext context, SshServers servers) throws InterruptedException {
        return ReconciledHosts.ofServers(context, servers);
    }

    /**
     * Returns the servers of a site, in pods or on plain hosts.
     *
     * @param changes false for read-only use
     * @throws UserException if the site is unknown or has no such servers, or if a site with pods does not allow drills
     */
    public static ReconciledServers ofSite(SiteContext context, String name, PodSet set, boolean changes)
            throws InterruptedException {
        SiteEntry entry = context.registry().find(name);
        if (entry.hosts() != null) {
            return ReconciledHosts.ofSite(context, entry);
        }
        if (changes) {
            new SiteFaultPolicy(entry, ZonedDateTime::now).requireAnything();
        }
        PodCluster.ConnectedSite connected = new SiteCluster(context, K3sCluster.of(entry), set).pods();
        PodSite site = connected.site();
        return new ReconciledServers(
                site,
                connected.access(),
                site::serverCommand,
                (member, terminal, verb, arguments) -> kubectl(entry, set, terminal, member, verb, arguments),
                command(name, set),
                Map.of());
    }

    /**
     * Identifies these servers in the journal of a reconciliation: the instance of the site, followed by the StatefulSet unless it is
     * {@link PodSet#USUAL}.
     */
    public String id() {
        return site.group()
                .filter(group -> !group.equals(PodSet.USUAL.toString()))
                .map(group -> site.instanceId() + " " + group)
                .orElse(site.instanceId());
    }

    /** Returns the name of a server that an operator typed as {@code muster status} prints it, with its port. Other words stay as they are. */
    public String serverName(String typed) {
        return hosts.entrySet().stream()
                .filter(each -> typed.equals("%s:%d"
                        .formatted(
                                SharedHostAccess.host(each.getKey().name()),
                                each.getValue().port())))
                .map(each -> each.getKey().name())
                .findFirst()
                .orElse(typed);
    }

    /**
     * Requires that no manager controls one of two primaries on hosts. It would start the loser again while its data is replaced. Read-only.
     *
     * @param findings the split brain; seen from the losing server if {@code decided}
     * @throws UserException with the manager's own way
     */
    public void requireUnmanaged(SplitBrainReport findings, boolean decided) throws InterruptedException {
        for (SplitBrainReport.Side side : findings.sides()) {
            for (Map.Entry<Member, PlainHosts.Server> each : hosts.entrySet()) {
                Member server = each.getKey();
                Optional<ServerManager> found = server.name().equals(side.server())
                        ? HostManagers.find(
                                site.shell(server.node()),
                                server,
                                each.getValue().port(),
                                access)
                        : Optional.empty();
                if (found.isPresent()) {
                    ServerManager manager = found.get();
                    boolean loses = decided && side.equals(findings.sides().getFirst());
                    throw new UserException(
                            SiteError.RECONCILED_SERVER_MANAGED.with(
                                    server.name(), manager.title(), manager.evidence()),
                            (loses ? manager : manager.anyMember())
                                    .endSplitBrain()
                                    .inOneLine());
                }
            }
        }
    }

    /** Returns the operations that turn the loser into a standby of the winner. */
    public LosingNode node(String loser, String winner) {
        return hosts.isEmpty()
                ? new LosingServerNode(this, loser, winner)
                : new HostServerNode(new HostServerScript(site, command), access, hosts, loser, winner);
    }

    private static List<String> kubectl(
            SiteEntry entry, PodSet set, boolean terminal, Member member, String verb, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("kubectl", "--kubeconfig=" + entry.kubeconfig()));
        if (entry.context() != null) {
            command.add("--context=" + entry.context());
        }
        command.addAll(
                List.of("exec", terminal ? "-it" : "-i", "--namespace=" + set.namespace(), member.name(), "--", "sh"));
        command.addAll(List.of("/muster/server.sh", verb, member.name()));
        command.addAll(arguments);
        return command;
    }

    /** Returns the command that reconciles the servers of a site. */
    public static ShellCommand command(String site) {
        return COMMAND.with("--site", site);
    }

    /** Returns the command that reconciles one PostgreSQL cluster in the pods of a site. */
    public static ShellCommand command(String site, PodSet set) {
        return set.equals(PodSet.USUAL) ? command(site) : command(site).with("--statefulset", set.toString());
    }

    @Override
    public void close() {
        site.close();
    }
}
