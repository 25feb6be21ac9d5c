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
    private final List<MemberReport> reports;

    /**
     * Creates the selection.
     *
     * @param reports a report from each server that has, or had, an etcd member
     */
    public SurvivorSelection(String site, List<MemberReport> reports) {
        this.site = site;
        this.reports = List.copyOf(reports);
    }

    /**
     * Returns the reports that contain the end of the raft log, the most up-to-date log first; equal ones by node
     * name.
     */
    public List<MemberReport> ranked() {
        return reports.stream()
                .filter(report -> report.raftPosition() != null)
                .sorted(Comparator.comparing(
                                MemberReport::raftPosition, Comparator.nullsFirst(Comparator.naturalOrder()))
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
        requireReachable(lost);
        if (wanted == null && !snapshot) {
            requireNoneSilent(lost);
        }
        MemberReport survivor = wanted == null ? first() : named(wanted);
        requireResettable(survivor, snapshot);
        return survivor;
    }

    private void requireNoQuorum() {
        reports.stream().filter(MemberReport::serves).findFirst().ifPresent(report -> {
            throw new UserException(
                    KubernetesError.QUORUM_EXISTS.with(site, report.node()),
                    "bring the others back one at a time (see: muster drills show etcd-member-replace); to go back to a snapshot: --snapshot FILE");
        });
    }

    private void requireReachable(Set<String> lost) {
        reports.stream()
                .filter(report -> !report.failure().isEmpty() && !lost.contains(report.node()))
                .findFirst()
                .ifPresent(report -> {
                    throw new UserException(
                            KubernetesError.LOST_SERVER_MAY_RUN.with(report.node(), report.failure()),
                            Suggestion.of(
                                    "make it reachable, or switch it off permanently and add: --lost %s",
                                    report.node()));
                });
    }

    private void requireNoneSilent(Set<String> lost) {
        String silent = reports.stream()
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
        return reports.stream()
                .filter(report -> report.node().equals(wanted))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        KubernetesError.UNKNOWN_SERVER.with(
                                wanted, reports.stream().map(MemberReport::node).collect(Collectors.joining(", "))),
                        Suggestion.of("--survivor %s", reports.getFirst().node())));
    }

    private static void requireResettable(MemberReport survivor, boolean snapshot) {
        if (!survivor.failure().isEmpty()) {
            throw new UserException(
                    KubernetesError.SURVIVOR_UNREACHABLE.with(survivor.node(), survivor.failure()),
                    "name another --survivor");
        }
        if (!survivor.database() && !snapshot) {
            throw new UserException(
                    KubernetesError.SURVIVOR_WITHOUT_DATA.with(survivor.node()), "name another --survivor");
        }
        if (survivor.reservedBy() != null) {
            throw new UserException(
                    KubernetesError.ANOTHER_RECOVERY_RUNS.with(survivor.node(), survivor.reservedBy()),
                    Suggestion.of(
                            "continue it there; or, if it was abandoned: ssh %s rm /var/lib/muster/recovery",
                            survivor.node()));
        }
        requireSpace(survivor, 0);
    }

    /** @param restoredBytes what a restore writes beside the copy of the survivor's data */
    static void requireSpace(MemberReport survivor, long restoredBytes) {
        long needed = survivor.databaseBytes() + survivor.snapshotBytes() + restoredBytes + MARGIN_BYTES;
        if (needed > survivor.freeBytes()) {
            throw new UserException(
                    KubernetesError.NO_SPACE_FOR_BACKUP.with(survivor.node(), needed >> 20, survivor.freeBytes() >> 20),
                    "free disk space in its K3s data directory");
        }
    }
}
