package muster.nodes;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.cluster.StoreDriver;
import muster.engine.member.StoreKind;
import muster.nodes.program.NodeProgram;

/**
 * Opens a program on the lab's nodes. The program starts with the run.
 *
 * @param leaderTypes the types of message that only a leader sends; empty for the usual ones
 */
public record NodeDriver(Supplier<NodeProgram> program, List<String> leaderTypes) implements StoreDriver {
    public NodeDriver {
        leaderTypes = List.copyOf(leaderTypes);
    }

    /** Creates the driver for a plan or a clean-up. Those start no program, so any will do. */
    public NodeDriver() {
        this(() -> NodeProgram.reference("election"), List.of());
    }

    @Override
    public Set<StoreKind> kinds() {
        return Set.of(StoreKind.NODES, StoreKind.RAFT_NODES);
    }

    @Override
    public Store open(StoreKind kind, Site lab) {
        return new NodeStore(kind, lab.programHosts().orElseThrow(), program.get(), leaderTypes);
    }
}
