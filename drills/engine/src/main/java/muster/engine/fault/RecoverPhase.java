package muster.engine.fault;

/**
 * The phases that recover a fault, in order. The reasons for this order are in
 * {@code adr/0005-order-of-fault-injection-and-recovery.md}.
 */
enum RecoverPhase {
    /** Records whether the fault is still effective. */
    HELD,
    /** Reverts the fault. */
    RECOVER,
    /** Verifies that the fault is reverted. */
    VERIFY,
    /** Clears the recovery timer on the node. */
    DISARM,
    /** Marks the ledger entry as recovered. */
    CLOSE_ENTRY
}
