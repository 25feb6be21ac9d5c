package muster.cli.context;

import muster.engine.error.ErrorTemplate;
import muster.engine.shape.QuantityFormat;

/** The errors of the commands and their flags. Where no code is given, it follows from the name. */
public enum CliError implements ErrorTemplate {
    ADDRESS_IN_USE("cannot listen on {host}:{port}: {reason}"),
    ANOTHER_CLUSTER("the reconciliation {name} belongs to other servers"),
    BLAST_RADIUS_NOT_CONFIRMED(
            "{drill} exceeds the fault tolerance of {site}. To confirm, type the site's name{typed}"),
    CERTIFICATE_WITHOUT_AUTHORITY("{dashes}cert needs {dashes}cacert"),
    HTTPS_WITHOUT_AUTHORITY("certificate-without-authority", "https endpoints need {dashes}cacert"),
    CERTIFICATE_WITHOUT_ENDPOINTS("--cacert, --cert, --key and --user need --endpoints"),
    ETCD_PASSWORD_MISSING("etcd's user {user} has no password, and there is no terminal to ask for it"),
    ETCDCTL_VARIABLE_UNSUPPORTED("Muster does not support {variable}"),
    CERTIFICATE_WITHOUT_KEY("{dashes}cert and {dashes}key must be given together"),
    DATA_LOSS_NOT_ACCEPTED(
            "{count} {items} cannot be saved, and the loss was not accepted. The server's data was not changed."),
    DELETION_NOT_CONFIRMED("the copy {copy} of {server} was not deleted, because it was not confirmed"),
    DIFFERENT_CLIENT_PORTS("--etcd: all members must use the same client port"),
    DIRECTORY_NOT_WRITABLE("--metrics-file: {folder} is not a writable directory"),
    DRILL_NEEDS_K3S("{drill} needs K3s, and cannot be rehearsed in the lab"),
    EXAM_EVIDENCE_MISSING("this exam cannot be graded again: {reason}"),
    EXAM_LEFT_OPEN("{site} is not healthy after the exam: {reason}"),
    EXAM_UNREADABLE("{file} cannot be read"),
    DECISION_WITHOUT_RUNS("there is no complete run of {drills}"),
    INVALID_NOTIFY_URL("the URL for notifications is no valid URL of HTTP or HTTPS"),
    INVALID_SCHEDULE_NAME("\"{name}\" is no name for a job: use up to 64 letters, digits, - and _"),
    INVALID_SCHEDULE_TIME("--at \"{time}\" is no calendar event of systemd that lies ahead"),
    NOT_FOR_A_SCHEDULE("\"{command}\" cannot be scheduled"),
    NO_SYSTEMD("this machine does not run systemd"),
    SCHEDULE_DAMAGED("{file} is damaged"),
    SCHEDULE_EXISTS("the job {name} exists already"),
    SYSTEMCTL_FAILED("systemctl {verb} failed: {reason}"),
    TIME_NOT_FOR_CRON("--at \"{time}\" cannot be written as a line for cron"),
    UNKNOWN_DECISION("--decision: no decision is called \"{decision}\". Decisions: {decisions}"),
    INVALID_REPEAT("--repeat: {count} is not between 1 and {most}"),
    DRILL_WITHOUT_PROGRAM("{drill} runs on real servers, and takes neither --program nor --leader-message"),
    DRILL_WITHOUT_RUNBOOK("{drill} tests a program of your own, and has no runbook"),
    RUNBOOK_WITHOUT_COMMANDS("the page of {drill} is about a program, and has no command to rehearse"),
    INVALID_ELECTION_TIMEOUT(
            "--election-timeout {range} --heartbeat {heartbeat}: expected --program, a range of milliseconds such as 500-1000, and a shorter heartbeat"),
    INVALID_KILLS("--kills {kills} is not a number from 1 to {limit}"),
    INVALID_RATE("--rate {rate} is not a number of calls per second from 1 to {limit}"),
    INVALID_SWITCH_VARIABLE("{variable} is \"{value}\", but must be 1 or 0"),
    NO_DRILL_FOLDER("there is no folder for your drills, because neither HOME nor XDG_CONFIG_HOME is set"),
    NOT_A_CLONE("the Muster in {folder} is installed, and has no sources to package"),
    NOT_LAUNCHED("this command needs Muster's launcher"),
    PACKAGING_FAILED("Muster could not {action} itself; the reason is above"),
    NOT_AN_EXAM_RESULT("exam-unreadable", "{file} is not the result of an exam: {reason}"),
    FAILURE_NEEDS_MUSTER("a person cannot end the failure of {drill} in the lab"),
    FOLDER_WITHOUT_HISTORY("{folder} is a folder without a history.edn, .json, .txt or .jsonl"),
    HISTORY_INVALID("{place}: {problem}"),
    HISTORY_NOT_FOUND("there is no file or run {name}"),
    HISTORY_TOO_LARGE("{file} does not fit into the {megabytes} MB that Java may use"),
    PAGE_REPLACES_HISTORY("--html: {file} is a history, and would be overwritten"),
    RUN_HISTORY_NOT_PLAIN("{file}: the history of a run must be a file as Muster wrote it, not compressed or piped"),
    UNKNOWN_CHOICE("{option}: \"{value}\" is none of {choices}"),
    FILE_EXISTS("{file} already exists"),
    FILE_INACCESSIBLE("cannot access {file}: {reason}"),
    FILE_NOT_WRITTEN("cannot write {file}: {reason}"),
    FOLDER_NOT_WRITTEN("file-not-written", "cannot write to {folder}: {reason}"),
    INSTALLED_ALREADY("this is the Muster that is installed in {prefix}"),
    K3S_FLAGS_NEED_K3S("flag-needs-another", "--k3s-program and --k3s-images need --k3s"),
    SERVE_METRICS_NEEDS_WATCH("flag-needs-another", "--serve-metrics needs --watch"),
    SSH_NEEDS_SERVERS("flag-needs-another", "--ssh needs --servers"),
    STATEFULSET_NEEDS_SITE("flag-needs-another", "--statefulset needs --site"),
    CLUSTER_FLAGS_WITH_HOST_FLAGS(
            "flags-exclude-each-other",
            "--kubeconfig, --context and --agent cannot be combined with --etcd and --postgres"),
    RULES_WITH_PROMETHEUS("flags-exclude-each-other", "--rules and --prometheus cannot be combined"),
    SITE_WITH_FOR("flags-exclude-each-other", "--site and --for cannot be combined"),
    SITE_WITH_CLUSTER_FLAGS(
            "flags-exclude-each-other", "--site cannot be combined with --kubeconfig, --context, --ssh or --agent"),
    SITE_WITH_SERVERS("flags-exclude-each-other", "--site cannot be combined with --servers or --ssh"),
    SSH_WITH_AGENT("flags-exclude-each-other", "--ssh and --agent cannot be combined"),
    THROUGHPUT_WITH_SITE(
            "flags-exclude-each-other",
            "--throughput runs for 5 s in the lab, and cannot be combined with --site or --for"),
    LAB_FLAGS_WITH_OTHER(
            "flags-exclude-each-other",
            "--timers, --etcd, --postgres, --disk-limit and --clocks cannot be combined with {flag}"),
    SITE_WITH_ENDPOINTS("flags-exclude-each-other", "a site cannot be combined with --endpoints or --servers"),
    HOST_NAME_UNRESOLVED("{flag}: cannot resolve the host name {host}"),
    HOST_WITHOUT_STORE("plain hosts need --etcd or --postgres"),
    INTERNAL_ERROR("{reason}"),
    INTERRUPTED("interrupted: {state}"),
    SERVER_ADDRESS_REJECTED("invalid-address", "{flag}: {address}: {reason}"),
    ENDPOINT_MALFORMED("invalid-address", "{flag}: invalid address {endpoint}: {reason}"),
    INVALID_MONITORING_ADDRESS("invalid-address", "{flag}: invalid address {address}; expected http://host:port"),
    INVALID_ENDPOINT("invalid-address", "{flag}: invalid address {endpoint}; expected http://host:port"),
    SERVER_ADDRESS_MALFORMED("invalid-address", "{flag}: invalid address: {reason}"),
    INVALID_LISTEN_ADDRESS("invalid-address", "--serve-metrics: invalid address {address}; expected host:port"),
    INVALID_DURATION("{flag}: {value} is not between 1ms and the limit of "
            + QuantityFormat.describe(QuantityFormat.DRILL_LIMIT) + "; give a duration such as 15s or 1m"),
    INVALID_APPLICATION("--application must be NAMESPACE/NAME, not {value}"),

