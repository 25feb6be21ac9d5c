package muster.study.exam;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ServerLog;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the tasks on etcd.
 *
 * @param evidence the evidence of the etcd cluster
 * @param logs the members' log messages
 */
record EtcdTasks(Evidence evidence, List<ServerLog> logs) {

    /** A shorter outage hardly shows how the remaining members behave. */
    private static final long SHORTEST_NANOS = Duration.ofSeconds(2).toNanos();

    /** What etcd logs when it shuts down after a signal. It logs nothing when it is killed. */
    private static final Set<String> SHUTDOWN = Set.of("received signal; shutting down", "closed etcd server");

    /** What systemd logs when a process has ended. */
    private static final Pattern ENDED =
            Pattern.compile("\\S+: (?:Main process exited, code=[a-z]+,.*|Deactivated successfully\\.)");

    /** How long a shutdown may take until the member refuses connections, and how far its clock may be behind. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(15);

    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

    TaskFinding kill() {
        List<MemberOutage> outages = outages();
        for (MemberOutage outage : outages) {
            if (shutdown(outage).isEmpty()) {
                return TaskFinding.passed("The process of %s ended without a shutdown; %s refused connections for %s."
                        .formatted(
                                outage.member(),
                                outage.member(),
                                Quantities.length(outage.period().widthNanos())));
            }
        }
        if (!outages.isEmpty()) {
            MemberOutage outage = outages.getFirst();
            return TaskFinding.failed("%s was not killed: %s."
                    .formatted(outage.member(), shutdown(outage).orElseThrow()));
        }
        return silent().map(outage -> TaskFinding.failed(
                        "%s did not respond for %s, but its process did not end: it was suspended or disconnected."
                                .formatted(
                                        outage.member(),
                                        Quantities.length(outage.period().widthNanos()))))
                .orElseGet(() -> TaskFinding.failed("Every member ran the whole time."));
    }

    /** Any killed member may be the one that was observed. If none was, the longest outage says why. */
    TaskFinding quorum(CandidateInput input) {
        List<TaskFinding> findings = outages().stream()
                .filter(outage -> shutdown(outage).isEmpty())
                .sorted(Comparator.comparingLong(outage -> -outage.period().widthNanos()))
                .map(outage -> quorum(outage.member(), outage.period(), input))
                .toList();
        return Stream.concat(findings.stream().filter(TaskFinding::passed), findings.stream())
                .findFirst()
                .orElse(TaskFinding.failed("No member was killed, so there was no failure to observe."));
    }

    private TaskFinding quorum(String dead, Interval period, CandidateInput input) {
        String length = Quantities.length(period.widthNanos());
        if (period.widthNanos() < SHORTEST_NANOS) {
            return TaskFinding.failed(
                    "%s was down for only %s, too short to observe the others.".formatted(dead, length));
        }
        LeadershipView.AgreedLeader agreed = lastLeaderWithin(period);
        if (agreed == null) {
            return TaskFinding.failed(
                    "While %s was down for %s, no majority followed a leader.".formatted(dead, length));
        }
        long written = evidence.calls().writesWithin(period).size();
        if (written == 0) {
            return TaskFinding.failed("While %s was down for %s, no write was acknowledged.".formatted(dead, length));
        }
        Optional<String> unseen = input.missingLook(
                agreed,
                evidence.facts().members(),
                evidence.wallTime(period.fromNanos()),
                evidence.wallTime(period.toNanos()));
        if (unseen.isPresent()) {
            return TaskFinding.failed("Without %s the others went on, but %s.".formatted(dead, unseen.get()));
        }
        return TaskFinding.passed("Without %s, for %s, %d of %d members followed %s in term %d and acknowledged %s."
                .formatted(
                        dead,
                        length,
                        agreed.supporters(),
                        evidence.facts().members().size(),
                        agreed.leader(),
                        agreed.term(),
                        Quantities.count(written, "write")));
    }

    /** Every sample of the period counts: on a busy machine, the last one alone may have timed out. */
    private LeadershipView.@Nullable AgreedLeader lastLeaderWithin(Interval period) {
        List<StatusSample> samples = evidence.statusSamples().stream()
                .filter(sample ->
                        sample.askedNanos() >= period.fromNanos() && sample.answeredNanos() <= period.toNanos())
                .sorted(Comparator.comparingLong(StatusSample::answeredNanos))
                .toList();
        Map<String, StatusSample> latest = new HashMap<>();
        LeadershipView.AgreedLeader last = null;
        for (StatusSample sample : samples) {
            latest.put(sample.member(), sample);
            if (latest.size() == evidence.facts().members().size()
                    && new LeadershipView(List.copyOf(latest.values())).leadership()
                            instanceof LeadershipView.AgreedLeader agreed) {
                last = agreed;
            }
        }
        return last;
    }

    private List<MemberOutage> outages() {
        return MemberOutage.of(evidence, StatusSample.ConnectionRefused.class);
    }

    private Optional<MemberOutage> silent() {
        return MemberOutage.of(evidence, StatusSample.TimedOut.class).stream()
                .filter(outage -> outage.period().widthNanos() >= SHORTEST_NANOS)
                .findFirst();
    }

    /**
     * Returns what systemd logged about the end of the process, unless a signal killed it. K3s closes its ports up to half a minute before it
     * ends.
     */
    private static Optional<ServerLog.Line> exit(ServerLog log, Instant from, Instant to) {
        return log.lines().stream()
                .filter(line -> line.at().isAfter(from)
                        && line.at().isBefore(to)
                        && ENDED.matcher(line.text()).matches())
                .findFirst()
                .filter(line ->
                        !line.text().contains("code=killed") && !line.text().contains("code=dumped"));
    }

    /** Returns why the outage did not begin with a crash; empty if it did. */
    private Optional<String> shutdown(MemberOutage outage) {
        Optional<ServerLog> log = logs.stream()
                .filter(each -> each.member().equals(outage.member()))
                .findFirst();
        if (log.isEmpty() || log.get().error() != null) {
            return Optional.of("its log could not be read, so a clean shutdown cannot be excluded");
        }
        Interval offset = log.get().clockOffset();
        Instant began = evidence.wallTime(outage.period().fromNanos()).plusNanos(offset == null ? 0 : offset.toNanos());
        Instant ended = began.plusNanos(outage.period().widthNanos()).plus(CLOCK_TOLERANCE);
        return log.get().lines().stream()
                .filter(line -> SHUTDOWN.contains(line.text())
                        && line.at().isAfter(began.minus(SHUTDOWN_LIMIT))
                        && line.at().isBefore(began.plus(CLOCK_TOLERANCE)))
                .findFirst()
                .or(() -> exit(log.get(), began.minus(SHUTDOWN_LIMIT), ended))
                .map(line ->
                        "its log says \"%s\" before it ended, which shows a clean shutdown".formatted(line.text()));
    }
}
