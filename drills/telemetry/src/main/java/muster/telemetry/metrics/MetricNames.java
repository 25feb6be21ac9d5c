package muster.telemetry.metrics;

import java.util.Locale;
import muster.engine.member.StatusSample;

/** Muster's own metrics. The file of a run has the same names and labels as the metrics during the run. */
enum MetricNames {
    OPERATIONS("muster_operations", "counter", "Calls of the drill's clients, by kind and outcome."),
    OPERATION_DURATION(
            "muster_operation_duration_seconds",
            "histogram",
            "Time from the scheduled start of a call until its client stopped waiting."),
    TIME_SINCE_WRITE(
            "muster_time_since_acknowledged_write_seconds",
            "gauge",
            "Time since any client received an acknowledgement of a write; the maximum is the write outage."),
    LONGEST_OUTAGE(
            "muster_longest_write_outage_seconds",
            "gauge",
            "The longest time so far without an acknowledged write, from the first fault on; it never falls during a drill."),
    PROBE_CALLS("muster_probe_calls", "counter", "Calls to one of your applications, by probe and outcome."),
    PROBE_SUCCESS("muster_probe_success", "gauge", "1 if the last call of a probe was answered; else 0."),
    MEMBER_ROLE("muster_member_role", "gauge", "1 for the role that a member reported; 0 for the others."),
    MEMBER_TERM("muster_member_term", "gauge", "Raft term of an etcd member, timeline of a PostgreSQL server."),
    FAULTS_OPEN("muster_faults_open", "gauge", "Faults in Muster's ledger whose recovery is not yet verified."),
    FAULT_ACTIVE("muster_fault_active", "gauge", "1 from the injection of a fault to its recovery."),
    HEARTBEAT(
            "muster_heartbeat_timestamp_seconds",
            "gauge",
            "When Muster reported these metrics; it stands still once Muster has ended."),
    DRILL_ACTIVE("muster_drill_active", "gauge", "1 while a drill runs.");

    /** The role of a member that does not answer. */
    static final String UNREACHABLE = "unreachable";

    private final String metric;
    private final String type;
    private final String help;

    MetricNames(String metric, String type, String help) {
        this.metric = metric;
        this.type = type;
        this.help = help;
    }

    /** Returns the labels that all these metrics have. */
    static Labels labels(String drill, String site, String store) {
        return Labels.of("drill", drill).with("site", site).with("store", store);
    }

    static String role(StatusSample.Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the metric's name. For a counter, this is the name without {@code _total}. */
    String metric() {
        return metric;
    }

    String type() {
        return type;
    }

    String help() {
        return help;
    }

    /** Returns the name for queries. For a counter, it ends with {@code _total}. */
    String series() {
        return type.equals("counter") ? metric + "_total" : metric;
    }
}
