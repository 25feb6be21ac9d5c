package muster.engine.fault;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The order of the phases that inject and recover a fault, and what happens when a phase fails. Drills, {@code muster heal} after a crash,
 * and the model that tests every possible crash all use this class.
 */
final class InjectionProtocol {

    /** Executes the phases of an injection. */
    interface Opener {

        /**
         * Executes one phase.
         *
         * @throws RuntimeException if the phase failed or its result is unknown; the fault is then recovered
         */
        void perform(InjectPhase stage) throws InterruptedException;
    }

    /** Executes the phases of a recovery. An interrupt does not stop it. */
    interface Closer {

        /**
         * Executes one phase.
         *
         * @return false if the phase failed or its result is unknown; the fault then stays open
         */
        boolean perform(RecoverPhase stage);

        /** Called when a phase failed, so that the node may not be clean. */
        void left(RecoverPhase stage);
    }

    /** One of several faults that are injected together. */
    record Part(Opener opener, Closer closer) {}

    /** The order that Muster uses. */
    static final InjectionProtocol STANDARD =
            new InjectionProtocol(List.of(InjectPhase.values()), List.of(RecoverPhase.values()));

    private final List<InjectPhase> injectPhases;
    private final List<RecoverPhase> recoverPhases;

    InjectionProtocol(List<InjectPhase> injectPhases, List<RecoverPhase> recoverPhases) {
        this.injectPhases = List.copyOf(injectPhases);
        this.recoverPhases = List.copyOf(recoverPhases);
    }

    /**
     * Injects several faults together. Each phase ends for all faults before the next one begins. So when the first fault is injected,
     * every node has confirmed its recovery timer. If a phase fails, all faults whose first phase succeeded are recovered at once, in
     * reverse order. A fault whose first phase failed needs no recovery, because nothing was done.
     *
     * @throws RuntimeException the exception of the failed phase
     */
    void open(List<Part> parts) throws InterruptedException {
        open(parts, false);
    }

    /** @param concurrently true to run each phase but the first on several nodes at a time */
    void open(List<Part> parts, boolean concurrently) throws InterruptedException {
        Deque<Closer> begun = new ArrayDeque<>();
        boolean open = false;
        try {
            for (InjectPhase stage : injectPhases) {
                if (concurrently && stage != injectPhases.getFirst()) {
                    ConcurrentTurns.take(parts, part -> part.opener().perform(stage));
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    }
                    continue;
                }
                for (Part part : parts) {
                    part.opener().perform(stage);
                    if (stage == injectPhases.getFirst()) {
                        begun.push(part.closer());
                    }
                }
            }
            open = true;
        } finally {
            if (!open) {
                closeAll(begun);
            }
        }
    }

    private void closeAll(Deque<Closer> closers) {
        if (closers.isEmpty()) {
            return;
        }
        Closer last = closers.pop();
        try {
            close(last);
        } finally {
            // A failure to recover one fault must not prevent the recovery of the others.
            closeAll(closers);
        }
    }

    /**
     * Recovers a fault, even if it is unknown which phases of its injection ran. Idempotent. It stops at the first phase that fails, so a
     * fault that is not verified clean still has its recovery timer and its open ledger entry.
     */
    void close(Closer closer) {
        for (RecoverPhase stage : recoverPhases) {
            if (!closer.perform(stage)) {
                closer.left(stage);
                return;
            }
        }
    }
}
