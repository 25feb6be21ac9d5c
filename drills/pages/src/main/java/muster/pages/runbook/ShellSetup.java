package muster.pages.runbook;

import muster.engine.drill.Drill;

/** How to prepare a shell on each kind of site, in Markdown. */
final class ShellSetup {

    private static final String K3S_ETCD = """
            Work as root on a K3s server. Replace the placeholders in capitals before an incident.

            ```sh
            export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=https://SERVER1:2379,https://SERVER2:2379,https://SERVER3:2379
            export ETCDCTL_CACERT=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt
            export ETCDCTL_CERT=/var/lib/rancher/k3s/server/tls/etcd/client.crt
            export ETCDCTL_KEY=/var/lib/rancher/k3s/server/tls/etcd/client.key
            ```

            K3s has no `etcdctl`. Install it on each server beforehand: `apt install etcd-client`, or etcd's own release. Port 2379 speaks only
            gRPC with these certificates. Until you have `etcdctl`, ask each server for its metrics; `has_leader 1` on a majority means that etcd
            works:

            ```sh
            curl -s http://127.0.0.1:2381/metrics | grep -E '^etcd_server_(has_leader|is_leader) '
            ```""";

    private static final String K3S_POSTGRES = """
            Use `kubectl` from your machine, or as root on a K3s server. Replace the placeholders in capitals: `POD` is the pod of the server that a command
            names. With an operator such as CloudNativePG or Patroni, let it stop, promote and rejoin servers.

            ```sh
            kubectl get pods -A -o wide | grep -iE 'postgres|pg'
            ```""";

    private static final String HOSTS_ETCD = """
            Work as root on one of the hosts. Replace the placeholders in capitals before an incident. The last line is only for TLS; then the addresses
            begin with `https`, and curl needs `--cacert`, `--cert` and `--key` too.

            ```sh
            export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=http://HOST1:2379,http://HOST2:2379,http://HOST3:2379
            export ETCDCTL_CACERT=CA.crt ETCDCTL_CERT=CLIENT.crt ETCDCTL_KEY=CLIENT.key
            ```""";

    private static final String HOSTS_POSTGRES = """
            Work as root on the host that a command names. Type `cd /` first: the user `postgres` cannot read root's directory, and each command
            would say so. `VERSION` is the major version that this prints:

            ```sh
            pg_lsclusters
            ```""";

    private static final String LAB_ETCD = """
            Open a shell on a server of the lab with `muster lab shell m1`. In it:

            ```sh
            export ETCDCTL_ENDPOINTS=http://198.18.1.1:2379,http://198.18.1.2:2379,http://198.18.1.3:2379
            export LAB="${MUSTER_STATE_HOME:-$HOME/.local/state/muster}/lab"
            ```""";

    private static final String LAB_POSTGRES = """
            Open a shell on the server that a command names: `muster lab shell p1` for the primary, `p2` for the standby. In it:

            ```sh
            export LAB="${MUSTER_STATE_HOME:-$HOME/.local/state/muster}/lab"
            ```""";

    private ShellSetup() {}

    static String of(SiteKind kind, Drill drill) {
        boolean postgres = drill.store().equals("postgres");
        return switch (kind) {
            case k3s -> {
                if (!postgres) {
                    yield K3S_ETCD;
                }
                // A drill that breaks a node needs both.
                yield drill.name().startsWith("k3s-") ? K3S_ETCD + "\n\n" + K3S_POSTGRES : K3S_POSTGRES;
            }
            case hosts -> postgres ? HOSTS_POSTGRES : HOSTS_ETCD;
            case lab -> postgres ? LAB_POSTGRES : LAB_ETCD;
        };
    }
}
