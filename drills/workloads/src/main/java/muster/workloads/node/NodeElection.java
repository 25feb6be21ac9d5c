package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.check.WorkloadCheck;
import muster.engine.member.StoreKind;
import muster.engine.shape.Field;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.Binding;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.trace.LeaderElected;
import muster.workloads.trace.MajorityElects;
import muster.workloads.trace.OneLeaderPerTerm;
import muster.workloads.trace.StableLeader;
import muster.workloads.trace.TermSurvives;

/**
 * No clients: the nodes elect a leader by their own messages.
 *
 * @param within how long an election may take
 * @param durable true if the drill restarts nodes to see whether they keep their terms and votes, and not how they elect
 */
public record NodeElection(Duration within, boolean durable) implements NodeWorkload {
    private static final Field<Duration> WITHIN = new Field<>(
            "within",
            "How long an election may take (default: 10s).",
            QuantityFormat.LENGTH,
            Optional.of(Duration.ofSeconds(10)));

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "election",
            "No requests: a program's nodes elect a leader.",
            1,
            List.of(WITHIN),
            values -> new NodeElection(values.get(WITHIN), false));

    public static final WorkloadDefinition DURABLE = new WorkloadDefinition(
            "durable-election",
            "As election; the nodes must keep their terms and votes over a restart.",
            1,
            List.of(WITHIN),
            values -> new NodeElection(values.get(WITHIN), true));

    @Override
    public String kind() {
        return (durable ? DURABLE : DEFINITION).kind();
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(StoreKind.RAFT_NODES.id(), Binding.of(Map.of()));
    }

    @Override
    public boolean needsLeader() {
        return true;
    }

    @Override
    public boolean needsLateVoteRequests() {
        return durable;
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return durable
                ? List.of(new LeaderElected(within), new TermSurvives(), new OneLeaderPerTerm())
                : List.of(new LeaderElected(within), new MajorityElects(), new OneLeaderPerTerm(), new StableLeader());
    }

    @Override
    public boolean hasClients() {
        return false;
    }

    @Override
    public void run(ProgramContext context) {}
}
