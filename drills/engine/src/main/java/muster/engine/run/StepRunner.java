package muster.engine.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import muster.engine.call.CallCount;
import muster.engine.call.Interval;
import muster.engine.drill.Step;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.fault.Injection;
import muster.engine.fault.InjectionContext;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.plan.ClusterHealth;
import muster.engine.plan.Redundancy;
import muster.engine.plan.TargetResolver;
import muster.engine.run.load.ProbeWorkloads;
import muster.engine.run.load.WorkloadRunner;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.StatusPoller;
import org.jspecify.annotations.Nullable;

/** Runs the steps of a drill in order. However a step ends, its faults are recovered in reverse order. */
final class StepRunner {

    private static final Duration SLICE = Duration.ofMillis(50);

    private static final Duration WARM_POLL = Duration.ofMillis(10);

    /** Enough time for a member whose response is delayed by a busy machine, and for an election with etcd's default timers. */
    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(5);

    /** Nobody compares the times of a run that lasts minutes, so that it can wait for a busy cluster. */
    private static final Duration LONG_RUN_HEALTHY_WITHIN = Duration.ofMinutes(1);

    /** Throws if the evidence can no longer be written, so that the drill stops. */
    interface RecordingCheck {
        void check() throws IOException;
    }

    private final InjectionContext injectionContext;
    private final LiveStats liveStats;
    private final Steadiness steadiness;
    private final WorkloadRunner load;
    private final ProbeWorkloads probes;
    private final BooleanSupplier warm;
    private final BooleanSupplier finished;
    private final RecordingCheck recordingCheck;
    private final ActionRunner actionRunner;
    private final Deque<Member> hit = new ArrayDeque<>();
    private final StoreKind store;
    private final @Nullable ProgramWatch program;
    private int injections;
    private long steadySteps;
    private long steadyStepsPlayed;
    private boolean provoked;
    private boolean changed;

    /**
     * @param program null unless the members are the user's own program
     * @param warm true once the clients of the secondary stores are warmed up
     * @param finished true to end steady steps and faults early
     */
    StepRunner(
            InjectionContext injectionContext,
            StoreKind store,
            @Nullable ProgramWatch program,
            LiveStats liveStats,
            Steadiness steadiness,
            WorkloadRunner load,
            ProbeWorkloads probes,
            BooleanSupplier warm,
            BooleanSupplier finished,
            RecordingCheck recordingCheck) {
        this.store = store;
        this.steadiness = steadiness;
        this.load = load;
        this.probes = probes;
        this.warm = warm;
        this.program = program;
        this.finished = () -> finished.getAsBoolean() || (program != null && program.hopeless());
        this.injectionContext = injectionContext;
        this.liveStats = liveStats;
        this.recordingCheck = recordingCheck;
        this.actionRunner = new ActionRunner(injectionContext, liveStats);
    }

    /**
     * Runs all steps, once the clients are warmed up.
     *
     * @param armed the faults that are not part of the steps
     * @throws InterruptedException if this thread was interrupted; all faults have then been recovered
     */
    void play(List<Step> steps, ArmedFaults armed) throws InterruptedException {
        steadySteps = Step.flatten(steps).filter(Step.Steady.class::isInstance).count();
        while (!load.warm() || !probes.warm() || !warm.getAsBoolean()) {
            pauseUntil(now() + WARM_POLL.toNanos());
        }
        if (Step.flatten(steps).anyMatch(Step.Inject.class::isInstance)) {
            steadiness.requireAnswers(probes);
        }
        if (program != null) {
            pauseUnless(program::started, now() + ProgramWatch.ELECTION_LIMIT.toNanos());
        }
        Deque<Injection> open = new ArrayDeque<>();
        try {
            play(steps.subList(0, armed.step() - 1), 1, "");
            open(armed).forEach(open::push);
            play(steps.subList(armed.step() - 1, steps.size()), armed.step(), "");
        } finally {
            Injection.closeAll(open);
        }
    }

    private List<Injection> open(ArmedFaults armed) throws InterruptedException {
        if (!armed.injected().isEmpty()) {
            if (finished.getAsBoolean()) {
                return List.of();
            }
            requireHealthy(LONG_RUN_HEALTHY_WITHIN);
            changed = true;
            hit.push(armed.injected().getFirst());
        }
        int first = injections + 1;
        injections += armed.faults().size();
        return Injection.open(injectionContext, armed.faults(), armed.injected(), first);
    }

