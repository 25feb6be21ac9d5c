package muster.engine.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.check.node.FaultPeriod;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFacts;
import muster.engine.member.StatusSample;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code muster elections}: how long a cluster was without a leader after each kill of its leader.
 *
 * @param servers what ran, such as {@code etcd 3.5.16}
 * @param exit the highest exit code of its runs
 * @param kills how many kills there were; those without a new leader have no time
 * @param millis the measured times, sorted
 * @param resolutionMillis the median uncertainty of one of them
 * @param splitVotes how many of them took more than one term
 * @param predicted the timers from which the prediction follows; null if they are not known
 * @param runs the names of the runs with the evidence
 */
public record ElectionTimes(
        String servers,
        int members,
        int exit,
        int kills,
        List<Long> millis,
        long resolutionMillis,
        int splitVotes,
        @Nullable Timeouts predicted,
        List<String> runs) {
    private static final int PHASES = 20;

    /** A follower stands for election at a random time between two bounds after the last heartbeat. */
    public record Timeouts(long heartbeatMillis, long leastMillis, long mostMillis) {
        /** Returns those of etcd, which draws from [E, 2E). */
        public static Timeouts of(Timers timers) {
            return new Timeouts(
                    timers.heartbeat().toMillis(),
                    timers.election().toMillis(),
                    2 * timers.election().toMillis());
        }

        /** Returns the probability that one of the followers has timed out this long after a kill between two heartbeats. */
        public double probability(double afterMillis, int followers) {
            return IntStream.range(0, PHASES)
                    .mapToDouble(phase -> afterMillis + heartbeatMillis * (phase + 0.5) / PHASES)
                    .map(silence -> 1
                            - Math.pow(
                                    1
                                            - Math.clamp(
                                                    (silence - leastMillis) / Math.max(1, mostMillis - leastMillis),
                                                    0,
                                                    1),
                                    followers))
                    .average()
                    .orElseThrow();
        }

        /** Returns the first millisecond at which {@link #probability} reaches a share. */
        public long quantile(double share, int followers) {
            return LongStream.rangeClosed(0, mostMillis)
                    .filter(time -> probability((double) time, followers) >= Math.clamp(share, 1e-9, 1))
                    .findFirst()
                    .orElse(mostMillis);
        }
    }

    /** Measures the kills of at least one run, each of whose faults killed the leader. */
    public static ElectionTimes of(List<Evidence> evidence, int exit, @Nullable Timeouts predicted) {
        List<Election> all = new ArrayList<>();
        int kills = 0;
        for (Evidence run : evidence) {
            List<StatusSample> samples = run.statusSamples().stream()
                    .sorted(Comparator.comparingLong(StatusSample::answeredNanos))
                    .toList();
            for (FaultPeriod kill : FaultPeriod.of(run)) {
                kills++;
                election(samples, kill).ifPresent(all::add);
            }
        }
        RunFacts facts = evidence.getFirst().facts();
        return new ElectionTimes(
                facts.servers(facts.kind().product()),
                facts.members().size(),
                exit,
                kills,
                all.stream().map(Election::millis).sorted().toList(),
                all.stream()
                        .map(Election::uncertaintyMillis)
                        .sorted()
                        .skip(all.size() / 2)
                        .findFirst()
                        .orElse(0L),
                (int) all.stream().filter(election -> election.terms() > 1).count(),
                predicted,
                evidence.stream().map(run -> run.facts().run()).toList());
    }

    private record Election(long millis, long uncertaintyMillis, long terms) {}

    /** Each end lies between two status samples of one member. */
    private static Optional<Election> election(List<StatusSample> samples, FaultPeriod kill) {
        Map<String, StatusSample> previous = new HashMap<>();
        Interval death = null;
        long term = 0;
        for (StatusSample sample : samples) {
            StatusSample before = previous.put(sample.member(), sample);
            StatusSample.MemberState state = sample.state();
            if (before == null
                    || sample.answeredNanos() < kill.fromNanos()
                    || sample.askedNanos() > kill.untilNanos()) {
                continue;
            }
            Interval change = new Interval(before.askedNanos(), sample.answeredNanos());
            if (kill.members().contains(sample.member())) {
                if (death == null && state == null && before.state() != null) {
                    death = new Interval(Math.max(change.fromNanos(), kill.fromNanos()), change.toNanos());
                    term = before.state().term();
                }
            } else if (death != null
                    && state != null
                    && state.role() == StatusSample.Role.LEADER
                    && state.term() > term) {
                return Optional.of(new Election(
                        Math.max(0, change.fromNanos() + change.toNanos() - death.fromNanos() - death.toNanos())
                                / 2_000_000,
                        (change.widthNanos() + death.widthNanos()) / 2_000_000,
                        state.term() - term));
            }
        }
        return Optional.empty();
    }

    /** Returns the measured time below which this share lies, by the nearest rank. There must be one. */
    public long quantile(double share) {
        return millis.get(Math.max(0, (int) Math.ceil(share * millis.size()) - 1));
    }

    /** Says in one sentence what was measured. */
    public String sentence() {
        if (millis.isEmpty()) {
            return kills == 0
                    ? "No leader was seen, so none was killed."
                    : "No new leader followed %s.".formatted(Quantities.count(kills, "kill"));
        }
        return "After %s, %s had no leader for %d ms in the median%s, and for %d ms at most; %s.%s"
                .formatted(
                        Quantities.count(millis.size(), "kill"),
                        servers,
                        quantile(0.5),
                        predicted == null ? "" : " (predicted: %d ms)".formatted(predicted.quantile(0.5, members - 1)),
                        millis.getLast(),
                        splitVotes == 0 ? "no vote split" : "%d took more than one term".formatted(splitVotes),
                        kills == millis.size()
                                ? ""
                                : " No new leader was seen after %d more.".formatted(kills - millis.size()));
    }

    /** Returns rows of a name, the measured time and the predicted one. */
    public List<List<String>> table() {
        return millis.isEmpty()
                ? List.of()
                : Stream.of(0, 10, 50, 90, 99, 100)
                        .map(percent -> List.of(
                                percent == 0 ? "shortest" : percent == 100 ? "longest" : percent + "%",
                                quantile(percent / 100.0) + " ms",
                                predicted == null
                                        ? "-"
                                        : (percent == 100
                                                        ? predicted.mostMillis()
                                                        : predicted.quantile(percent / 100.0, members - 1))
                                                + " ms"))
                        .toList();
    }
}
