package muster.engine.fault;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import muster.engine.call.Interval;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.evidence.Event;
import org.jspecify.annotations.Nullable;

/**
 * Recovers one fault from its ledger entry. The drill that injected the fault uses it, and so does a later process after a crash. Recovery
 * continues even if an event cannot be written to the journal.
 */
final class FaultRecovery implements InjectionProtocol.Closer {

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Ledger ledger;
    private final Ledger.Intent intent;
    private final Consumer<Event> journal;
    private final LongSupplier clock;
    private final NodeGuard guard;
    private final Shell shell;
    private Duration away = Duration.ZERO;
    private ManualStep manualStep = ManualStep.unattended();
    private String instruction = "";
    private boolean asked;
    private boolean leftOpen;
    private long giveUp = Long.MIN_VALUE;
    private @Nullable ShellCommand effectCheck;
    private Shell witness;
    private @Nullable String settled;
    private String evidence = "";
    private @Nullable RuntimeException failure;

    FaultRecovery(Site site, Ledger ledger, Ledger.Intent intent, Consumer<Event> journal, LongSupplier clock) {
        this.ledger = ledger;
        this.intent = intent;
        this.journal = journal;
        this.clock = clock;
        this.guard = new NodeGuard(site, intent.node());
        this.shell = site.shell(intent.node());
        this.witness = shell;
    }

    /** Allows for a node that the fault takes down: recovery waits up to this long for the node to return. */
    void awaitNode(Duration longest) {
        away = longest;
    }

    /** Recovery needs a manual step: prompts this person for it. */
    void byHand(ManualStep person, String what) {
        manualStep = person;
        instruction = what;
    }

    /** The fault was effective. The same command tests just before recovery whether it still is. */
    void setEffectCheck(Shell asked, ShellCommand command) {
        witness = asked;
        effectCheck = command;
    }

    boolean leftOpen() {
        return leftOpen;
    }

    /** Throws the exception that prevented an event from being written. To be called once the fault is closed. */
    void throwFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public boolean perform(RecoverPhase phase) {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return attempt(phase);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void left(RecoverPhase phase) {
        leftOpen = true;
        note(new Event.RecoveryFailed(intent.injection(), evidence, intent.recover()));
    }

    private boolean attempt(RecoverPhase phase) throws InterruptedException {
        try {
            return switch (phase) {
                case HELD -> held();
                case RECOVER -> heal();
                case VERIFY -> verify();
                case DISARM -> disarm();
                case CLOSE_ENTRY -> markRecovered();
            };
        } catch (ClusterException e) {
            evidence = String.valueOf(e.getMessage());
            // A failed check before recovery does not matter, and a recovery command without an answer may have
            // succeeded. The verification that follows decides.
            return phase == RecoverPhase.HELD || phase == RecoverPhase.RECOVER;
        }
    }

    private boolean held() throws InterruptedException {
        if (effectCheck == null) {
            return true;
        }
        PollResult poll = PollResult.once(witness, effectCheck, clock);
        if (!poll.holds()) {
            note(new Event.FaultEndedEarly(intent.injection(), poll.evidence()));
        }
        return true;
    }

    private boolean heal() throws InterruptedException {
        note(new Event.RecoveryStarted(intent.injection()));
        askOnce();
        long before = clock.getAsLong();
        giveUp = before + away.toNanos();
        Shell.Result result = recoverWhenReachable();
        note(new Event.FaultRecovered(intent.injection(), new Interval(before, clock.getAsLong())));
        if (result.exit() == NodeGuard.SETTLED) {
            settled = result.describe();
            return true;
        }
        evidence = result.ok() ? "" : "the recovery command failed: " + result.errorText();
        return true;
    }

    /** Prompts at most once. An interrupt ends the prompt; the next step waits for the node itself. */
    private void askOnce() throws InterruptedException {
        if (!asked) {
            asked = true;
            manualStep.ask(instruction);
        }
    }

    private Shell.Result recoverWhenReachable() throws InterruptedException {
        while (true) {
            try {
                return guard.recover(intent.id(), ShellCommand.recorded(intent.recover()));
            } catch (ClusterException e) {
                if (clock.getAsLong() >= giveUp) {
                    throw e;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    private boolean verify() throws InterruptedException {
        if (settled != null) {
            note(new Event.RecoveryVerified(intent.injection(), settled));
            return true;
        }
        PollResult poll = verifyWhenReachable();
        if (poll.holds()) {
            note(new Event.RecoveryVerified(intent.injection(), poll.evidence()));
            return true;
        }
        evidence = evidence.isEmpty() ? poll.evidence() : "%s; %s".formatted(evidence, poll.evidence());
        return false;
    }

    /** A node that shuts down slowly still answers the recovery command, or ends it, and is unreachable only afterwards. */
    private PollResult verifyWhenReachable() throws InterruptedException {
        while (true) {
            try {
                return PollResult.await(
                        shell, ShellCommand.recorded(intent.verifyRecovered()), clock, guard.returnsWithin());
            } catch (ClusterException e) {
                if (clock.getAsLong() >= giveUp) {
                    throw e;
                }
                Thread.sleep(PAUSE);
                var _ = recoverWhenReachable();
            }
        }
    }

    private boolean disarm() throws InterruptedException {
        Shell.Result result = guard.disarm(intent.id());
        if (result.ok()) {
            note(new Event.FaultDisarmed(intent.injection(), result.describe()));
            return true;
        }
        evidence = "clean, but its recovery timer is still armed: " + result.describe();
        return false;
    }

    private boolean markRecovered() {
        try {
            ledger.markRecovered(new Ledger.Recovered(intent.run(), intent.injection()));
        } catch (UncheckedIOException e) {
            // Does not throw, because other open faults must still be recovered.
            evidence = "its node is clean, but the ledger cannot be written: %s"
                    .formatted(Objects.requireNonNull(e.getCause()).getMessage());
            return false;
        }
        note(new Event.FaultClosed(intent.injection()));
        return true;
    }

    private void note(Event event) {
        try {
            journal.accept(event);
        } catch (RuntimeException e) {
            failure = e;
        }
    }
}