    /** @param first the number of the first step */
    private void play(List<Step> steps, int first, String prefix) throws InterruptedException {
        int number = first - 1;
        for (Step step : steps) {
            number++;
            String place = prefix + number;
            switch (step) {
                case Step.Steady steady -> {
                    if (steadyStepsPlayed == 0) {
                        load.steadyBegins();
                    }
                    steady(place, "steady", steady.length());
                    if (++steadyStepsPlayed == steadySteps) {
                        load.steadyEnds();
                    }
                }
                case Step.Provoke provoke -> provoke(place, provoke.length());
                case Step.Inject inject when targets().hasNoLink(inject) -> play(inject.steps(), 1, place + ".");
                case Step.Inject inject -> inject(place, inject);
                case Step.Perform action -> {
                    requireReadyAtFirst(place);
                    actionRunner.perform(place, action, hit);
                }
                case Step.AwaitRedundancy await -> await(place, await);
            }
        }
    }

    private void steady(String place, String name, Duration length) throws InterruptedException {
        if (program != null && program.skipping()) {
            return;
        }
        steadiness.begin();
        probes.steadyBegins();
        note(new Event.StepStarted(place, name, "%d s".formatted(length.toSeconds())));
        long writes = liveStats.writesAcknowledged();
        long reads = liveStats.readsAcknowledged();
        long functions = liveStats.functionsAnswered();
        long failed = liveStats.failed();
        long began = now();
        pauseUnlessFinished(began + length.toNanos());
        long wrote = liveStats.writesAcknowledged() - writes;
        long read = liveStats.readsAcknowledged() - reads;
        long called = liveStats.functionsAnswered() - functions;
        CallCount calls =
                new CallCount(wrote + read + called + liveStats.failed() - failed, liveStats.failed() - failed);
        Optional<String> problem = steadiness.end();
        // Calls that were sent during a fault may time out after it. The watch judges only those sent in this step.
        String doubt = calls.steady() || !hit.isEmpty() || provoked || problem.isEmpty()
                ? problem.filter(_ -> !changed)
                        .map("not steady (%s)"::formatted)
                        .orElse(null)
                : "not steady, although no fault is active";
        String answered =
                load.callsFunctions() ? "%d calls".formatted(called) : "%d writes, %d reads".formatted(wrote, read);
        String busy = calls.failed() == 0 ? null : steadiness.busyMachine(began).orElse(null);
        note(new Event.StepEnded(
                place,
                calls.calls() == 0 ? "no calls" : "%s, %d failed".formatted(answered, calls.failed()),
                doubt,
                calls.failed(),
                busy));
    }

    private void provoke(String place, Duration length) throws InterruptedException {
        if (finished.getAsBoolean()) {
            return;
        }
        requireReadyAtFirst(place);
        provoked = true;
        note(new Event.StepStarted(place, Event.StepStarted.PROVOKE, "%d s".formatted(length.toSeconds())));
        load.provoke(length);
        try {
            pauseUnlessFinished(now() + length.toNanos());
        } finally {
            load.provoke(null);
        }
        note(new Event.StepEnded(place, "the workload's own fault has ended"));
    }

    private void inject(String place, Step.Inject inject) throws InterruptedException {
        if (program != null && hit.isEmpty()) {
            pauseUnless(program::aimed, now() + ProgramWatch.ELECTION_LIMIT.toNanos());
            program.faultDue(liveStats.view(), place).forEach(this::note);
        }
        if (finished.getAsBoolean()) {
            return;
        }
        requireReadyAtFirst(place);
        LeadershipView view = inspect();
        actionRunner.faultBegins(view);
        TargetResolver targets = targets();
        List<Member> members = targets.resolve(inject.target(), view);

        String names = String.join(", ", members.stream().map(Member::name).toList());
        note(new Event.StepStarted(
                place,
                "inject",
                "%s %s for %d s"
                        .formatted(inject.fault().id(), names, inject.holds().toSeconds())));
        Deque<Injection> open = new ArrayDeque<>();
        try {
            StepFaults faults = StepFaults.of(inject, targets, view, injectionContext.site(), probes.applications());
            probes.predict(inject.fault(), members, view);
            int first = injections + 1;
            injections += members.size();
            Injection.open(injectionContext, faults.all(), first).forEach(open::push);
            long until = now() + inject.holds().toNanos();
            hit.push(members.getFirst());
            play(inject.steps(), 1, place + ".");
            while (now() < until && !finished.getAsBoolean() && !faults.over(liveStats.view())) {
                faults.sustain();
                pauseUntil(Math.min(until, now() + SLICE.toNanos()));
            }
            faults.outcomes().forEach(this::note);
        } finally {
            hit.remove(members.getFirst());
            if (hit.isEmpty()) {
                actionRunner.faultEnds();
            }
            Injection.closeAll(new ArrayDeque<>(open));
        }
        boolean leftOpen = open.stream().anyMatch(Injection::leftOpen);
        note(new Event.StepEnded(place, names + (leftOpen ? " NOT recovered" : " recovered")));
    }

