package muster.engine.fault;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * An open fault. Closing it reverts the fault, verifies that the node is clean, clears the recovery timer and marks the ledger entry as
 * recovered. It does so whatever failed before, and an interrupt does not stop it.
 */
public final class Injection implements AutoCloseable {

    private static final int MOST_IN_TURN = 7;

    private final InjectionContext injectionContext;
    private final NodeFault fault;
    /** The fault as the node and the ledger see it. */
    private final NodeFault sent;

    private final Ledger.Intent intent;
    private final NodeGuard guard;
    private final Shell witness;
    private final FaultRecovery faultRecovery;
    /** The nodes that a person switches off after this injection, and on before its recovery; empty for none. */
    private final String switched;

    private boolean closed;

    private Injection(InjectionContext injectionContext, NodeFault fault, int number, String switched)
            throws InterruptedException {
        this.switched = switched;
        this.injectionContext = injectionContext;
        this.fault = fault;
        this.sent = injectionContext.unannounced() ? fault.concealed() : fault;
        this.intent = new Ledger.Intent(
                injectionContext.run(),
                number,
                injectionContext.site().name(),
                injectionContext.site().instanceId(),
                fault.member().node(),
                sent.fault(),
                sent.member().name(),
                sent.scripts().recover().text(),
                sent.scripts().verifyRecovered().text(),
                Instant.now().plus(fault.recoversWithin()),
                injectionContext.site().machineId(fault.member().node()).orElse(null));
        this.guard = new NodeGuard(injectionContext.site(), intent.node());
        this.witness = witness(fault.order(), injectionContext.site().shell(intent.node()));
        this.faultRecovery = new FaultRecovery(
                injectionContext.site(),
                injectionContext.ledger(),
                intent,
                injectionContext.journal(),
                injectionContext.clock());
        faultRecovery.awaitNode(fault.unreachableFor());
        if (!switched.isEmpty()) {
            faultRecovery.byHand(injectionContext.site().manualStep(), "switch %s on again now".formatted(switched));
        }
    }

    /**
     * Injects faults that belong together. The phases are: write the intents to the ledger, set the recovery timers on the nodes, read them
     * back, inject, verify the effect. Each phase writes an event. Each phase ends for all faults before the next one begins, so no fault
     * is injected before every node has its recovery timer.
     *
     * @param first the number of the first fault within the run; the others are numbered consecutively
     * @return the open faults in order, including ineffective ones, because they must be reverted too
     * @throws ClusterException if a node refused or a command failed; the faults have then been reverted
     * @throws InterruptedException if this thread was interrupted; the faults have then been reverted
     */
    public static List<Injection> open(InjectionContext injectionContext, List<NodeFault> faults, int first)
            throws InterruptedException {
        return open(
                injectionContext, faults, faults.stream().map(NodeFault::member).toList(), first);
    }

    /**
     * Injects some faults, and only sets the recovery timers of the others, which cause no events. So nobody can tell from the timers which
     * node an unannounced fault will affect.
     *
     * @param faults all of them, in an order that does not depend on which are injected
     * @param injected the members whose faults are injected
     * @param first the number of the first fault within the run; the others are numbered consecutively
     * @return the entries to close, as from {@link #open(InjectionContext, List, int)}
     * @throws ClusterException if a node refused or a command failed; the faults have then been reverted
     * @throws InterruptedException if this thread was interrupted; the faults have then been reverted
     */
    public static List<Injection> open(
            InjectionContext injectionContext, List<NodeFault> faults, List<Member> injected, int first)
            throws InterruptedException {
        List<Injection> injections = new ArrayList<>();
        List<InjectionProtocol.Part> parts = new ArrayList<>();
        // Nodes lose and regain their power together. The last fault is injected last, and recovered first.
        List<String> byHand = faults.stream()
                .filter(NodeFault::byHand)
                .map(fault -> fault.member().node())
                .toList();
        for (NodeFault fault : faults) {
            boolean asks = fault.byHand() && fault.member().node().equals(byHand.getLast());
            boolean injects = injected.contains(fault.member());
            Injection injection = new Injection(
                    injects ? injectionContext : injectionContext.withoutEvents(),
                    fault,
                    first + injections.size(),
                    asks ? String.join(", ", byHand) : "");
            injections.add(injection);
            parts.add(new InjectionProtocol.Part(
                    phase -> {
                        if (injects || phase.compareTo(InjectPhase.INJECT) < 0) {
                            injection.perform(phase);
                        }
                    },
                    injection.faultRecovery));
        }
        InjectionProtocol.STANDARD.open(parts, manyNodes(injections));
        return injections;
    }

