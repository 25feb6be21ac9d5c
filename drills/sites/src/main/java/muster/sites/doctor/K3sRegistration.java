package muster.sites.doctor;

import java.nio.file.Path;
import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.recovery.UnregisteredCluster;
import muster.sites.registry.SiteEntry;
import muster.sites.status.SiteStatusCollector;
import org.jspecify.annotations.Nullable;

/** Adds a K3s cluster as a site. It queries the cluster once, and remembers its nodes for the time when the API is down. */
public final class K3sRegistration {

    private final SiteContext context;

    public K3sRegistration(SiteContext context) {
        this.context = context;
    }

    /**
     * Queries the cluster and saves the site.
     *
     * @param ssh the SSH configuration; null if there is none
     * @param agent true to access the nodes through the node agent
     * @throws UserException if the API does not answer
     */
    public AddedSite add(String name, Kubeconfig kubeconfig, @Nullable Path ssh, boolean agent)
            throws InterruptedException {
        K3sCluster cluster = new K3sCluster(name, kubeconfig, ssh, agent, false);
        try (SiteStatusCollector collector = new SiteStatusCollector(context, cluster)) {
            SiteSnapshot snapshot = collector.survey();
            if (snapshot.api() == null) {
                Suggestion check = Suggestion.of(
                        "kubectl --kubeconfig %s --context %s version", kubeconfig.file(), kubeconfig.context());
                throw new UserException(
                        SiteError.API_SILENT_AT_REGISTRATION.with(name, snapshot.apiDescription()),
                        kubeconfig
                                .addressAdvice()
                                .orElseGet(() -> Suggestion.of(
                                        "%s; if etcd has lost quorum: %s",
                                        check, UnregisteredCluster.suggestion(List.of()))));
            }
            snapshot.requireWellFormed();
            SiteEntry entry = new SiteEntry(
                    name,
                    kubeconfig.file().toString(),
                    kubeconfig.context(),
                    ssh == null ? null : ssh.toString(),
                    agent,
                    null,
                    null);
            context.registry().put(entry);
            context.registry().remember(name, snapshot.nodes());
            return new AddedSite(entry, List.copyOf(snapshot.failures().values()));
        }
    }
}
