package muster.sites.recovery;

import java.util.Optional;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.pods.PodSet;
import muster.postgres.reconcile.StepJournal;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Finds an incomplete reconciliation after a split brain. */
public final class OpenReconciliation {

    private OpenReconciliation() {}

    /**
     * An incomplete reconciliation.
     *
     * @param description the servers and the next step
     * @param command the command that continues it
     */
    public record Pending(String description, ShellCommand command) {}

    /**
     * Returns the incomplete reconciliation of the running lab or of a site. The caller must close it. Reconciliations of an earlier lab or
     * of a removed site are cancelled.
     */
    public static Optional<StepJournal> find(SiteContext context) {
        Optional<StepJournal> found = StepJournal.unfinished(context.state().reconciliations());
        if (found.isEmpty() || command(context, found.get()).isPresent()) {
            return found;
        }
        try (StepJournal gone = found.get()) {
            gone.siteGone();
        }
        return find(context);
    }

    /** Describes the incomplete reconciliation; empty if there is none. */
    public static Optional<Pending> pending(SiteContext context) {
        try (StepJournal journal = find(context).orElse(null)) {
            return journal == null
                    ? Optional.empty()
                    : Optional.of(new Pending(
                            "the reconciliation of %s with %s is incomplete; next step: %s"
                                    .formatted(
                                            journal.begun().loser(),
                                            journal.begun().winner(),
                                            journal.next().id()),
                            command(context, journal).orElseThrow()));
        }
    }

    /** @throws UserException if a reconciliation is incomplete, because no new faults may be injected then */
    static void refuse(SiteContext context) {
        pending(context).ifPresent(pending -> {
            throw UserException.unrecovered(
                    SiteError.OPEN_RECONCILIATION.with(pending.description()),
                    Suggestion.of("%s", pending.command()),
                    null);
        });
    }

    /** Returns the command that continues a reconciliation; empty if its servers no longer exist. */
    public static Optional<ShellCommand> command(SiteContext context, StepJournal journal) {
        String instanceId = journal.begun().instanceId();
        if (sameLab(context, instanceId)) {
            return Optional.of(ReconciledServers.COMMAND);
        }
        return SshServers.parse(instanceId)
                .map(SshServers::command)
                .or(() -> context.registry().all().stream()
                        .flatMap(entry -> command(entry, instanceId).stream())
                        .findFirst());
    }

    /** Returns the command for a site, if it has the servers with this {@link ReconciledServers#id}. */
    private static Optional<ShellCommand> command(SiteEntry entry, String id) {
        PlainHosts hosts = entry.hosts();
        if (hosts != null) {
            return PlainHosts.id(hosts.postgres()).equals(id)
                    ? Optional.of(ReconciledServers.command(entry.name()))
                    : Optional.empty();
        }
        String cluster = K3sCluster.of(entry).kubeconfig().cluster();
        if (id.equals(cluster)) {
            return Optional.of(ReconciledServers.command(entry.name()));
        }
        return id.startsWith(cluster + " ")
                ? Optional.of(ReconciledServers.command(entry.name(), PodSet.of(id.substring(cluster.length() + 1))))
                : Optional.empty();
    }

    private static boolean sameLab(SiteContext context, String instanceId) {
        if (context.lab().isEmpty()) {
            return false;
        }
        try (Site site = context.labSite()) {
            return site.instanceId().equals(instanceId);
        }
    }
}
