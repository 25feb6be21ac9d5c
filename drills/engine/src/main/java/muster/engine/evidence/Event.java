package muster.engine.evidence;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.application.ApplicationEvent;
import muster.engine.call.Interval;
import muster.engine.call.RecoveredWrite;
import muster.engine.json.FormatVersion;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/**
 * One event of a run: something that it did or observed. The journal of these events is the authoritative record of the run. Terminal
 * progress, metrics and traces only subscribe to it and cannot change it.
 */
public sealed interface Event {

    /** The run starts. The first event of every journal. */
    @FormatVersion(1)
    @JsonTypeName("began")
    record RunStarted(RunFacts facts) implements Event {}

    /**
     * A step of the timeline starts.
     *
     * @param step the step's number: {@code 2}, or {@code 2.1} for the first nested step
     * @param name the step's name in the drill file: {@code steady}, {@code inject}, {@code await}
     * @param text a description of the step
     */
    @JsonTypeName("step-began")
    record StepStarted(String step, @JsonProperty("word") String name, String text) implements Event {

        /** The name of a step that no drill file has: the run observes an unsteady cluster again before its first fault. */
        public static final String CALM = "calm";

        /** The name of a step during which a workload's client program causes its own fault. */
        public static final String PROVOKE = "provoke";

        /** The name of a fault's step that was left out, like all later ones, because the user's program was beyond testing. */
        public static final String SKIPPED = "skipped";
    }

    /**
     * A step of the timeline ended.
     *
     * @param step the step's number
     * @param text a description of the result
     * @param doubt why the result does not meet the drill's requirements, such as an unsteady cluster; null if it does
     * @param failedCalls the number of calls that failed during a steady step; null for other steps
     * @param busyMachine the load of Muster's machine during a steady step in which calls failed; null unless it was overloaded
     */
    @JsonTypeName("step-ended")
    record StepEnded(
            String step,
            String text,
            @Nullable String doubt,
            @Nullable Long failedCalls,
            @Nullable String busyMachine) implements Event {

        /** Creates the event of a step that counts no calls. */
        public StepEnded(String step, String text, @Nullable String doubt) {
            this(step, text, doubt, null, null);
        }

        /** Creates the event of a step whose result meets the drill's requirements. */
        public StepEnded(String step, String text) {
            this(step, text, null);
        }
    }

    /**
     * A fault is about to be injected; its intent is in the ledger.
     *
     * @param injection the fault's number within the run, from 1
     * @param fault the fault's name
     * @param member the target member
     * @param node the node that the fault is injected on
     * @param recover the script that reverts the fault
     */
    @JsonTypeName("fault-intended")
    record FaultIntended(
            int injection,
            String fault,
            String member,
            String node,
            @JsonProperty("heal") String recover) implements Event {}

    /**
     * The site's nodes are locked for this run; no other drill can inject faults there.
     *
     * @param token the lock's token, which the nodes compare
     * @param evidence which nodes are locked, and for how long
     */
    @JsonTypeName("lock-taken")
    record LockTaken(String token, String evidence) implements Event {}

    /**
     * The lock on the site's nodes was released.
     *
     * @param evidence the answers of the nodes
     */
    @JsonTypeName("lock-released")
    record LockReleased(String evidence) implements Event {}

    /**
     * The node confirmed its recovery timer: it reverts the fault at a deadline, even if Muster dies.
     *
     * @param within the longest time from setting the timer until the node reverts the fault
     * @param evidence the node's answer
     */
    @JsonTypeName("fault-armed")
    record FaultArmed(int injection, Duration within, String evidence) implements Event {}

    /**
     * The command that injects the fault returned.
     *
     * @param command the interval from its start to its end
     */
    @JsonTypeName("fault-injected")
    record FaultInjected(int injection, Interval command) implements Event {}

    /**
     * The fault was verified by its effect.
     *
     * @param proof the interval in which the check ran
     * @param evidence what the check observed
     */
    @JsonTypeName("fault-bit")
    record FaultVerified(int injection, Interval proof, String evidence) implements Event {}