    /**
     * Checks that the cluster is healthy and steady before the first fault or action. The plan checked its health too, but before the operator confirmed the
     * drill and before the load started. Waits for a short time, so that an election in progress can end.
     */
    private void requireReadyAtFirst(String place) throws InterruptedException {
        // With a user's program, failed calls are a finding. Variants are compared on a store that must work.
        if (changed || (program != null && !steadiness.comparesVariants())) {
            changed = true;
            return;
        }
        for (int round = 0; ; round++) {
            if (program == null) {
                requireHealthy(HEALTHY_WITHIN);
            }
            Optional<Duration> again = steadiness.nextRound(round);
            if (again.isEmpty()) {
                steadiness.requireAnswers(probes);
                changed = true;
                return;
            }
            steady(place + (char) ('a' + round), Event.StepStarted.CALM, again.get());
        }
    }

    private void requireHealthy(Duration within) throws InterruptedException {
        long limit = now() + within.toNanos();
        while (true) {
            Optional<String> problem = ClusterHealth.problem(inspect(), store);
            if (problem.isEmpty()) {
                return;
            }
            if (now() > limit) {
                throw new ClusterException(EngineError.CLUSTER_BECAME_UNHEALTHY.with(problem.get()));
            }
            pauseUntil(now() + StatusPoller.PERIOD.toNanos());
        }
    }

    /**
     * Returns the members' status. Waits until every member has one, because the first step of a drill may inject a fault before the first
     * poll ends.
     */
    private LeadershipView inspect() throws InterruptedException {
        long limit = now() + StatusPoller.DEADLINE.toNanos();
        while (liveStats.view().statusSamples().size()
                        < injectionContext.site().members().size()
                && now() < limit) {
            pauseUntil(now() + StatusPoller.PERIOD.toNanos());
        }
        return liveStats.view();
    }

    private void await(String place, Step.AwaitRedundancy await) throws InterruptedException {
        if (program != null && program.hopeless()) {
            return;
        }
        note(new Event.StepStarted(
                place,
                "await",
                "full redundancy within %d s".formatted(await.within().toSeconds())));
        Redundancy redundancy = new Redundancy(injectionContext.site().members(), store);
        long limit = now() + await.within().toNanos();
        long lastMissing = now();
        while (true) {
            long polledNanos = now();
            Redundancy.State state = program == null
                    ? redundancy.judge(liveStats.view())
                    : program.redundancy(
                            liveStats.view(), injectionContext.site().members().size());
            if (state.full()) {
                note(new Event.RedundancyReached(new Interval(lastMissing, now()), state.text()));
                pauseUnless(_ -> probes.failure().isEmpty(), limit);
                probes.failure().map(Event.RedundancyMissed::new).ifPresent(this::note);
                note(new Event.StepEnded(place, state.text()));
                return;
            }
            if (now() > limit) {
                note(new Event.RedundancyMissed(state.text()));
                note(new Event.StepEnded(place, "not reached: " + state.text()));
                return;
            }
            lastMissing = polledNanos;
            pauseUntil(now() + StatusPoller.PERIOD.toNanos());
        }
    }

    private void pauseUnlessFinished(long untilNanos) throws InterruptedException {
        pauseUnless(_ -> false, untilNanos);
    }

    private void pauseUnless(Predicate<LeadershipView> reached, long untilNanos) throws InterruptedException {
        while (now() < untilNanos && !finished.getAsBoolean() && !reached.test(liveStats.view())) {
            pauseUntil(Math.min(untilNanos, now() + SLICE.toNanos()));
        }
    }

    private void pauseUntil(long untilNanos) throws InterruptedException {
        while (true) {
            try {
                recordingCheck.check();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            long left = untilNanos - now();
            if (left <= 0) {
                return;
            }
            Thread.sleep(Duration.ofNanos(Math.min(left, SLICE.toNanos())));
        }
    }

    private TargetResolver targets() {
        return new TargetResolver(injectionContext.site().members(), program != null);
    }

    private void note(Event event) {
        injectionContext.journal().accept(event);
    }

    private long now() {
        return injectionContext.clock().getAsLong();
    }
}
