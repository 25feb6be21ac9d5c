package muster.workloads;

import java.util.List;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.dynamo.ConcurrentWrites;
import muster.workloads.dynamo.FailureDetectors;
import muster.workloads.dynamo.ReadAfterWrite;
import muster.workloads.dynamo.ShoppingCart;
import muster.workloads.mistake.IsolationLevels;
import muster.workloads.mistake.LeaseLock;
import muster.workloads.mistake.RetriedTransfers;
import muster.workloads.mistake.RetryStorm;
import muster.workloads.mistake.TwoServerTransfers;
import muster.workloads.node.NodeBroadcastCost;
import muster.workloads.node.NodeClock;
import muster.workloads.node.NodeCounter;
import muster.workloads.node.NodeEcho;
import muster.workloads.node.NodeElection;
import muster.workloads.node.NodeKafka;
import muster.workloads.node.NodeRegisters;
import muster.workloads.node.NodeSet;
import muster.workloads.node.NodeTransactions;
import muster.workloads.node.NodeUniqueIds;
import muster.workloads.txn.ListAppendFailover;
import muster.workloads.txn.ListAppendLevels;

/** The list of all workloads with a client program. */
public final class Workloads {

    /** One line for each workload. */
    public static final List<WorkloadDefinition> ALL = List.of(
            LeaseLock.DEFINITION,
            RetriedTransfers.DEFINITION,
            IsolationLevels.DEFINITION,
            ListAppendLevels.DEFINITION,
            ListAppendFailover.DEFINITION,
            TwoServerTransfers.DEFINITION,
            RetryStorm.DEFINITION,
            NodeElection.DEFINITION,
            NodeElection.DURABLE,
            NodeClock.DEFINITION,
            NodeRegisters.DEFINITION,
            NodeSet.BROADCAST,
            NodeSet.GROW_ONLY,
            NodeCounter.GROW_ONLY,
            NodeCounter.SIGNED,
            NodeEcho.DEFINITION,
            NodeUniqueIds.DEFINITION,
            NodeBroadcastCost.DEFINITION,
            NodeKafka.DEFINITION,
            NodeTransactions.REGISTERS,
            NodeTransactions.LISTS,
            ReadAfterWrite.SKEWED_CLOCKS,
            ReadAfterWrite.QUORUM_READS,
            ConcurrentWrites.DEFINITION,
            ShoppingCart.DEFINITION,
            FailureDetectors.DEFINITION);

    private Workloads() {}
}
