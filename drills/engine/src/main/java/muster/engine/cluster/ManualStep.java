package muster.engine.cluster;

/** A person who does by hand what no script can do on a node. */
@FunctionalInterface
public interface ManualStep {

    /**
     * Prompts for a manual step and waits until the person confirms it. It also returns when nobody can answer any more, because the caller
     * verifies the effect of the step and does not rely on the confirmation.
     *
     * @param what the instruction, such as {@code switch off n2 now}
     * @throws InterruptedException if this thread is interrupted
     */
    void ask(String what) throws InterruptedException;

    /** Returns a step that prompts nobody and returns at once. */
    static ManualStep unattended() {
        return what -> {};
    }
}
