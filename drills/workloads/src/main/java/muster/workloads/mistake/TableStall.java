package muster.workloads.mistake;

import java.util.function.BooleanSupplier;
import muster.engine.member.Member;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;

/** The fault of workloads whose server stands still for a while: a further connection locks their table. Their bindings say which, and have a function {@code connect} that does nothing. */
final class TableStall {

    /** The function that opens a transaction and takes the lock. */
    static final String LOCK = "lock-table";

    /** The function that ends that transaction. */
    static final String UNLOCK = "unlock-table";

    /** The operation that lasts as long as the lock. */
    static final String STALL = "stall";

    /** What else happens while the table is locked. */
    @FunctionalInterface
    interface Meanwhile {
        void run(Caller locker, BooleanSupplier locked) throws InterruptedException;
    }

    private TableStall() {}

    /** Locks the table during each {@code provoke} step, until the clients stop. */
    static void run(ProgramContext context, Member primary, Meanwhile meanwhile) throws InterruptedException {
        Caller connection = context.connect(context.clients(), primary);
        connection.require("connect");
        while (true) {
            context.waitWhile(() -> context.provocation().isEmpty());
            if (!context.running()) {
                return;
            }
            OpenOperation stall = context.begin(context.clients(), STALL);
            Caller locker = connection.under(stall);
            locker.require(LOCK);
            BooleanSupplier locked = () -> context.provocation().isPresent();
            meanwhile.run(locker, locked);
            context.waitWhile(locked);
            locker.require(UNLOCK);
            stall.succeed("released");
        }
    }
}
