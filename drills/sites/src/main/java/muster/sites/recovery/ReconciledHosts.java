package muster.sites.recovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.site.HostPostgresSite;
import muster.kubernetes.site.PostgresHost;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.SiteServer;
import muster.kubernetes.ssh.SshAccess;
import muster.postgres.connection.PostgresAccess;
import muster.sites.HostCluster;
import muster.sites.HostEndpoints;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.hosts.HostServerScript;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Opens the PostgreSQL servers of plain hosts for a reconciliation. */
final class ReconciledHosts {

    private ReconciledHosts() {}

    /** Returns the servers of a site. */
    static ReconciledServers ofSite(SiteContext context, SiteEntry entry) throws InterruptedException {
        PlainHosts hosts = Objects.requireNonNull(entry.hosts());
        if (hosts.postgres().isEmpty()) {
            throw new UserException(
                    SiteError.NO_POSTGRES.with(entry.name()), Suggestion.of("muster site show %s", entry.name()));
        }
        SshAccess access = HostCluster.requireNodeAccess(context, entry);
        return open(
                context,
                new ServerSite.Identity(entry.name(), PlainHosts.id(hosts.postgres()), hosts.nodes()),
                access,
                () -> hosts.postgres(),
                ReconciledServers.command(entry.name()));
    }

    /** Returns servers that are not a site. */
    static ReconciledServers ofServers(SiteContext context, SshServers servers) throws InterruptedException {
        List<String> names = servers.urls().stream().map(servers::name).toList();
        SshAccess access =
                new SshAccess(servers.configuration(), context.state().connections(), MachineCheck.ANY);
        return open(
                context,
                new ServerSite.Identity(String.join(",", names), servers.id(), names),
                access,
                () -> servers.places(access),
                servers.command());
    }

    private interface ServerFinder {
        List<PlainHosts.Server> find() throws InterruptedException;
    }

    private static ReconciledServers open(
            SiteContext context,
            ServerSite.Identity identity,
            SshAccess access,
            ServerFinder finder,
            ShellCommand command)
            throws InterruptedException {
        boolean opened = false;
        try {
            HostEndpoints hostEndpoints = new HostEndpoints(new SharedHostAccess(access));
            List<PlainHosts.Server> found = hostEndpoints.found(finder.find());
            List<Member> members = hostEndpoints.members(found, _ -> true);
            Map<Member, PlainHosts.Server> hosts = new LinkedHashMap<>();
            List<PostgresHost> servers = new ArrayList<>();
            for (int i = 0; i < found.size(); i++) {
                hosts.put(members.get(i), found.get(i));
                servers.add(new PostgresHost(
                        new SiteServer(
                                found.get(i).node(),
                                found.get(i).address(),
                                members.get(i).client(),
                                ""),
                        null));
            }
            HostPostgresSite site = new HostPostgresSite(
                    identity, servers, new SharedHostAccess(access), HostPostgresSite.DrillSettings.NONE);
            opened = true;
            PostgresAccess login = PostgresAccess.ofEnvironment(context.environment());
            return new ReconciledServers(
                    site,
                    login,
                    HostServerScript::command,
                    (member, terminal, verb, arguments) -> access.enter(
                            SharedHostAccess.host(member.node()),
                            terminal,
                            HostServerScript.command(verb, member, login.user()).with(arguments)),
                    command,
                    hosts);
        } finally {
            if (!opened) {
                access.close();
            }
        }
    }
}