    /**
     * The fault had no effect.
     *
     * @param evidence what the check observed instead
     */
    @JsonTypeName("fault-missed")
    record FaultIneffective(int injection, String evidence) implements Event {}

    /**
     * The fault lost its effect before its planned recovery. Somebody else reverted it, or its node did at the deadline.
     *
     * @param evidence what the check observed instead
     */
    @JsonTypeName("fault-lapsed")
    record FaultEndedEarly(int injection, String evidence) implements Event {}

    /** The recovery from the fault starts. */
    @JsonTypeName("fault-healing")
    record RecoveryStarted(int injection) implements Event {}

    /**
     * The command that reverts the fault returned.
     *
     * @param command the interval from its start to its end
     */
    @JsonTypeName("fault-healed")
    record FaultRecovered(int injection, Interval command) implements Event {}

    /**
     * The node was verified clean: it has no trace of the fault.
     *
     * @param evidence what the check observed
     */
    @JsonTypeName("node-clean")
    record RecoveryVerified(int injection, String evidence) implements Event {}

    /**
     * The node cleared the fault's recovery timer.
     *
     * @param evidence the node's answer
     */
    @JsonTypeName("fault-disarmed")
    record FaultDisarmed(int injection, String evidence) implements Event {}

    /** The fault's ledger entry is marked as recovered. */
    @JsonTypeName("fault-struck")
    record FaultClosed(int injection) implements Event {}

    /**
     * The node may still have traces of the fault.
     *
     * @param evidence what the check observed
     * @param remedy the command that an operator must type
     */
    @JsonTypeName("node-unclean")
    record RecoveryFailed(int injection, String evidence, String remedy) implements Event {}

    /**
     * An operator's action is about to run.
     *
     * @param step the step's number in the timeline
     * @param action the action's name, such as {@code promote}
     * @param member the target member
     * @param command the command that runs on the member's node
     */
    @JsonTypeName("act-began")
    record ActionStarted(String step, @JsonProperty("act") String action, String member, String command)
            implements Event {}

    /**
     * The action succeeded.
     *
     * @param command the interval from the start to the end of its command
     * @param evidence the command's output
     */
    @JsonTypeName("act-done")
    record ActionCompleted(String step, Interval command, String evidence) implements Event {}

    /** The action failed; {@code why} is the command's output. */
    @JsonTypeName("act-failed")
    record ActionFailed(String step, String why) implements Event {}

    /**
     * The action stopped half way. It cannot be reverted, only completed.
     *
     * @param what a description of the action
     * @param remedy the command that completes it
     */
    @JsonTypeName("act-left")
    record ActionIncomplete(String step, String what, String remedy) implements Event {}

    /**
     * Every voter answers, follows the same leader and has no replication lag.
     *
     * @param reached when this was first observed
     * @param text a description of the state
     */
    @JsonTypeName("redundancy-reached")
    record RedundancyReached(Interval reached, String text) implements Event {}

    /** The cluster did not return to full redundancy in time, or a probe did not answer. The text says what was missing. */
    @JsonTypeName("redundancy-missed")
    record RedundancyMissed(String text) implements Event {}

    /**
     * How late the operating system scheduled Muster's own threads.
     *
     * @param samples the number of measurements
     * @param p99Nanos the delay at the 99th percentile
     * @param worst the longest delays, longest first
     */
    @JsonTypeName("hiccups")
    record PausesMeasured(long samples, long p99Nanos, List<Pause> worst) implements Event {
        public PausesMeasured {
            worst = List.copyOf(worst);
        }
    }

    /**
     * Calls that were due but never sent, because too many were in flight.
     *
     * @param calls the number of calls
     */
    @JsonTypeName("load-shed")
    record LoadShed(long calls) implements Event {}

    /**
     * The run's writes were read back by their ids.
     *
     * @param found the number of writes in the store
     * @param text how they were read
     */
    @JsonTypeName("read-back")
    record ReadBack(long found, String text) implements Event {}

