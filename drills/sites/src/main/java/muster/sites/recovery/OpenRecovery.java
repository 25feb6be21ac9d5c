package muster.sites.recovery;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;

/** Finds incomplete recoveries from a loss of etcd's quorum. */
public final class OpenRecovery {

    private OpenRecovery() {}

    /** Returns every incomplete recovery, the oldest first. */
    public static List<RecoveryEntry.Started> all(SiteContext context) {
        return RecoveryJournal.allUnfinished(context.state().recoveries());
    }

    /** Returns the command that continues a recovery. */
    public static ShellCommand command(RecoveryEntry.Started startEntry) {
        return UnregisteredCluster.command(startEntry);
    }

    /**
     * Returns the servers of an incomplete recovery as a site, so that its lock can be released; empty if the recovery
     * is complete, or if it is that of a registered site.
     */
    public static Optional<Site> servers(SiteContext context, String name) {
        return find(context, name).flatMap(startEntry -> UnregisteredCluster.site(context, startEntry));
    }

    /** Describes all incomplete recoveries, each with the commands that end it. */
    public static Stream<String> describe(SiteContext context) {
        return all(context).stream()
                .map(startEntry ->
                        "NOT RECOVERED: %s is incomplete%nTo continue: %s%nTo cancel it, if no server was reset: %s"
                                .formatted(
                                        describe(startEntry),
                                        command(startEntry),
                                        command(startEntry).with("--cancel")));
    }

    /** Describes the incomplete recovery of a site; empty if there is none. */
    public static Optional<String> of(SiteContext context, String site) {
        return find(context, site).map(OpenRecovery::describe);
    }

    /** Closes the recovery of a site whose servers no longer exist. */
    public static void dismiss(SiteContext context, String site) {
        try (RecoveryJournal journal =
                RecoveryJournal.unfinished(context.state().recoveries(), site).orElse(null)) {
            if (journal != null) {
                journal.dismiss(Instant.now());
            }
        }
    }

    /**
     * Refuses a drill on a site whose recovery is incomplete.
     *
     * @throws UserException if it is incomplete
     */
    public static void refuse(SiteContext context, String site) {
        find(context, site).ifPresent(startEntry -> {
            throw refusal(List.of(startEntry));
        });
    }

    /**
     * Returns the error that names incomplete recoveries and the command that continues the first.
     *
     * @param open the recoveries, of which there is at least one
     */
    public static UserException refusal(List<RecoveryEntry.Started> open) {
        return UserException.unrecovered(
                SiteError.OPEN_RECOVERY.with(String.join(
                        "\n",
                        open.stream()
                                .map(startEntry -> describe(startEntry) + " is incomplete"
                                        + (open.size() == 1 ? "" : ": " + command(startEntry)))
                                .toList())),
                Suggestion.of("%s", command(open.getFirst())),
                null);
    }

    private static Optional<RecoveryEntry.Started> find(SiteContext context, String site) {
        return all(context).stream()
                .filter(startEntry -> startEntry.site().equals(site))
                .findFirst();
    }

    private static String describe(RecoveryEntry.Started startEntry) {
        return "the recovery of etcd on %s from %s".formatted(startEntry.site(), startEntry.survivor());
    }
}
