package muster.kubernetes.error;

import muster.engine.error.ErrorTemplate;

/** The errors of Kubernetes clusters, their nodes and plain hosts. Where no code is given, it follows from the name. */
public enum KubernetesError implements ErrorTemplate {
    AGENT_DISCONNECTED("{node}: the connection through its node agent broke{reason}"),
    AGENT_FAILED("{reason}"),
    AGENT_NOT_RUNNING("{node}: its node agent does not run: {reason}; next: {command}"),
    AGENT_UNREACHABLE("{node} cannot be reached through its node agent: {reason}"),
    AGENT_REQUEST_FAILED(
            "agent-unreachable",
            "{node} cannot be reached through its node agent: {server} answers HTTP {status}: {reason}"),
    AGENT_WITHOUT_POD_TUNNEL("{node}: the node agent reaches only the node's own ports, not those of a pod"),
    AGENT_WITHOUT_SCRIPT("{node}: its node agent cannot run a script: {reason}"),
    ANOTHER_SYSTEM_IDENTIFIER(
            "another-cluster",
            "{standby} belongs to a different cluster than {primary}: their system identifiers are {standbyId} and {primaryId}"),
    ANOTHER_CERTIFICATE_AUTHORITY(
            "another-cluster",
            "{host} belongs to another cluster: its CA certificate is not that of the other servers"),
    SEPARATE_ETCD_CLUSTER(
            "another-cluster", "{host} runs a separate etcd cluster, which has none of the other servers' members"),
    RECOVERY_OF_ANOTHER_CLUSTER(
            "another-cluster",
            "an unfinished recovery has the same server names, but ssh {node} reaches another cluster now"),
    ANOTHER_MACHINE(
            "ssh {host} reaches another machine than the node {node} of context {context}: {difference}. Nothing was changed."),
    ANOTHER_RECOVERY_RUNS("{node} is in use by another recovery, {recovery}, which was started elsewhere"),
    ANOTHER_TIMELINE("{standby} is on timeline {timeline}, and its primary {primary} on {primaryTimeline}"),
    API_SERVER_ERROR("{request}: {server} answers HTTP {status}: {reason}"),
    SWITCHOVER_REQUEST_FAILED("api-server-error", "{cluster}: the API server answers HTTP {status}: {reason}{advice}"),
    AGENT_EXEC_FORBIDDEN(
            "api-server-forbids",
            "{node}: these credentials may not run commands in the node agents of the namespace {namespace}"),
    SWITCHOVER_FORBIDDEN(
            "api-server-forbids",
            "these credentials may not {verb} {resource} of {group} in {namespace}: CloudNativePG needs that for a switchover"),
    READ_FORBIDDEN("api-server-forbids", "these credentials may not read {resource} at {server}"),
    POD_LIST_FORBIDDEN(
            "api-server-forbids", "these credentials may not read StatefulSets and pods of the namespace {namespace}"),
    REQUEST_FORBIDDEN("api-server-forbids", "these credentials may not: {reason}"),
    API_SERVER_REJECTS_CREDENTIALS("the API server {server} rejects these credentials"),
    API_SERVER_SILENT("the API server {server} does not answer within {seconds} s"),
    SWITCHOVER_REQUEST_TIMED_OUT("api-server-silent", "the API server {server} does not answer in time"),
    API_SERVER_UNREACHABLE("{reason}"),
    ALL_API_SERVERS_FAILED("api-server-unreachable", "no API server {task}: {errors}"),
    CANCELLED("cancelled before {node} was checked"),
    CERTIFICATE_UNREADABLE("the certificate authority of {file} cannot be read: {reason}"),
    CLOCK_UNREADABLE("{node}: cannot read its clock: {reason}"),
    DATABASE_IS_MOUNT_POINT("{node}: {folder} is a mount point, and cannot be moved aside"),
    DATA_DIRECTORY_DIFFERS("{node}: its data is in {found}, but its settings name {configured} for its next start"),
    DIRECTORY_NOT_CREATED("cannot create the directory {folder}: {reason}"),
    DISK_CHECK_FAILED("{reason}"),
    VOLUME_TOO_SMALL(
            "disk-space-missing",
            "{server}: its volume has {free} MiB free, and copies of its {used} MiB of data may need {needed} MiB"),
    NO_SPACE_FOR_BACKUP(
            "disk-space-missing", "{node}: the backup copy needs {needed} MiB, but its disk has {free} MiB free"),
    DISK_SPACE_UNKNOWN("{server}: its volume cannot be measured: no {field} in \"{output}\""),
    EARLIER_STATEFULSET("{statefulSet} was created by another version of Muster ({label}={version})"),
    ETCD_UNREADABLE("{host}: {reason}"),
    FAULT_BLOCKS_AGENT(
            "fault-blocks-recovery",
            "{pod}: {fault} blocks access to the node agent, so {node} could not be recovered until then"),
    FAULT_STOPS_KUBELET(
            "fault-blocks-recovery",
            "{member}: {fault} stops the kubelet too, and with it access to the node agent, so the node could not be recovered until then"),
    FAULT_NOT_POSSIBLE("{reason}"),
    FILE_UNREADABLE("{file} cannot be read"),
    FOREIGN_STATEFULSET(
            "{statefulSet} was not created from Muster's manifests: its containers would start PostgreSQL again during a drill"),
    INTERRUPTED("{cluster}: the request was interrupted"),
    INVALID_NODE_NAME("\"{node}\" is not a valid node name"),
    INVALID_STATEFULSET("\"{value}\" is not a StatefulSet; expected NAMESPACE/NAME"),
    IPV6_NOT_SUPPORTED("{node}: IPv6 is the first address family of K3s, which Muster does not support"),
    KUBECONFIG_INCOMPLETE("{file} has no {field}"),
    KUBECONFIG_INVALID("{file}:{line}: the kubeconfig {problem}"),
    LOGS_TO_FILE("{node}: with the setting log, K3s forks, and a signal to its unit would miss the server"),
    MACHINE_UNKNOWN(
            "cannot tell whether ssh {host} reaches the node {node} of context {context}: the cluster never reported which machine it is. Nothing was changed."),
    MANAGED_BY_OPERATOR("{cluster} is managed by {operator}; a drill would conflict with it. Nothing was changed"),
    FAULT_CONFLICTS_WITH_OPERATOR(
            "managed-by-operator", "{member} is managed by {operator}, which would interfere with {fault}"),
    NEWEST_SERVER_UNKNOWN(
            "cannot read the last raft index of {servers}, so the server with the newest data is unknown"),
    NO_AGENT("no node agent is installed on this cluster"),
    NO_AGENT_ON_NODE("no-agent", "{node} has no node agent; there is one on {nodes}"),
    NO_API_SERVER("no API server is known"),
    DATASTORE_IS_SQLITE(
            "no-embedded-etcd", "{host} stores its cluster in SQLite, not in etcd: there is no quorum to recover"),
    DATASTORE_IS_EXTERNAL("no-embedded-etcd", "{host} uses an external datastore ({endpoint}), not embedded etcd"),
    SERVER_WITHOUT_ETCD(
            "no-embedded-etcd", "{host} has only the role control-plane (disable-etcd), and no etcd member"),
    NO_ETCD_DATA("no server of {site} has any etcd data: no server can be recovered"),
    SURVIVOR_WITHOUT_DATA("no-etcd-data", "{node} has no etcd data: the cluster cannot be rebuilt from it"),
    NO_FREE_PORT("no free port on 127.0.0.1: {reason}"),
    NO_K3S_SERVER("{host} has no K3s server: systemd has no unit k3s"),
    NODE_IS_K3S_AGENT("no-k3s-server", "{host} is a K3s agent, not a server"),
    NO_OTHER_SERVER("{member}: no other server can become primary"),
    ALL_PODS_ON_ONE_NODE(
            "no-other-server",
            "{pod}: every PostgreSQL server of its set is on {node}: no standby would remain to promote"),
    NO_PRIMARY("no server is the primary: every one of them is in recovery"),
    STANDBY_WITHOUT_PRIMARY(
            "no-primary", "{standby} is a standby without a primary: without {primary} there is no server to promote"),
    NO_STANDBY("{statefulSet} has {pods}; a drill needs a primary and a standby"),
    NO_TOKEN("{node} could not {task}: its settings have no token, and {file} is missing"),
    NO_SUCH_FILE("{file} does not exist"),
    NOT_A_FILE("no-such-file", "{file} is not a file"),
    NODE_CHECK_FAILED("{reason}"),
    NODE_UNREADABLE("{node}: {reason}"),
    NOT_KUBERNETES("{server} is not a Kubernetes API server"),
    NO_KUBERNETES_VERSION("not-kubernetes", "{server} answers HTTP {status}, but reports no Kubernetes version"),
    OBJECT_FIELD_INVALID("{object}: {field} is not a valid {kind}: \"{value}\""),
    OBJECT_FIELD_MISSING("object-field-invalid", "{object}: {field} is not set"),
    OBJECT_KEEPS_CHANGING("{cluster}: another client keeps changing the Cluster resource"),
    OUTPUT_TOO_LARGE("{node}: a script printed more than {limit} bytes"),
    POD_NOT_RUNNING("{pod} does not run: {reason}"),
    POD_UNREACHABLE("cannot run commands in {pod} from {node}: {reason}"),
    PODS_UNREACHABLE(
            "web servers in pods do not answer: {pods} (kubectl get pods -n {namespace}; or a packet filter before the nodes' ports)"),
    PODS_UNREADABLE("{reason}"),
    PORT_NOT_CLOSED("a forwarded port cannot be closed: {reason}"),
    PORT_NOT_FORWARDED("{pod}: cannot forward a port to it: {reason}"),
    POSTGRES_HAS_NO_MEMBERS("{member}: only members of etcd can be replaced"),
    PROGRAM_MISSING("{host}: curl is not installed, and Muster needs it to query etcd"),
    RECOVERY_PROGRAMS_MISSING("program-missing", "{node} lacks {programs}"),
    QUORUM_EXISTS("{site} has a majority: {node} answered a linearizable read. Nothing was changed."),
    QUOTA_CHECK_FAILED("{reason}"),
    RECOVERY_FAILED("{reason}"),
    RECOVERY_INCOMPLETE("every step is done, but the cluster is still incomplete: {reason}"),
    RECOVERY_ROLLED_BACK("{reason}. The recovery was rolled back: every server has its former data"),
    ROLLBACK_FAILED("recovery-failed", "{reason}. The rollback is incomplete: {rollback}"),
    RUN_DATA_EXISTS("namespace {namespace} already holds {count} {resource} of {run}"),
    RUN_CONFIG_MAPS_EXIST("run-data-exists", "namespace {namespace} already holds {count} ConfigMaps of {run}"),
    SAME_SERVER_TWICE("{first} and {second} are the same server"),
    SCRIPT_FAILED("{reason}"),
    AGENT_SCRIPT_TIMED_OUT(
            "script-killed", "{node}: the script did not end within {millis} ms; the node will kill it{reason}"),
    SSH_SCRIPT_TIMED_OUT("script-killed", "{node}: the script was {ending} after {millis} ms: {reason}"),
    SCRIPTS_NOT_WRITTEN("{node}: cannot write Muster's scripts to {folder}: {reason}"),
    SERVER_ALREADY_RESET("a reset began on {node}, and K3s has not served since (reset-flag): K3s refuses another one"),
    SURVIVOR_UNREACHABLE("server-unreachable", "{node} cannot be reached: {reason}"),
    POSTGRES_UNREACHABLE("server-unreachable", "{member} does not answer as PostgreSQL: {reason}"),
    LOST_SERVER_MAY_RUN("server-unreachable", "{node} may still run: {reason}"),
    SETTING_PREVENTS_JOIN("{node}: without its data, its setting {setting} would keep it from joining the cluster"),
    SETTINGS_UNREADABLE("{node}: its settings cannot be read: {reason}"),
    SITE_UNREADABLE("{reason}. Nothing was changed."),
    SNAPSHOT_INVALID("{node}: {file} is not a complete etcd snapshot"),
    SNAPSHOT_UNREADABLE("{reason}"),
    SPLIT_BRAIN("{servers} are both primary: resolve this split brain before you run a drill"),
    SSH_DENIED("{node}: SSH access was denied: {reason}"),
    SSH_FAILED("{configuration}: {reason}"),
    SSH_HOST_KEY_CHANGED("{node}: its SSH host key differs from the one in known_hosts"),
    SSH_HOST_KEY_UNKNOWN("{node}: its SSH host key is not in known_hosts"),
    SSH_HOST_UNRESOLVED("{node}: ssh cannot resolve this host name"),
    SSH_NOT_ENDED("ssh ended and left its output open"),
    SSH_NOT_STARTED("cannot run ssh: {reason}"),
    SSH_IO_FAILED("ssh-not-started", "cannot read the output of ssh: {reason}"),
    SSH_TUNNEL_FAILED("{node}: ssh cannot open a tunnel to {target}: {reason}"),
    SSH_UNREACHABLE("{node} cannot be reached by ssh: {reason}"),
    SSH_WITHOUT_ROOT("{node}: ssh logs in as an ordinary user who cannot become root: {reason}"),
    SWITCHOVER_PRIMARY_CHANGED(
            "{cluster} changed since its primary was {former}: {phase}, current primary {currentPrimary}, target primary {targetPrimary}"),
    SYSTEMD_MISSING("{node} has no systemd; systems such as Alpine and k3d are not supported"),
    SYSTEMD_SILENT("{host}: systemd does not report the state of {unit}: {reason}"),
    TOO_FEW_SERVERS("this drill needs three or another odd number of servers with etcd, but {site} has {count}"),
    TOO_FEW_VOTERS(
            "too-few-servers",
            "lose-data needs three voters or more, because only a quorum can remove the lost member; there are {count}"),
    UNITS_READ_ONLY("{node}: /etc/systemd/system is read-only, as on NixOS, so the node could not recover by itself"),
    UNKNOWN_SERVER("{server} is not a server with etcd; those are {servers}"),
    UNKNOWN_STATEFULSET("there is no StatefulSet {name} in the namespace {namespace}{others}"),
    VOTER_UNKNOWN("etcd also has the voter {voters}, which is none of these servers"),
    VOTERS_UNKNOWN("the voters are not known, because K3s does not run on {servers}");

    private final String code;
    private final String text;

    KubernetesError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    KubernetesError(String code, String text) {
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
