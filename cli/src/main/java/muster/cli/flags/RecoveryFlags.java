package muster.cli.flags;

import java.util.List;
import java.util.Set;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.recover.RecoveryEntry;
import muster.sites.K3sCluster;
import muster.sites.recovery.OpenRecovery;
import muster.sites.recovery.RecoverableCluster;
import muster.sites.recovery.RecoverableSite;
import muster.sites.recovery.UnregisteredCluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that select the cluster to recover: a site, or servers by their ssh names. */
public final class RecoveryFlags {

    @Option(names = "--site", paramLabel = "NAME", description = "Site to recover (see: muster site list).")
    private @Nullable String site;

    @Mixin
    private SshHostFlags hosts = new SshHostFlags();

    /**
     * Returns the selected cluster.
     *
     * @param lost the servers that are permanently lost
     * @throws UserException if none is selected, or if the flags contradict each other
     */
    public RecoverableCluster cluster(CliContext context, List<String> lost) {
        String name = site;
        if (name == null) {
            if (hosts.servers().isEmpty()) {
                throw notSelected(context);
            }
            return new UnregisteredCluster(
                    context.sites(), hosts.names(), Set.copyOf(lost), hosts.configuration(context));
        }
        if (hosts.given()) {
            throw UserException.usage(
                    CliError.SITE_WITH_SERVERS.with(), Suggestion.of("muster recover etcd --site %s", name));
        }
        if (!context.sites().registry().has(name)) {
            throw new UserException(CliError.UNKNOWN_SITE.with(name), UnregisteredCluster.suggestion(List.of()));
        }
        return new RecoverableSite(
                context.sites(), K3sCluster.of(context.sites().registry().find(name)), Set.copyOf(lost));
    }

    private static UserException notSelected(CliContext context) {
        List<RecoveryEntry.Started> open = OpenRecovery.all(context.sites());
        if (!open.isEmpty()) {
            return OpenRecovery.refusal(open);
        }
        return UserException.usage(CliError.NO_SERVERS_GIVEN.with(), UnregisteredCluster.suggestion(List.of()));
    }
}
