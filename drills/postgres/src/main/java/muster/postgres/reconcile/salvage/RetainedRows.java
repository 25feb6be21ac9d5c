package muster.postgres.reconcile.salvage;

import java.nio.file.Path;
import java.util.List;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.postgres.reconcile.survey.SplitBrainSurvey;

/**
 * Salvages the rows that a server lost because it rejoined another one without a salvage. It reads them from a retained copy of the
 * server's data.
 */
public final class RetainedRows {

    private final SplitBrain cluster;

    /**
     * @param servers the servers of the cluster
     * @param access the credentials of a superuser
     */
    public RetainedRows(List<Member> servers, PostgresAccess access) {
        this.cluster = new SplitBrain(servers, access);
    }

    /**
     * Salvages every row of the copy that the primary discarded or never had.
     *
     * @param copy a server that runs on the copy and accepts no writes
     * @param acknowledgements finds the clients that received acknowledgements for the rows
     * @param folder the folder to create; it is removed again if there is no such row
     * @throws UserException if the files cannot be written, or if the two servers are not branches of one cluster
     * @throws ClusterException if a server fails during the salvage, or if there is not exactly one primary
     */
    public SalvageReport salvage(Member copy, AcknowledgementLookup acknowledgements, Path folder)
            throws InterruptedException {
        ServerPair.ConnectedServer primary = cluster.primary();
        try (SplitBrainSurvey survey =
                SplitBrainSurvey.open(SplitBrain.pair(cluster.connectedServer(copy), primary), _ -> {})) {
            SalvageReport report = SalvageFolder.write(survey, primary.name(), acknowledgements, List.of(), folder);
            if (report.rows() == 0) {
                SalvageFolder.discard(folder);
            }
            return report;
        }
    }
}
