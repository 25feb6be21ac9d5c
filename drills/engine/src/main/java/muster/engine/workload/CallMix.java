package muster.engine.workload;

/**
 * The shares of the calls of a {@link ReadWriteWorkload}. The remaining calls are writes.
 *
 * @param keys the number of registers, of latest elements to read, or of accounts
 * @param readsPercent the percentage of linearizable reads
 * @param localReadsPercent the percentage of reads of the local state of the client's own member
 * @param swapsPercent the percentage of compare-and-sets on a register
 */
public record CallMix(int keys, int readsPercent, int localReadsPercent, int swapsPercent) {

    /** The percentage of calls that may change the store. */
    public int updatesPercent() {
        return 100 - readsPercent - localReadsPercent;
    }
}