    /**
     * The writes that existed only on the losing server of a failover were read from the retained copy of its data, and exported.
     *
     * @param member the name of the losing server
     * @param writes the run's writes that existed only there, each once
     * @param file the folder, within the run's folder, with the exported rows of all tables
     */
    @JsonTypeName("salvaged")
    record Salvaged(String member, List<RecoveredWrite> writes, String file) implements Event {
        public Salvaged {
            writes = List.copyOf(writes);
        }
    }

    /**
     * The workload's keys were deleted.
     *
     * @param keys the number of deleted keys
     * @param left the number of keys that still existed afterwards; 0 proves the deletion
     */
    @JsonTypeName("workload-removed")
    record WorkloadRemoved(long keys, long left) implements Event {}

    /**
     * The observation of a secondary store on the same nodes starts.
     *
     * @param store the store's name
     * @param version the version of its servers
     * @param members its members
     * @param timers its election timers; null if unknown
     * @param instrument how its probes connect
     */
    @JsonTypeName("beside-began")
    record SecondaryStarted(
            String store,
            String version,
            List<Member> members,
            @Nullable Timers timers,
            List<String> instrument) implements Event {
        public SecondaryStarted {
            members = List.copyOf(members);
            instrument = List.copyOf(instrument);
        }
    }

    /**
     * The writes into a secondary store were read back by their ids.
     *
     * @param store the store's name
     * @param found the number of writes in the store
     * @param shed the number of calls that were due but never sent
     */
    @JsonTypeName("beside-read-back")
    record SecondaryReadBack(String store, long found, long shed) implements Event {}

    /**
     * The workload's keys in a secondary store were deleted.
     *
     * @param store the store's name
     * @param keys the number of deleted keys
     * @param left the number of keys that still existed afterwards
     */
    @JsonTypeName("beside-removed")
    record SecondaryRemoved(String store, long keys, long left) implements Event {}

    /**
     * The state of an object in the cluster changed, such as a node or a workload, as reported by the cluster.
     *
     * @param what the object's name, such as {@code node n1}
     * @param before its state before
     * @param now its state now
     * @param between the interval from the last query that returned the old state to the first response with the new one
     */
    @JsonTypeName("noticed")
    record ClusterStateChanged(String what, String before, String now, Interval between) implements Event {}

    /**
     * A signal cancelled the drill.
     *
     * @param signal its name: {@code INT}, {@code TERM} or {@code HUP}
     */
    @JsonTypeName("interrupted")
    record Interrupted(String signal) implements Event {

        /** The exit code for this signal: 128 plus the signal's number, as in shells. */
        public int exit() {
            return switch (signal) {
                case "HUP" -> 129;
                case "TERM" -> 143;
                default -> 130;
            };
        }
    }

    /** Something about the owner's applications, or their probes. */
    @JsonTypeName("applications")
    record OfApplications(ApplicationEvent detail) implements Event {}

    /** The run failed and could not continue, for a reason on one line. */
    @JsonTypeName("failed")
    record RunFailed(String why) implements Event {}

    /** The run ended and everything that it opened is closed. The last event of a complete journal. */
    @JsonTypeName("ended")
    record RunEnded() implements Event {}

    /**
     * The resources that Muster itself used on its machine while the load ran.
     *
     * @param elapsed the length of that time
     * @param processor the CPU time of Muster's process, summed over all cores
     * @param memoryBytes the size of the Java heap at the end
     * @param loadPercent the machine's load average during the run, or before a closed loop, in percent of its cores; null if it is not known
     */
    @JsonTypeName("own-cost")
    record OwnCost(
            Duration elapsed,
            Duration processor,
            long memoryBytes,
            @Nullable Long loadPercent) implements Event {}

    /**
     * One delay in the scheduling of Muster's own process.
     *
     * @param atNanos when a thread should have run, since the run's time zero
     * @param nanos how much later it ran
     */
    record Pause(long atNanos, long nanos) {}
}
