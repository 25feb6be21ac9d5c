package muster.cli.flags;

import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TypedArguments;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.sites.recovery.ReconciledServers;
import muster.sites.recovery.SshServers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The flags that select the PostgreSQL servers for {@code muster reconcile} and its subcommands: those of a site, servers by their addresses, or
 * else the lab's.
 */
public final class ReconciledServerFlags {

    private static final String EXAMPLE = "muster reconcile --servers 10.0.0.1,10.0.0.2 --ssh ~/.ssh/config";

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "Site with the PostgreSQL servers, instead of the lab.")
    private @Nullable String site;

    @Mixin
    private SshHostFlags hosts = new SshHostFlags();

    @Mixin
    private PodFlags pods = new PodFlags();

    /** Returns these flags, completed by those that were given before the subcommand. */
    public ReconciledServerFlags or(ReconciledServerFlags before) {
        if (site != null || hosts.given()) {
            return this;
        }
        ReconciledServerFlags all = new ReconciledServerFlags();
        all.site = before.site;
        all.hosts = before.hosts;
        all.pods = pods.or(before.pods);
        return all;
    }

    /** Requires that the flags do not contradict each other. */
    private void require(TypedArguments typed) {
        if (site == null) {
            pods.refuseWithoutSite(typed);
        } else if (hosts.given()) {
            throw UserException.usage(
                    CliError.SITE_WITH_SERVERS.with(), Suggestion.of("%s", ReconciledServers.command(site)));
        }
        if (hosts.given() && hosts.servers().isEmpty()) {
            throw UserException.usage(CliError.SSH_NEEDS_SERVERS.with(), EXAMPLE);
        }
    }

    /**
     * Opens the selected servers. The caller closes them.
     *
     * @param changes false for read-only use
     */
    public ReconciledServers open(CliContext context, boolean changes) throws InterruptedException {
        require(context.typed());
        if (site != null) {
            return ReconciledServers.ofSite(context.sites(), site, pods.set(), changes);
        }
        if (hosts.given()) {
            return ReconciledServers.onHosts(context.sites(), servers(context));
        }
        context.launcher().enterLab();
        return ReconciledServers.ofLab(context.sites());
    }

    /** Returns the command that reconciles the selected servers. */
    public ShellCommand command(CliContext context) {
        if (site != null) {
            return ReconciledServers.command(site, pods.set());
        }
        return hosts.given() ? servers(context).command() : ReconciledServers.COMMAND;
    }

    private SshServers servers(CliContext context) {
        return new SshServers(
                ServerFlags.onHosts("--servers", hosts.servers(), context.environment(), EXAMPLE).stream()
                        .map(Member::client)
                        .toList(),
                hosts.configuration(context));
    }
}
