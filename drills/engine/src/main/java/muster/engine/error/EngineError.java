package muster.engine.error;

/** The errors of planning and running drills, and of reading their evidence. Where no code is given, it follows from the name. */
public enum EngineError implements ErrorTemplate {
    ACTION_FAILED("{action} failed: {reason}"),
    ACTION_TOO_SLOW("it took longer than the {seconds} s that the drill allows"),
    ANOTHER_DRILL_RUNS("another drill runs from {folder}: {holder}"),
    CANCELLED("cancelled before a packet filter was tried"),
    CLIENT_PROGRAM_FAILED("the client program of {workload} failed: {reason}"),
    CLIENT_PROGRAM_TOO_SLOW("the client program of {workload} did not finish {phase} within {seconds} s"),
    CLUSTER_NOT_STEADY(
            "not steady after {seconds} s without a fault: {problem}. The cause is the cluster or the network to it,"
                    + " because this machine is not overloaded ({load}). Nothing was injected. To inject anyway, add"
                    + " --allow-unsteady; checks of time may then be undecided."),
    CLUSTER_UNHEALTHY("{reason}; a drill needs a healthy cluster"),
    CLUSTER_BECAME_UNHEALTHY("cluster-unhealthy", "the cluster became unhealthy before a fault was injected: {reason}"),
    DIRECTORY_NOT_CREATED("cannot create the directory {folder}: {reason}"),
    DRILL_ABORTED("{reason}; all faults are recovered"),
    DRILL_NOT_STARTED("cancelled before anything was changed{reason}"),
    DRILLS_HALTED("drills are halted: {reason}"),
    FAULT_NOT_POSSIBLE("{member}: {reason}"),
    FILE_NOT_WRITTEN("{file} cannot be written: {reason}"),
    HALT_FLAG_NOT_CHANGED("file-not-written", "{file} cannot be changed: {reason}"),
    MACHINE_NOT_STEADY(
            "not steady after {seconds} s without a fault: {problem}. This machine is overloaded ({load}): stop other"
                    + " work on it, or lower the rate. Nothing was injected. To inject anyway, add --allow-unsteady; checks of"
                    + " time may then be undecided."),
    STEP_LOG_NOT_CREATED("file-not-written", "{folder} cannot be written: {reason}; nothing was changed"),
    INTERRUPTED("cancelled before anything was changed"),
    LEDGER_NOT_WRITTEN("the ledger {file} cannot be written: {reason}"),
    LEDGER_UNREADABLE("the ledger {file} cannot be read: {reason}"),
    LINE_CHANGED("{file}:{line}: the line was changed after it was written ({reason})"),
    LINE_MISSING("{file}:{line}: line {sequence} of the journal is missing"),
    LINE_UNREADABLE("{file}:{line}: {reason}"),
    LOCK_UNREADABLE("cannot read the lock file {file}: {reason}"),
    LOST_ROWS_UNREADABLE("cannot read the rows that {member} kept: {reason}"),
    NO_HOME("HOME is not set"),
    NO_FOLLOWER("the drill targets a follower, but the cluster has only one member"),
    NO_LEADER("the drill targets the leader, but there is no leader"),
    TARGET_NOT_LOCATED("only run and plan can find {target}, and only on a cluster with pods"),
    TARGET_OUT_OF_RANGE("no-target", "the drill targets member {number}, but there are only {count}"),
    NO_FAILED_MEMBER("no-target", "the drill targets the failed member, but no fault is active"),
    LINKS_CUT_ALREADY(
            "{fault} of {member} stands inside a fault that has cut the same links, so it could not be verified"),
    NO_PEER_LEFT("{fault} of every member leaves no peer by which its recovery could be verified"),
    PACKET_FILTER_FAILED("{place} cannot {ability}: {reason}"),
    PROBE_NOT_STEADY("{failure}. Nothing was injected."),
    RECOVERY_FAILED("{step}: {reason}"),
    RECOVERY_NOT_VERIFIED("{reason}; the recovery is not verified: {faults}"),
    RECOVERY_TOO_LATE(
            "this cuts off the access to the nodes of {site}, which would then recover by themselves after {seconds} s; at most {max} s are allowed"),
    REQUIRED_CALL_FAILED("the workload's call {function} failed at {member}: {reason}"),
    RUN_DATA_LOCKED("{file} is locked by another process"),
    RUN_DATA_UNREADABLE("cannot read {file}, the record of a run's test data: {reason}"),
    RUN_WITHOUT_JOURNAL("{folder} has no journal"),
    RUN_WITHOUT_START("{file} is incomplete: it does not begin with the start of a run"),
    SECONDARY_STORE_FAILED("{store}, which this drill also observes: {reason}"),
    SITE_LOCKED("{node}: {reason}"),
    SITE_NOT_LOCKED("the lock cannot be taken: {node}: {reason}"),
    STATE_NOT_LOCKED("{file} cannot be locked: {reason}"),
    STATE_OF_ANOTHER_USER("the state directory {directory} belongs to another user"),
    STATE_READABLE_BY_OTHERS("other users can read the state directory {directory}, and seem to need it: {reason}"),
    TOO_FEW_NODES_LOCKED("only {locked} of {count} nodes of {site} can be locked, and {majority} are needed: {reason}"),
    UNKNOWN_MEMBER("no member is called {name}; there are {members}"),
    UNKNOWN_RUN("no run is called {run}"),
    NO_RUN_YET("unknown-run", "there is no run yet");

    private final String code;
    private final String text;

    EngineError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    EngineError(String code, String text) {
        this.code = code;
        this.text = text;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public String text() {
        return text;
    }
}