    INVALID_OBSERVATION_LENGTH("invalid-duration", "--for: {value} is not a duration between 1s and 30m"),
    INVALID_TIMEOUT("invalid-duration", "--timeout: {value} is not a duration up to 1m"),
    INVALID_HOST_NAME("{flag}: invalid host name in {address}"),
    INVALID_HOURS("--hours: {value} is not a time range"),
    INVALID_PERCENTAGE("--slo: {value} is not a percentage above 0 and below 100"),
    INVALID_UNIT_NAME("{flag}: invalid systemd unit name \"{unit}\""),
    INVALID_WEEK("--week: {value} is not a week"),
    LAB_HAS_ANOTHER_SHAPE("the running lab has {running}, not {requested}"),
    LAB_IS_K3S("the running lab is a K3s cluster, site {site}"),
    LAB_NOT_STARTED("cannot start a lab in {folder}: {reason}"),
    NO_DRILL_GIVEN("name a drill, or a directory for all pages"),
    NO_EXAM("there is no exam to check"),
    NO_LAB_NO_SITE("no lab is up and no --site was given. Sites: {sites}"),
    ONLY_KUBECONFIG_FOUND(
            "no-lab-no-site",
            "no lab is up and no --site or --context was given. {file} has the context {context} ({server})"),
    NO_PAGE_FOR_THIS_SITE("{drill} needs K3s, and has no page for {site}"),
    NO_SUCH_PORT("--port {port} is not between 0 and 65535"),
    NO_PAGES("there is no runbook page to check"),
    NO_RUNS_GIVEN("name the runs that measured the options"),
    NO_SERVERS_GIVEN("name the servers of the cluster, or its site: --servers or --site"),
    SITE_WITHOUT_SERVERS(
            "no-servers-given",
            "a K3s cluster needs --kubeconfig and --context; plain hosts need --etcd or --postgres"),
    NO_SUCH_DIRECTORY("{flag}: {folder} is not a folder"),
    NO_UNTRIED_SALVAGE("there is no untested salvage"),
    LEVEL_OUT_OF_RANGE("number-out-of-range", "--level: {value} is not between 1 and {max}"),
    MINUTES_OUT_OF_RANGE("number-out-of-range", "--minutes: {value} is not between 1 and {max}"),
    TASK_OUT_OF_RANGE("number-out-of-range", "--task: {value} is not between 1 and {max}"),
    UNKNOWN_PATTERN("no drill teaches {word}; the patterns of the study plan are: {patterns}"),
    UNKNOWN_SCHEDULE("there is no job {name}"),
    UNKNOWN_TASK("no task is called {task}; there are: {tasks}"),
    WINDOW_OUT_OF_RANGE("number-out-of-range", "--window-days: {value} is not between 1 and {max}"),
    ONE_SITE_ONLY("--site: only muster status accepts several sites"),
    STATEFULSET_NEEDS_ONE_SITE("one-site-only", "--statefulset needs exactly one --site"),
    OPEN_FAULTS("a drill has left faults open"),
    OUT_OF_MEMORY("{reason}"),
    PACKAGES_MISSING("the lab cannot start without these packages"),
    PAGE_UNREADABLE("{page} cannot be read as text"),
    PASSWORD_IN_ADDRESS("{flag}: an address must not contain a password"),
    PASSWORD_IN_SERVER_ADDRESS(
            "password-in-address", "{flag}: an address must not contain a password, because other users can see it"),
    PASSWORD_IN_ENDPOINT("password-in-address", "{flag}: an etcd address must not contain a user or password"),
    PODS_NEED_K3S("--statefulset needs a K3s cluster; {site} consists of plain hosts"),
    DELETIONS_NOT_CONFIRMED(
            "blast-radius-not-confirmed",
            "{drill} deletes pods on {site}, which cannot be undone. To confirm, type the site's name{typed}."),
    PROBE_DETAILS_NEED_ONE("--contains, --status, --header and --ca describe exactly one probe"),
    PROBE_WITH_SECRET("the probe {probe} may hold a secret, which a site does not store: {shown}"),
    TARGET_IS_FIXED("{option} chooses the target of a drill on applications, and {drill} is none"),
    UNKNOWN_PROBE("{site} keeps no probe {probe}"),
    POWER_CYCLE_NEEDS_TERMINAL("{drill} asks you to power a node off and on, which needs an interactive terminal"),
    PROGRAM_NOT_STARTED("cannot run {program}: {reason}"),
    RECONCILIATION_INCOMPLETE("the reconciliation of {loser} is incomplete: {reason}"),
    ANOTHER_RECONCILIATION_INCOMPLETE(
            "reconciliation-incomplete", "another reconciliation is incomplete: that of {loser}"),
    CANCEL_TOO_LATE(
            "the recovery of {site} cannot be canceled: {node} was reset, and the old data of the other servers would form a second cluster"),
    CANCEL_WITH_OPTION(
            "flags-exclude-each-other", "--cancel cannot be combined with --dry-run, --survivor or --snapshot"),
    RECOVERY_CANCELED("the recovery of {site} was canceled, and it has no quorum"),
    RECOVERY_INCOMPLETE("the recovery of {site} is incomplete: {reason}"),
    RECOVERY_NOT_CONFIRMED(
            "the recovery stops the cluster and rebuilds it from one server. To confirm, type {site}{typed}"),
    REHEARSAL_NEEDS_TERMINAL(
            "Muster cannot cause the failure of {drill} on plain hosts; you do it yourself, which needs an interactive terminal"),
    REWIND_NOT_CONFIRMED("the reconciliation rewinds {loser}. To confirm, type its name{typed}. Nothing was changed."),
    RUN_WITHOUT_REPORT("{run} has no report"),
    SAME_STORE_TWICE("both stores are the same"),
    SITE_EXISTS("site {site} already exists"),
    SITE_NAME_RESERVED("the name {site} is reserved for the K3s lab"),
    TERMINAL_NEEDED("{command} needs a terminal"),
    WINNER_NEEDS_TERMINAL("terminal-needed", "--winner is missing, and there is no terminal to ask"),
    PRACTICE_NEEDS_TERMINAL("terminal-needed", "muster practice needs a terminal"),
    TWO_MEMBERS_ON_ONE_HOST("{flag}: two members on host {node}; Muster supports one per host"),
    UNKNOWN_CHECK("this run has no check {check}. Its checks: {checks}"),
    UNKNOWN_HOST("--host: no URL has the host {host}"),
    UNKNOWN_ITEM("no item is called {item}. The items: {items}"),
    UNKNOWN_NODE("{site} has no node {node}. Nodes: {nodes}"),
    UNKNOWN_SITE("no site is named {site}; a cluster that has lost quorum can be recovered without a site"),
    UNKNOWN_STORE("--store: {store} is not etcd or postgres"),
    UNKNOWN_WINNER("{winner} is not one of the two primaries, {first} and {second}"),
    UNEXPECTED_ARGUMENT("usage", "{command} does not expect the argument {argument}"),
    UNEXPECTED_VALUE("usage", "{flag}: {value} is not {expected}"),
    UNKNOWN_COMMAND("usage", "there is no command {command}{suggestion}"),
    UNKNOWN_OPTION("usage", "{command} has no option {option}{suggestion}"),
    ARGUMENT_MISSING("usage", "{command} needs {argument}: {description}"),
    ONE_BACKUP_NEEDED(
            "name one backup: a file, a folder, --pgbackrest STANZA, --barman SERVER, or --barman-cloud URL SERVER"),
    OPTION_REPEATED("usage", "{flag} is given more than once"),
    FILE_NAME_NEEDS_UTF8("usage", "{flag}: this file name needs a UTF-8 locale"),
    USAGE("{reason}");

    private final String code;
    private final String text;

    CliError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    CliError(String code, String text) {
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
