package muster.engine.run.load;

import java.util.List;
import java.util.Optional;
import muster.engine.application.PlannedImpact;
import muster.engine.application.ProbePrediction;
import muster.engine.cluster.ClientSource;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.ResolvedFault;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.fault.Fault;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;

/** The owner's applications, as a run sees them. */
public interface RunApplications {

    /** Those of a run that has nothing to do with any. */
    RunApplications NONE = List::of;

    /**
     * A probe that is ready to run.
     *
     * @param url without secrets
     */
    record Probe(String name, String url, LoadSettings load, ClientSource clients) {}

    List<Probe> probes();

    /** Predicts the cost of a whole drill; empty if there is nothing to say. */
    default Optional<PlannedImpact> plan(Drill drill, List<Member> members, LeadershipView view)
            throws InterruptedException {
        return Optional.empty();
    }

    /** Predicts what each probe sees, from the cluster as it is now; empty if there are no rules for this fault or site. */
    default List<ProbePrediction> predict(Fault fault, List<Member> targets, LeadershipView view)
            throws InterruptedException {
        return List.of();
    }

    /** Returns the request with which a fault deletes or evicts pods. */
    default Optional<ManagerRequest> order(ResolvedFault fault) {
        return Optional.empty();
    }

    /** Returns the state of the nodes, and of the pods behind the probes. */
    default ClusterStateSource states() {
        return ClusterStateSource.unknown();
    }
}
