package muster.engine.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.call.Outcome;
import muster.engine.check.OutageAccount.Cause;
import muster.engine.check.OutageAccount.Stretch;
import muster.engine.check.OutageAccount.Until;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.Evidence.FaultRecord;
import muster.engine.evidence.JournalEntry;
import muster.engine.history.OperationList;
import muster.engine.member.Prediction;
import muster.engine.member.Quorum;

/** Divides the times without an acknowledged write between the fault, the store and Muster, by the steps in the journal. */
public final class OutageAttribution {
    private static final String PROMOTE = "promote";
    private static final Set<String> REBUILDS = Set.of("recover", "restore");
    private static final String ORDERLY_STOP = "stop";

    /** A pause of Muster that is shorter than this part of the store's time is below the precision of a page. */
    private static final int NEGLIGIBLE_PARTS = 10;

    private final Evidence evidence;
    private final OperationList writes;

    /** The recoveries from two primaries. Each stops the losing server, and so interrupts the clients that still use it. */
    private final List<Interval> stops;

    /**
     * An outage with its account.
     *
     * @param gap its bounds leave out Muster's time; its window does not
     */
    public record Attributed(Gap gap, OutageAccount account) {}

    /** The step that let the store go on, and how long after the fault the plan had it. */
    private record Release(Until until, long atNanos, Duration planned) {}

    private OutageAttribution(Evidence evidence) {
        this.evidence = evidence;
        OperationList calls = evidence.calls();
        this.writes = calls.where(calls::mutates);
        this.stops = evidence.faults().stream()
                .filter(this::leavesTwoPrimaries)
                .flatMap(fault -> Stream.ofNullable(fault.recovered()))
                .toList();
    }

    /** Returns the longest outage since the first fault that is not Muster's own; empty if no write was acknowledged. */
    public static Optional<Attributed> of(Evidence evidence) {
        OutageAttribution attribution = new OutageAttribution(evidence);
        List<Gap> gaps = attribution.gaps();
        return gaps.stream()
                .map(gap -> attribution.attribute(gap, gaps))
                .max(Comparator.comparingLong(each -> each.gap().mostNanos()));
    }

    /** True if clients were seen to write to the fault's server after another one was promoted. */
    private boolean leavesTwoPrimaries(FaultRecord fault) {
        Interval injected = fault.injected();
        Interval recovered = fault.recovered();
        if (injected == null || recovered == null) {
            return false;
        }
        return action(Set.of(PROMOTE), new Interval(injected.fromNanos(), recovered.toNanos()))
                .or(() -> Optional.of(injected.fromNanos())
                        .filter(_ -> evidence.facts().prediction() instanceof Prediction.SecondPrimary))
                .map(promoted -> new Interval(promoted, recovered.toNanos()))
                .filter(both -> writes.where(index -> within(writes.returnNanos(index), both)).stream()
                        .anyMatch(write -> write.settled() instanceof Outcome.Acked acked
                                && acked.stamp().member().equals(fault.member())))
                .isPresent();
    }

    /** Returns the longest gap before, within, across the end of, and after each stop, so that none of Muster's hides one of the store. */
    private List<Gap> gaps() {
        long from = evidence.judged().fromNanos();
        TreeSet<Long> cuts = new TreeSet<>();
        for (Interval stop : stops) {
            acknowledgements().filter(at -> at >= stop.fromNanos()).min().ifPresent(cuts::add);
            acknowledgements().filter(at -> at <= stop.toNanos()).max().ifPresent(cuts::add);
            acknowledgements().filter(at -> at > stop.toNanos()).min().ifPresent(cuts::add);
        }
        List<Gap> gaps = new ArrayList<>();
        for (long cut : cuts.tailSet(from)) {
            Gaps.longest(
                            writes.where(index -> writes.sentNanos(index) <= cut),
                            new Interval(from, cut),
                            evidence::stallNanosAt)
                    .filter(gap -> !gap.open())
                    .ifPresent(gaps::add);
            from = cut + 1;
        }
        Gaps.longest(writes, new Interval(from, Long.MAX_VALUE), evidence::stallNanosAt)
                .ifPresent(gaps::add);
        return gaps;
    }

    private LongStream acknowledgements() {
        return IntStream.range(0, writes.size()).filter(writes::acknowledged).mapToLong(writes::returnNanos);
    }