    /** True for more faults than a cluster of servers has members, if they have a node each and need nothing but that node. */
    private static boolean manyNodes(Collection<Injection> all) {
        return all.size() > MOST_IN_TURN
                && all.stream()
                                .map(Injection::nodeFault)
                                .filter(each -> each.order() == null
                                        && !each.byHand()
                                        && each.unreachableFor().isZero())
                                .map(each -> each.member().node())
                                .distinct()
                                .count()
                        == all.size();
    }

    /** The fault and its node. */
    public NodeFault nodeFault() {
        return fault;
    }

    /**
     * Reverts the fault, verifies that the node is clean, clears the recovery timer and marks the ledger entry as recovered. Idempotent. If
     * the fault cannot be reverted or verified, this writes {@link Event.RecoveryFailed} and leaves the ledger entry open; the node retries
     * on its own from the deadline on.
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        InjectionProtocol.STANDARD.close(faultRecovery);
        faultRecovery.throwFailure();
    }

    /** True if {@link #close} could not recover it. */
    public boolean leftOpen() {
        return faultRecovery.leftOpen();
    }

    private void perform(InjectPhase phase) throws InterruptedException {
        switch (phase) {
            case INTEND -> intend();
            case ARM ->
                require(guard.arm(intent.id(), injectionContext.token(), sent), "its recovery could not be armed");
            case READ_BACK -> readBack();
            case INJECT -> inject();
            case PROVE -> prove();
        }
    }

    private void intend() {
        injectionContext.ledger().intend(intent);
        injectionContext
                .journal()
                .accept(new Event.FaultIntended(
                        intent.injection(),
                        fault.fault(),
                        intent.member(),
                        intent.node(),
                        fault.scripts().recover().text()));
    }

    private void readBack() throws InterruptedException {
        Shell.Result armed = require(guard.armed(intent.id()), "its recovery is not armed");
        injectionContext
                .journal()
                .accept(new Event.FaultArmed(intent.injection(), fault.recoversWithin(), armed.describe()));
    }

    private void inject() throws InterruptedException {
        long before = injectionContext.clock().getAsLong();
        var _ = require(
                guard.inject(
                        intent.id(), injectionContext.token(), sent.scripts().inject()),
                "the manual step was not confirmed");
        if (fault.order() != null) {
            var _ = fault.order().send();
        }
        if (!switched.isEmpty()) {
            injectionContext.site().manualStep().ask("switch off %s now".formatted(switched));
        }
        injectionContext
                .journal()
                .accept(new Event.FaultInjected(
                        intent.injection(),
                        new Interval(before, injectionContext.clock().getAsLong())));
    }

    private void prove() throws InterruptedException {
        ShellCommand command = sent.scripts().verifyInjected();
        boolean nodeGoesDown = fault.unreachableFor().isPositive();
        PollResult poll = nodeGoesDown
                ? PollResult.awaitGone(witness, command, injectionContext.clock())
                : PollResult.awaitEffect(witness, command, injectionContext.clock());
        if (!poll.holds()) {
            injectionContext.journal().accept(new Event.FaultIneffective(intent.injection(), poll.evidence()));
            return;
        }
        if (!nodeGoesDown) {
            // A fault that takes its node down ends when the node returns, so its effect is not tested again before
            // recovery.
            faultRecovery.setEffectCheck(witness, command);
        }
        injectionContext.journal().accept(new Event.FaultVerified(intent.injection(), poll.taken(), poll.evidence()));
    }

    /** For a fault with a request to the servers' manager, the node's answer is not enough: the manager must confirm it too. */
    private static Shell witness(@Nullable ManagerRequest request, Shell shell) {
        if (request == null) {
            return shell;
        }
        return (command, limit) -> {
            Shell.Result seen = shell.run(command, limit);
            if (!seen.ok()) {
                return seen;
            }
            Shell.Result reply = request.done();
            return new Shell.Result(reply.exit(), "%s; %s".formatted(seen.describe(), reply.describe()), reply.err());
        };
    }

    private Shell.Result require(Shell.Result result, String otherwise) {
        if (result.ok()) {
            return result;
        }
        String what = "%s of %s failed".formatted(fault.fault(), intent.member());
        String why = guard.why(result);
        throw new ClusterException(EngineError.RECOVERY_FAILED.with(what, why.isBlank() ? otherwise : why));
    }

    /** Closes and removes all, from the top of the stack, even if one fails. Then throws the last failure. */
    public static void closeAll(Deque<Injection> open) {
        if (manyNodes(open)) {
            List<Injection> all = List.copyOf(open);
            open.clear();
            ConcurrentTurns.take(all, Injection::close);
        }
        RuntimeException failure = null;
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
