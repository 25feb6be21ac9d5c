package muster.sites;

import java.nio.file.Path;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.sites.error.SiteError;
import muster.sites.registry.SiteEntry;
import org.jspecify.annotations.Nullable;

/**
 * A K3s cluster and the access to it.
 *
 * @param name the site's name
 * @param kubeconfig the access to the API
 * @param ssh the SSH configuration for its nodes; null if there is none
 * @param agent true if the node agent provides the access to its nodes
 * @param added true if it is a registered site
 */
public record K3sCluster(
        String name, Kubeconfig kubeconfig, @Nullable Path ssh, boolean agent, boolean added) {

    /**
     * Returns the K3s cluster of a registered site.
     *
     * @throws UserException if the site consists of plain hosts, or if its kubeconfig file cannot be read
     */
    public static K3sCluster of(SiteEntry entry) {
        String file = entry.kubeconfig();
        if (file == null) {
            throw new UserException(
                    SiteError.COMMAND_NEEDS_K3S.with(entry.name()),
                    Suggestion.of("muster status --site %s", entry.name()));
        }
        return new K3sCluster(
                entry.name(),
                Kubeconfig.read(Path.of(file), entry.context()),
                entry.ssh() == null ? null : Path.of(entry.ssh()),
                Boolean.TRUE.equals(entry.agent()),
                true);
    }
}
