package muster.cli.flags;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.lab.Lab;
import muster.sites.SiteContext;

/** Explains how to select a cluster if no lab is up and no flag selects one. Muster never selects a cluster on its own. */
public final class ClusterSelection {

    private ClusterSelection() {}

    /**
     * Requires a running lab.
     *
     * @throws UserException if no lab is up; the message lists the clusters that can be selected
     */
    public static void requireLab(CliContext context, ShellCommand command) {
        if (context.sites().lab().isPresent()) {
            return;
        }
        if (context.sites().k3sLab().isPresent()) {
            throw new UserException(
                    CliError.LAB_IS_K3S.with(SiteContext.K3S_LAB),
                    Suggestion.of("%s --site %s", command, SiteContext.K3S_LAB));
        }
        List<String> sites = context.sites().registry().names();
        if (!sites.isEmpty()) {
            throw new UserException(
                    CliError.NO_LAB_NO_SITE.with(String.join(", ", sites)),
                    Suggestion.of("%s --site %s", command, sites.getFirst()));
        }
        Path file = SiteFlags.defaultKubeconfig(context.environment());
        if (Files.isRegularFile(file)) {
            Kubeconfig kubeconfig = Kubeconfig.read(file, null);
            throw new UserException(
                    CliError.ONLY_KUBECONFIG_FOUND.with(
                            context.shorten(file), kubeconfig.context(), kubeconfig.server()),
                    Suggestion.of("%s --context %s, or: muster lab up", command, kubeconfig.context()));
        }
        Lab.require(context.state().lab());
    }
}
