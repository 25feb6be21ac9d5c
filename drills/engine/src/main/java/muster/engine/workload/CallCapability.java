package muster.engine.workload;

/** What the calls of a workload give a check to judge. A drill can expect every check whose needs its workload meets. */
public enum CallCapability {
    /** Some calls change the store. */
    WRITES,
    /** Some calls return what was written. */
    READS,
    /** Calls read and write single registers, and no value is written twice. */
    REGISTERS,
    /** Each member is asked for its local state. */
    LOCAL_READS,
    /** The store keeps the id of each write, so that it can be found after recovery. */
    READ_BACK,
    /** Each write inserts an element under a new key. */
    ELEMENTS,
    /** Writes are transfers, and reads are snapshots of all accounts. */
    ACCOUNTS
}
