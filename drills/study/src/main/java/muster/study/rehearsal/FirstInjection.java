package muster.study.rehearsal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;

/** Waits for the first injection of a running drill, and for the faults that are injected into the same members meanwhile. */
public final class FirstInjection implements Consumer<JournalEntry> {

    private final CountDownLatch effective;
    private final List<String> members = new ArrayList<>();
    private final boolean provoked;
    private volatile boolean ended;

    public FirstInjection(Drill drill) {
        provoked = !drill.steps(Step.Provoke.class).isEmpty();
        effective = new CountDownLatch(
                provoked
                        ? 1
                        : drill.injects().stream()
                                .findFirst()
                                .map(first -> 1
                                        + (int) first.steps().stream()
                                                .filter(Step.Inject.class::isInstance)
                                                .count())
                                .orElse(0));
    }

    @Override
    public synchronized void accept(JournalEntry entry) {
        if (entry.event() instanceof Event.FaultIntended intended) {
            members.add(intended.member());
        } else if (provoked
                ? entry.event() instanceof Event.StepStarted step && step.name().equals(Event.StepStarted.PROVOKE)
                : entry.event() instanceof Event.FaultVerified) {
            effective.countDown();
        }
    }

    /** Ends the wait, because the drill is over. */
    public void end() {
        ended = effective.getCount() > 0;
        while (effective.getCount() > 0) {
            effective.countDown();
        }
    }

    /**
     * Waits until every fault is effective.
     *
     * @return false if the drill ended before that
     */
    public boolean await() throws InterruptedException {
        effective.await();
        return !ended;
    }

    /** Returns the members that have a fault so far. */
    public synchronized List<String> members() {
        return List.copyOf(members);
    }
}
