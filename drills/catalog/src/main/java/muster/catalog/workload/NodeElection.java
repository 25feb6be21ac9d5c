package muster.catalog.workload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.catalog.shape.Field;
import muster.catalog.shape.QuantityFormat;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.LeaderElected;
import muster.engine.check.node.MajorityElects;
import muster.engine.check.node.OneLeaderPerTerm;
import muster.engine.check.node.StableLeader;
import muster.engine.check.node.TermSurvives;
import muster.engine.history.StoreKind;
import muster.engine.workload.Binding;
import muster.engine.workload.ProgramContext;

/**
 * No clients: the nodes elect a leader by their own messages.
 *
 * @param within how long an election may take
 * @param durable true if the drill restarts nodes to see whether they keep their terms and votes, and not how they elect
 */
record NodeElection(Duration within, boolean durable) implements NodeWorkload {
    private static final Field<Duration> WITHIN = new Field<>(
            "within",
            "How long an election may take (default: 10s).",
            QuantityFormat.LENGTH,
            Optional.of(Duration.ofSeconds(10)));

    static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "election",
            "No requests: a program's nodes elect a leader.",
            1,
            List.of(WITHIN),
            values -> new NodeElection(values.get(WITHIN), false));

    static final WorkloadDefinition DURABLE = new WorkloadDefinition(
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
