package muster.kubernetes.recover;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/** Selects the server from which the cluster is rebuilt. */
public final class SurvivorSelection {

    private static final long MARGIN_BYTES = 64L << 20;

    private final String site;
    private final List<MemberReport> accounts;

    /**
     * Creates the selection.
     *
     * @param accounts a report from each server that has, or had, an etcd member
     */
    public SurvivorSelection(String site, List<MemberReport> accounts) {
        this.site = site;
        this.accounts = List.copyOf(accounts);
    }

    /**
     * Returns the reports that contain the end of the raft log, the most up-to-date log first; equal ones by node
     * name.
     */
    public List<MemberReport> ranked() {
        return accounts.stream()
                .filter(account -> account.place() != null)
                .sorted(Comparator.comparing(MemberReport::place, Comparator.nullsFirst(Comparator.naturalOrder()))
                        .reversed()
                        .thenComparing(MemberReport::node))
                .toList();
    }

    /**
     * Selects the survivor.
     *
     * @param wanted the node that the operator named; null if none
     * @param lost the nodes that the operator has given up permanently
     * @param snapshot true if the survivor's data is replaced by a snapshot
     * @throws UserException if the cluster has a quorum, if the most up-to-date member cannot be determined, or if
     *     the survivor cannot be reset
     */
    public MemberReport choose(@Nullable String wanted, Set<String> lost, boolean snapshot) {
        if (!snapshot) {
            requireNoQuorum();
        }
        requireAsked(lost);
        if (wanted == null && !snapshot) {
            requireNoneSilent(lost);
        }
        MemberReport survivor = wanted == null ? first() : named(wanted);
        requireResettable(survivor, snapshot);
        return survivor;
    }

    private void requireNoQuorum() {
        accounts.stream().filter(MemberReport::serves).findFirst().ifPresent(account -> {
            throw new UserException(
                    KubernetesError.QUORUM_EXISTS.with(site, account.node()),
                    "bring the others back one at a time (see: muster drills show etcd-member-replace); to go back to a snapshot: --snapshot FILE");
        });
    }

    private void requireAsked(Set<String> lost) {
        accounts.stream()
                .filter(account -> !account.closed().isEmpty() && !lost.contains(account.node()))
                .findFirst()
                .ifPresent(account -> {
                    throw new UserException(
                            KubernetesError.LOST_SERVER_MAY_RUN.with(account.node(), account.closed()),
                            Suggestion.of(
                                    "make it reachable, or switch it off permanently and add: --lost %s",
                                    account.node()));
                });
    }

    private void requireNoneSilent(Set<String> lost) {
        String silent = accounts.stream()
                .filter(MemberReport::silent)
                .map(MemberReport::node)
                .filter(node -> !lost.contains(node))
                .collect(Collectors.joining(", "));
        if (!silent.isEmpty()) {
            throw new UserException(
                    KubernetesError.NEWEST_SERVER_UNKNOWN.with(silent),
                    Suggestion.of(
                            "ssh %s systemctl start k3s, wait a minute, and start again; or name the one to keep: --survivor NODE",
                            silent.replaceAll(",.*", "")));
        }
    }

    private MemberReport first() {
        List<MemberReport> ranked = ranked();
        if (!ranked.isEmpty()) {
            return ranked.getFirst();
        }
        throw new UserException(
                KubernetesError.NO_ETCD_DATA.with(site),
                "restore a snapshot on the server that has it: --snapshot FILE --survivor NODE");
    }

    private MemberReport named(String wanted) {
        return accounts.stream()
                .filter(account -> account.node().equals(wanted))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        KubernetesError.UNKNOWN_SERVER.with(
                                wanted,
                                accounts.stream().map(MemberReport::node).collect(Collectors.joining(", "))),
                        Suggestion.of("--survivor %s", accounts.getFirst().node())));
    }

    private static void requireResettable(MemberReport survivor, boolean snapshot) {
        if (!survivor.closed().isEmpty()) {
            throw new UserException(
                    KubernetesError.SURVIVOR_UNREACHABLE.with(survivor.node(), survivor.closed()),
                    "name another --survivor");
        }
        if (!survivor.database() && !snapshot) {
            throw new UserException(
                    KubernetesError.SURVIVOR_WITHOUT_DATA.with(survivor.node()), "name another --survivor");
        }
        if (survivor.flagged()) {
            throw new UserException(
                    KubernetesError.SERVER_ALREADY_RESET.with(survivor.node()),
                    Suggestion.of("ssh %s systemctl start k3s, and then repeat this command", survivor.node()));
        }
        if (survivor.taken() != null) {
            throw new UserException(
                    KubernetesError.ANOTHER_RECOVERY_RUNS.with(survivor.node(), survivor.taken()),
                    Suggestion.of(
                            "continue it there; or, if it was abandoned: ssh %s rm /var/lib/muster/recovery",
                            survivor.node()));
        }
        long needed = survivor.databaseBytes() + survivor.snapshotBytes() + MARGIN_BYTES;
        if (needed > survivor.roomBytes()) {
            throw new UserException(
                    KubernetesError.NO_SPACE_FOR_BACKUP.with(survivor.node(), needed >> 20, survivor.roomBytes() >> 20),
                    "free disk space in its K3s data directory");
        }
    }
}
