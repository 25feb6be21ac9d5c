package muster.kubernetes.recover;

import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.ServerFitness;

/** Checks before the first server stops that the reset can run, and that every other server can join again. Read-only. */
public final class RecoveryPrecheck {

    private RecoveryPrecheck() {}

    /**
     * Checks every server.
     *
     * @param snapshot the file to restore on the survivor, as a path or as a name in its snapshot directory; empty if
     *     the survivor keeps its data
     * @return the absolute path of that file; empty if there is none
     * @throws UserException if the recovery would fail
     * @throws InterruptedException if this thread is interrupted
     */
    public static String require(
            NodeAccess access, List<RecoverableServer> servers, MemberReport survivor, String snapshot)
            throws InterruptedException {
        String path = snapshot;
        for (RecoverableServer server : servers) {
            NodeSurvey survey = NodeSurvey.of(server.node(), access.shell(server.node()));
            ServerFitness fitness = new ServerFitness(server.node(), survey);
            if (!server.node().equals(survivor.node())) {
                fitness.requireJoin();
            } else if (snapshot.isEmpty()) {
                fitness.requireReset(false);
                requireNoFlag(server, survivor);
            } else {
                fitness.requireReset(true);
                String folder = survey.settings().layout().snapshots();
                path = snapshot.startsWith("/") ? snapshot : folder + "/" + snapshot;
                long bytes = requireSnapshot(access, server, path, folder);
                // A .zip is unpacked first.
                SurvivorSelection.requireSpace(survivor, path.endsWith(".zip") ? 2 * bytes : bytes);
            }
            fitness.requireData(server.data());
        }
        return path;
    }

    /** K3s ignores the flag in a restore. It removes it only when its API serves, so never without a quorum. */
    private static void requireNoFlag(RecoverableServer server, MemberReport report) {
        if (!report.resetFlag()) {
            return;
        }
        Suggestion next = List.of("inactive", "failed").contains(report.unit())
                ? Suggestion.of(
                        "start K3s, and repeat this in a minute: ssh %s sudo systemctl start --no-block k3s",
                        server.node())
                : Suggestion.of(
                        "delete the flag, and repeat this: ssh %s sudo rm %s",
                        server.node(), server.data() + "/server/db/reset-flag");
        throw new UserException(KubernetesError.SERVER_ALREADY_RESET.with(server.node()), next);
    }

    /** Returns the size of the snapshot's database. */
    private static long requireSnapshot(NodeAccess access, RecoverableServer server, String path, String folder)
            throws InterruptedException {
        Suggestion list = Suggestion.of("to see its snapshots: ssh %s sudo ls -l %s", server.node(), folder);
        try {
            SnapshotFile file = new RecoveryScript(access).snapshot(server, path);
            if (!file.complete()) {
                throw new UserException(KubernetesError.SNAPSHOT_INVALID.with(server.node(), path), list);
            }
            return file.bytes();
        } catch (ClusterException e) {
            throw new UserException(KubernetesError.SNAPSHOT_UNREADABLE.with(e.getMessage()), list, e);
        }
    }
}
