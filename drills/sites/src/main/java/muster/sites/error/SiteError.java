package muster.sites.error;

import muster.engine.error.ErrorTemplate;

/** The errors of registering, opening and recovering sites. Where no code is given, it follows from the name. */
public enum SiteError implements ErrorTemplate {
    ADDRESSES_UNKNOWN("{host} does not report its addresses: {reason}"),
    MEMBER_OF_ANOTHER_CLUSTER(
            "another-cluster", "cannot add {site}: {url} belongs to a different cluster than {other}"),
    SITE_IS_ANOTHER_CLUSTER("another-cluster", "site {site} now points to a different cluster"),
    ANOTHER_DRILL_RUNS("another drill is running: {holder}"),
    ANOTHER_MACHINE(
            "ssh {node} reaches another machine than when {site} was added: machine id {machineId}, recorded {recordedId}. Nothing was changed."),
    MACHINE_ID_NOT_RECORDED(
            "another-machine",
            "cannot tell whether ssh {node} still reaches the host of {site}: no machine id was recorded. Nothing was changed."),
    SSH_REACHES_ANOTHER_SERVER("another-machine", "ssh {node} and {url} lead to different PostgreSQL servers"),
    CERTIFICATE_UNREADABLE("cannot read the etcd client certificate on any server of {site}: {reason}"),
    CLUSTER_UNHEALTHY("{reason}. Drills need a healthy cluster"),
    COPY_ON_SEVERAL_SERVERS("{count} servers have a copy {copy}"),
    DATASTORE_UNKNOWN("{site}: cannot read from any server: {reason}"),
    DIFFERENT_PEER_PORTS("cannot add {site}: all members must use the same peer port, but they use {ports}"),
    DIFFERENT_TIMERS("the etcd members of {site} have different timers, so Muster cannot predict the outage"),
    DRILL_NEEDS_LAB("{drill} tests a program of your own, which runs only in the lab"),
    DRILL_NEEDS_K3S("{drill} needs a K3s cluster"),
    COMMAND_NEEDS_K3S("drill-needs-k3s", "{site} consists of plain hosts; this command needs a K3s cluster"),
    DRILL_NOT_FOR_HOSTS("drill-needs-k3s", "{drill} needs a K3s cluster; {site} consists of plain hosts"),
    DRILLS_NOT_ALLOWED("{reason}"),
    FAULT_NOT_POSSIBLE("{drill}: {reason}"),
    NO_HOST_FOR_FAULT("fault-not-possible", "{drill} {reason}"),
    HOST_REFUSES_FAULT("fault-not-possible", "{reason}"),
    FILE_NOT_WRITTEN("cannot access {file}: {reason}"),
    INVALID_HOST_NAME("--servers: invalid host name \"{server}\""),
    INVALID_SSH_HOST_NAME("invalid-host-name", "--servers: ssh cannot use the host name \"{host}\""),
    INVALID_SITE_NAME("invalid site name \"{site}\": use lowercase letters, digits, dots and hyphens"),
    LAB_ALREADY_UP("a lab with {running} is already up"),
    K3S_LAB_ALREADY_UP("lab-already-up", "a lab with {running} is already up: site {site}"),
    LAB_API_UNREACHABLE("the K3s servers are up, but this machine cannot reach their API: {reason}"),
    LAB_WITHOUT_STORE("{site} has no etcd"),
    LOGIN_REJECTED("{primary} rejects the login of {server} as {role}: {reason}"),
    LOGIN_NOT_IN_HBA(
            "login-rejected",
            "{primary} rejects the login of {server} as {role} for {purpose}: no line in its pg_hba.conf allows it"),
    LOGIN_FAILED("login-rejected", "{reason}"),
    MANAGED_BY_OPERATOR("{cluster} is managed by {operator}; {drill} would conflict with it. Nothing was changed."),
    MEMBER_MISSING("cannot add {site}: etcd has {count} members, but --etcd lists {listed}"),
    MEMBERS_UNKNOWN("cannot add {site}: no etcd member returned the member list"),
    NO_CREDENTIALS(
            "no PostgreSQL credentials for {cluster}. The role needs REPLICATION and the right to create a schema"),
    NO_EMBEDDED_ETCD("{site} has no embedded etcd; its datastore is {datastore}"),
    NO_SERVER_WITH_ETCD("no-embedded-etcd", "{site} has no known server with embedded etcd"),
    NO_NODE_ACCESS("access to the nodes of {site} is not configured"),
    NO_SSH_TO_HOSTS("no-node-access", "SSH access to the hosts of {site} is not configured"),
    NO_SSH_TO_NODES("no-node-access", "SSH access to the nodes of {site} is not configured"),
    AGENT_NEEDS_QUORUM(
            "no-node-access",
            "the nodes of {site} are unreachable without the Kubernetes API, which needs etcd quorum"),
    NO_POSTGRES("{site} has no PostgreSQL"),
    SPLIT_ROLES("{drill} needs etcd and the API server on every server, but {node} has only one of these roles"),
    NO_SNAPSHOT("{drill} causes quorum loss, and {site} has no etcd snapshot from the last 24 hours{newest}"),
    NO_SWITCHOVER("{cluster} is managed by {operator}, for which Muster has no switchover"),
    OPEN_FAULTS("an earlier run left open faults:\n{faults}"),
    OPEN_RECONCILIATION("a split brain is not resolved: {reason}"),
    OPEN_RECOVERY("{reason}"),
    MEMBERS_OUTSIDE_LAB("outside-lab", "this process runs outside the lab's network and cannot reach its members"),
    SERVERS_OUTSIDE_LAB("outside-lab", "this process runs outside the lab's network and cannot reach its servers"),
    PASSWORD_IN_FILE("{file} contains a PostgreSQL password in plain text"),
    PODS_MISSING("{cluster} has {running} of {count} pods running; drills need a running primary and all standbys"),
    PROBE_MISSING("{drill} expects probe-gap of {probe}, and the run has no such probe"),
    PROGRAM_MISSING("{node} lacks {programs}"),
    ROLE_WITHOUT_REPLICATION("role {role} of {primary} may not replicate"),
    ROOT_NEEDED("the login on {node} has user ID {user}; drills need root"),
    SAME_SERVER_TWICE("--servers names {server} twice"),
    RECONCILED_SERVER_MANAGED(
            "managed-by-operator",
            "{server} is managed by {operator} ({evidence}), which would work against a reconciliation. Nothing was changed"),
    SAME_MEMBER_TWICE(
            "same-server-twice", "cannot add {site}: {first} and {second} are the same member; list each member once"),
    SCRIPT_FAILED("{reason}"),
    SERVER_NOT_STARTED("{server} makes no progress after its start: {reason}"),
    SITE_IN_USE("cannot remove {site}: it has open faults, test data or an incomplete recovery:\n{open}"),
    SITE_NAME_RESERVED("the name \"lab\" is reserved for the lab"),
    SITE_NAME_TAKEN("the site name {site} is in use by another cluster"),
    SITE_NOT_ADDED("cannot add {site}: {host}: {reason}"),
    API_SILENT_AT_REGISTRATION("site-not-added", "cannot add {site}: {reason}"),
    NO_POSTGRES_ANSWERS("site-unreachable", "cannot add {site}: no PostgreSQL server answers: {reason}"),
    NO_MEMBER_ANSWERS("site-unreachable", "cannot add {site}: no etcd member answers: {reason}"),
    ETCD_PORTS_CLOSED("site-unreachable", "cannot add {site}: no etcd member answers: {reason}{closedPorts}"),
    SITE_UNREADABLE("{file}: {reason}"),
    SITE_WITH_AUTHENTICATION("cannot add {site}: etcd authentication is enabled, which Muster does not support"),
    TEST_DATA_LEFT("{left} of {count} keys are not deleted"),
    UNKNOWN_COPY("there is no copy {copy}{ofServer}{unsearched}"),
    UNKNOWN_FAULT("--faults: {site} has no fault \"{fault}\". Faults: {faults}"),
    UNKNOWN_SERVER("{site} has no server {server}. Servers: {servers}"),
    SURVIVOR_IS_LOST("{node} would be the surviving server, but --lost names it"),
    UNKNOWN_LOST_SERVER("unknown-server", "--lost: {node} is not one of the servers"),
    UNKNOWN_SITE("no site is named {site}{sites}"),
    WRONG_PROCESS("{node}: {reason}. A drill would hit the wrong process"),
    UNIT_NOT_ACTIVE("wrong-process", "{node}: {unit}.service is {state}. A drill would hit the wrong process");

    private final String code;
    private final String text;

    SiteError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    SiteError(String code, String text) {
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
