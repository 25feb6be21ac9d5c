package muster.engine.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.check.CheckFigures;
import muster.engine.check.OutageAccount;
import muster.engine.check.Verdict;
import muster.engine.evidence.RunFacts;
import muster.engine.json.SchemaName;
import muster.engine.workload.VariantComparison;
import org.jspecify.annotations.Nullable;

/**
 * The result of analyzing one run's evidence; {@code report.json} contains this record. All nanoseconds count from the run's time zero
 * unless a component says otherwise.
 *
 * @param schema {@link #SCHEMA}
 * @param exit 0 if all checks hold, 1 if one is broken, 2 if one is undecided, 3 if the run failed, 4 if a fault is not recovered, 129, 130
 *     or 143 if the run was interrupted and its faults recovered
 * @param sentence the headline: what the system gave up under stress, in one sentence of at most 20 words
 * @param facts what was known at the start
 * @param zeroNanos the time from which charts and phases count: the start of the first inject command, or of the inferred fault
 * @param endNanos the end of the run
 * @param fault the time with an open fault; null if there was none. For {@code observe} it is inferred
 * @param verdicts the verdicts on the drill's expectations, followed by those on the checks that apply to every run
 * @param phases injected, first failed call, old leader lost, new leader agreed, first acknowledged write, full redundancy
 * @param gaps the gaps without acknowledgements: all writes first, then all reads, then the writes of each endpoint and each client
 * @param longestCall the call whose client waited longest
 * @param writeCounts the accounting of every write
 * @param elections the leaders by term
 * @param prediction the prediction compared with the measurement
 * @param instrument the precision of the measurements
 * @param lanes each member's role over time
 * @param traffic the calls by kind and outcome
 * @param throughput the result of a closed loop; null if the load had a fixed rate
 * @param rounds the results of each promotion; empty if the drill started fewer than two
 * @param secondary the results of each secondary store; empty if there is none
 * @param timeline the merged timeline of all stores; empty without secondary stores
 * @param unrecovered the unrecovered faults, each with the command to type; empty if all are recovered
 * @param doubts the problems of the evidence itself
 * @param program the kind of a workload with a client program; null for a load of reads and writes
 * @param variants the wrong and the right variants of the workload, side by side; null if it has none
 * @param details what the headline has no room for, in whole sentences; null if there is nothing
 * @param outage whose time the longest write outage was; null if no write was acknowledged
 * @param twoLeaders what showed two leaders at once; null if nothing did
 * @param load the load of the clients and of the machine; null in the report of an earlier version
 * @param probes what the probes of the owner's applications saw
 * @param analysis the {@link #ANALYSIS} that wrote this report; null before the first
 */