    private Attributed attribute(Gap gap, List<Gap> all) {
        Interval window = gap.window();
        Optional<Stretch> stop = stopped(gap);
        Optional<Release> release = stop.isPresent() ? Optional.empty() : release(window);
        long resumed = stop.map(each -> each.time().toNanos())
                .or(() -> release.map(Release::atNanos))
                .orElse(window.fromNanos());
        long due = release.map(step -> dueNanos(step, window)).orElse(window.fromNanos());
        List<Stretch> stretches = Stream.concat(
                        Stream.of(
                                new Stretch(Cause.FAULT, new Interval(window.fromNanos(), due)),
                                stop.orElseGet(() -> new Stretch(Cause.MUSTER_LATE, new Interval(due, resumed))),
                                new Stretch(Cause.STORE, new Interval(resumed, window.toNanos()))),
                        all.stream()
                                .filter(other ->
                                        !other.equals(gap) && other.mostNanos() > Prediction.NO_GAP_LIMIT.toNanos())
                                .flatMap(other -> stopped(other).stream()))
                .filter(stretch -> stretch.time().widthNanos() > 0)
                .sorted(Comparator.comparingLong(stretch -> stretch.time().fromNanos()))
                .toList();
        long own = window.toNanos() - resumed;
        long least = Math.max(0, gap.leastNanos() - (resumed - due));
        long most = stop.isPresent() ? Math.max(least, own) : gap.mostNanos() - (resumed - due);
        long stall = evidence.stallNanosAt(window.toNanos());
        long storeLeast = release.isEmpty() ? least : stall * NEGLIGIBLE_PARTS <= own ? own : Math.max(0, own - stall);
        long storeMost = release.isEmpty() ? most : own;
        return new Attributed(
                new Gap(gap.attempts(), window, least, most, gap.first(), gap.ended()),
                new OutageAccount(
                        release.map(Release::until).orElse(Until.ITSELF),
                        least,
                        gap.open() ? null : most,
                        storeLeast,
                        gap.open() ? null : storeMost,
                        stretches));
    }

    /** A gap that began before a stop is not excused by it. */
    private Optional<Stretch> stopped(Gap gap) {
        long from = gap.window().fromNanos();
        return stops.stream()
                .filter(stop -> within(from, stop))
                .findFirst()
                .map(stop -> new Stretch(
                        Cause.MUSTER_RECOVERING,
                        new Interval(from, Math.min(stop.toNanos(), gap.window().toNanos()))));
    }

    /** Only the plan knows whether writes must wait for a step. If they need not, a step during the outage excuses nothing. */
    private Optional<Release> release(Interval window) {
        Optional<Long> promoted = action(Set.of(PROMOTE), window);
        return switch (evidence.facts().prediction()) {
            case Prediction.Promotion plan -> promoted.map(at -> new Release(Until.PROMOTION, at, plan.ordered()));
            case Prediction.UntilRecovery plan ->
                promoted.map(at -> new Release(Until.PROMOTION, at, plan.held()))
                        .or(() -> action(REBUILDS, window)
                                .or(() -> recovery(window))
                                .map(at -> new Release(Until.RECOVERY, at, plan.held())));
            default -> Optional.empty();
        };
    }

    /** Returns the start of the recovery that gave the quorum back; without a quorum, of the last one that writes waited for. */
    private Optional<Long> recovery(Interval window) {
        int voters = evidence.facts().members().size();
        int needed = QuorumLoss.of(evidence)
                .map(loss ->
                        new Quorum(voters, voters).needed() - loss.survivors().size())
                .orElse(Integer.MAX_VALUE);
        return evidence.faults().stream()
                .flatMap(fault -> Stream.ofNullable(fault.recovered()))
                .map(Interval::fromNanos)
                .filter(at -> within(at, window))
                .sorted()
                .limit(needed)
                .reduce((_, later) -> later);
    }

    /** The plan's wait counts from the moment at which the fault took effect. The length of an orderly stop is up to the server. */
    private long dueNanos(Release step, Interval window) {
        long effective = Long.MIN_VALUE;
        for (FaultRecord fault : evidence.faults()) {
            Interval injected = fault.injected();
            if (injected != null && injected.fromNanos() < step.atNanos()) {
                effective = fault.fault().equals(ORDERLY_STOP)
                        ? injected.toNanos()
                        : Math.clamp(window.fromNanos(), injected.fromNanos(), injected.toNanos());
            }
        }
        return Math.clamp(effective + step.planned().toNanos(), window.fromNanos(), step.atNanos());
    }

    private Optional<Long> action(Set<String> names, Interval time) {
        return evidence.journal().stream()
                .filter(entry -> entry.event() instanceof Event.ActionStarted started
                        && names.contains(started.action())
                        && within(entry.atNanos(), time))
                .map(JournalEntry::atNanos)
                .findFirst();
    }

    private static boolean within(long nanos, Interval time) {
        return nanos >= time.fromNanos() && nanos < time.toNanos();
    }
}
