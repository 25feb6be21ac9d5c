package muster.engine.workload;

import java.util.List;

/**
 * The replicas from which a write and a later read of one key could take their quorums while the nodes were cut in two.
 *
 * @param writerSide the nodes on the side of the write
 * @param readerSide the nodes on the side of the read
 * @param replicas the nodes that store the key
 */
public record QuorumSplit(List<String> writerSide, List<String> readerSide, List<String> replicas) {
    /** Returns the replicas that the write could reach. */
    public List<String> written() {
        return writerSide.stream().filter(replicas::contains).toList();
    }

    /** Returns the replicas that the read could reach. */
    public List<String> read() {
        return readerSide.stream().filter(replicas::contains).toList();
    }

    /** Says the same as the picture, in sentences. */
    public String describe() {
        return "The key's replicas are %s. The cut separated %s from %s. So the write could reach only %s, and the read only %s."
                .formatted(names(replicas), names(writerSide), names(readerSide), names(written()), names(read()));
    }

    private static String names(List<String> nodes) {
        return String.join(", ", nodes);
    }
}