@SchemaName(Findings.SCHEMA)
public record Findings(
        String schema,
        int exit,
        String sentence,
        RunFacts facts,
        long zeroNanos,
        long endNanos,
        @Nullable Interval fault,
        List<CheckResult> verdicts,
        List<Phase> phases,
        List<Gap> gaps,
        @Nullable LongestCall longestCall,
        @JsonProperty("accounts") WriteCounts writeCounts,
        ElectionFindings elections,
        Comparison prediction,
        Precision instrument,
        List<Lane> lanes,
        List<Traffic> traffic,
        @Nullable MeasuredThroughput throughput,
        List<PromotionRound> rounds,
        @JsonProperty("beside") List<SecondaryFindings> secondary,
        @JsonProperty("story") List<TimelineEntry> timeline,
        @JsonProperty("unhealed") List<String> unrecovered,
        List<String> doubts,
        @Nullable String program,
        @Nullable VariantComparison variants,
        @Nullable String details,
        @Nullable OutageAccount outage,
        @Nullable TwoLeaders twoLeaders,
        @Nullable RunLoad load,
        @Nullable List<ProbeResult> probes,
        @Nullable Integer analysis) {
    /** Raise this when the same evidence gives other figures or verdicts, so that stored reports are rebuilt. */
    public static final int ANALYSIS = 1;

    /** The name and version of this record's format. */
    public static final String SCHEMA = "muster.report/1";

    @Override
    public List<ProbeResult> probes() {
        return probes == null ? List.of() : probes;
    }

    /** True if an earlier analysis wrote this report. */
    public boolean outdated() {
        return analysis == null || analysis < ANALYSIS;
    }

    /** Returns the headline with its details, for a page that quotes it without the verdicts. */
    public String summary() {
        return details == null ? sentence : sentence + " " + details;
    }

    /** Returns the phases in the order in which they began, followed by those that were not observed. */
    public List<Phase> phasesByTime() {
        return phases.stream()
                .sorted(Comparator.comparingLong(phase ->
                        phase.at() == null ? Long.MAX_VALUE : phase.at().fromNanos()))
                .toList();
    }

    /** True if a client program made the calls, so that the figures of reads and writes say nothing. */
    public boolean ofClientProgram() {
        return program != null;
    }

    /**
     * The verdict of one check.
     *
     * @param check the check's name
     * @param verdict its result
     * @param measured the measured value with its uncertainty
     * @param allows what the check allows
     * @param why the explanation in one sentence
     * @param witness the evidence of a violation, one line each
     * @param counts the detailed figures; null if {@code measured} has all of them
     * @param calls the ids of the calls that the witness names; null in the report of an earlier version
     * @param limit true if {@code allows} is an upper limit of {@code measured}
     * @param unsteady true if it is undecided because the cluster was not steady before the fault
     */
    public record CheckResult(
            String check,
            VerdictKind verdict,
            String measured,
            String allows,
            String why,
            List<String> witness,
            @Nullable CheckFigures counts,
            @Nullable List<Long> calls,
            @Nullable Boolean limit,
            @Nullable Boolean unsteady) {

        /** Returns the result that a verdict gives. */
        public static CheckResult of(
                String check, Verdict verdict, String allows, boolean limit, @Nullable CheckFigures counts) {
            return new CheckResult(
                    check,
                    verdict.kind(),
                    verdict.measured(),
                    allows,
                    verdict.why(),
                    verdict instanceof Verdict.Broken broken ? broken.witness() : List.of(),
                    counts,
                    verdict instanceof Verdict.Broken broken ? broken.calls() : List.of(),
                    limit,
                    verdict instanceof Verdict.Undecided undecided && undecided.unsteady());
        }

        @Override
        public Boolean limit() {
            return limit == null ? EarlierWording.limit(allows) : limit;
        }

        @Override
        public Boolean unsteady() {
            return unsteady == null ? EarlierWording.unsteady(why) : unsteady;
        }

        boolean earlier() {
            return unsteady == null;
        }
    }

    /**
     * One phase of a failover.
     *
     * @param name such as "new leader agreed"
     * @param at when it was reached, counted from {@code zeroNanos}; null if this was not observed
     * @param text how it was observed, or why it is undecided
     * @param missed true if the run waited for this phase but ended before it was reached
     */
    public record Phase(
            String name,
            @Nullable Interval at,
            String text,
            @Nullable Boolean missed) {

        @Override
        public Boolean missed() {
            return missed == null ? at == null && EarlierWording.missed(text) : missed;
        }
    }

    /**
     * The longest gap without acknowledgements. Its length is between {@code leastNanos} and {@code mostNanos}.
     *
     * @param of {@code all}, {@code endpoint m1} or {@code client 3}
     * @param kind {@code writes} or {@code reads}
     * @param attempts the number of calls sent within the gap
     * @param window from the last acknowledgement before the gap to the first one after it; null if undecided
     * @param leastNanos the minimum length, reduced by Muster's own scheduling delay at the end of the gap
     * @param mostNanos the maximum length, increased by Muster's own scheduling delay at its start
     * @param undecided why the gap cannot be determined; null if it can
     * @param open true if the gap was ongoing when the load ended: it lasted longer than {@code leastNanos}
     */
    public record Gap(
            String of,
            String kind,
            long attempts,
            @Nullable Interval window,
            long leastNanos,
            long mostNanos,
            @Nullable String undecided,
            @Nullable Boolean open) {

        /** Why an open gap is undecided. */
        static final String NOT_OVER = "ongoing when the load ended";

        @Override
        public Boolean open() {
            return open == null ? EarlierWording.open(undecided) : open;
        }
    }

    /** The call whose client waited longest, with its outcome. */
    public record LongestCall(long op, String kind, String endpoint, long latencyNanos, String outcome) {}

    /**
     * The accounting of every write.
     *
     * @param attempted writes that were sent
     * @param acknowledged acknowledged in time, with the full guarantee
     * @param acknowledgedLate acknowledged after the client had stopped waiting, with the full guarantee
     * @param acknowledgedLocally acknowledged with the warning that the guarantee is weaker
     * @param refused certainly not applied
     * @param unknown perhaps applied
     * @param unknownApplied writes with an unknown outcome that the store has
     * @param found acknowledged writes that the store has
     * @param lost acknowledged writes that no longer exist anywhere
     * @param diverged acknowledged writes that were exported from the discarded data of a losing server
     * @param resurrected refused writes that the store has
     * @param duplicated writes that were applied more than once
     * @param lostOps the ids of the lost writes
     * @param missing the first 10 000 of the lost and the diverged writes, each with its acknowledgement
     * @param salvages the folders with the exported diverged writes
     * @param readBack false if the store was not read back; found, lost, diverged, resurrected and duplicated are then unknown
     */
    public record WriteCounts(
            long attempted,
            long acknowledged,
            long acknowledgedLate,
            long acknowledgedLocally,
            long refused,
            long unknown,
            long unknownApplied,
            long found,
            long lost,
            long diverged,
            long resurrected,
            long duplicated,
            List<Long> lostOps,
            List<MissingWrite> missing,
            List<String> salvages,
            boolean readBack) {}

    /**
     * An acknowledged write that the store does not have after recovery.
     *
     * @param op the write's id
     * @param account {@code lost} or {@code diverged}
     * @param client the client that sent it
     * @param endpoint the member that acknowledged it
     * @param acknowledgement {@code acknowledged}, {@code acknowledged-late} or {@code acknowledged-locally}
     * @param acknowledgedNanos when the acknowledgement arrived
     * @param key the key that it wrote
     * @param value the value that it wrote
     */
    public record MissingWrite(
            long op,
            String account,
            int client,
            String endpoint,
            @JsonProperty("told") String acknowledgement,
            @JsonProperty("toldNanos") long acknowledgedNanos,
            String key,
            String value) {}

    /**
     * The leaders of a run.
     *
     * @param elections the number of new leaders that were agreed on after the run started
     * @param firstTerm the term at the start
     * @param lastTerm the term at the end; a term may have no leader
     * @param leaders the leader of each term, with the times of the first and the last status sample
     */
    public record ElectionFindings(
            int elections,
            long firstTerm,
            long lastTerm,
            @JsonProperty("reigns") List<LeaderPeriod> leaders) {}

    /** One leader in one term, from the first to the last status sample. */
    public record LeaderPeriod(String leader, long term, long fromNanos, long toNanos) {}

    /**
     * The prediction compared with the measurement.
     *
     * @param predicted a description of the prediction
     * @param measured a description of the measurement
     * @param fits the result of the comparison: within one round, within two, shorter, longer, not measured
     */
    public record Comparison(String predicted, String measured, String fits) {}

    /**
     * The precision of the measurements.
     *
     * @param worstStallNanos the longest scheduling delay of Muster's own threads; -1 if not measured
     * @param p99StallNanos the delay at the 99th percentile; -1 if not measured
     * @param samples the number of delay measurements
     * @param shed the number of calls that were due but never sent
     * @param writeSpacingNanos the average time between two scheduled writes
     * @param viewSpacingNanos for each member, the median time between two status samples during the fault
     * @param lines a description of the clock, the connection timeouts and the back-off
     */
    public record Precision(
            long worstStallNanos,
            long p99StallNanos,
            long samples,
            long shed,
            long writeSpacingNanos,
            List<PollInterval> viewSpacingNanos,
            List<String> lines) {}

    /** How often one member was polled for its status. */
    public record PollInterval(String member, long medianNanos, long count) {}

    /** One member's role over time. */
    public record Lane(String member, List<RolePeriod> stretches) {}

    /**
     * A period in which a member's role did not change.
     *
     * @param state {@code leader}, {@code follower}, {@code learner}, {@code no-leader}, {@code dead} (refuses connections), {@code silent}
     *     (does not answer), {@code garbled}
     */
    public record RolePeriod(long fromNanos, long toNanos, String state, long term) {}

    /**
     * The results of a secondary store.
     *
     * @param store its name
     * @param servers the version of its servers
     * @param writes the longest time without an acknowledged write since the injection, over all members
     * @param each the same for each member
     * @param answers the longest time without a response to local reads, for each member
     * @param writeCounts the accounting of every write
     * @param prediction the prediction from its own timers, compared with the measurement; null if the timers are unknown
     * @param elections the leaders by term
     * @param shares its members on the same node as a target of the fault, and whether one of them led
     * @param lanes each member's role over time
     */
    public record SecondaryFindings(
            String store,
            String servers,
            Gap writes,
            List<Gap> each,
            List<Gap> answers,
            @JsonProperty("accounts") WriteCounts writeCounts,
            @Nullable Comparison prediction,
            ElectionFindings elections,
            String shares,
            List<Lane> lanes) {}

    /**
     * One entry of the merged timeline.
     *
     * @param at when it happened, counted from {@code zeroNanos}
     * @param of what it happened to: the name of a store, a member, a node or a pod
     * @param text what happened
     */
    public record TimelineEntry(Interval at, String of, String text) {}

    /** The calls of one kind. */
    public record Traffic(
            String kind, long sent, long acknowledged, long refused, long unknown, long medianNanos, long p99Nanos) {}
}
