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
    public static String require(NodeAccess access, List<RecoverableServer> servers, String survivor, String snapshot)
            throws InterruptedException {
        String path = snapshot;
        for (RecoverableServer server : servers) {
            NodeSurvey survey = NodeSurvey.of(server.node(), access.shell(server.node()));
            ServerFitness fitness = new ServerFitness(server.node(), survey);
            if (!server.node().equals(survivor)) {
                fitness.requireJoin();
            } else if (snapshot.isEmpty()) {
                fitness.requireReset(false);
            } else {
                fitness.requireReset(true);
                String folder = survey.settings().layout().snapshots();
                path = snapshot.startsWith("/") ? snapshot : folder + "/" + snapshot;
                requireSnapshot(access, server, path, folder);
            }
            fitness.requireData(server.data());
        }
        return path;
    }

    private static void requireSnapshot(NodeAccess access, RecoverableServer server, String path, String folder)
            throws InterruptedException {
        Suggestion list = Suggestion.of("to see its snapshots: ssh %s sudo ls -l %s", server.node(), folder);
        try {
            if (!new RecoveryScript(access).snapshot(server, path).complete()) {
                throw new UserException(KubernetesError.SNAPSHOT_INVALID.with(server.node(), path), list);
            }
        } catch (ClusterException e) {
            throw new UserException(KubernetesError.SNAPSHOT_UNREADABLE.with(e.getMessage()), list, e);
        }
    }
}
