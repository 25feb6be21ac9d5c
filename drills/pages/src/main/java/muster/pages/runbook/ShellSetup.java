package muster.pages.runbook;

import muster.engine.drill.Drill;
import muster.engine.member.StoreKind;

/** Where a reader opens a shell on each kind of site, in Markdown. */
final class ShellSetup {

    private static final String PASTE = """
            Fill in the values in an editor, and paste this block into each shell; paste it again when you know more of them. A block that \
            prints `STOP`, or another error, has ended there: do not go on before you know why.""";

    private static final String K3S_ETCD = """
            Work as root, in bash, on the K3s server that a block names. K3s has no `etcdctl`: install it beforehand with \
            `apt install etcd-client`.""";

    private static final String K3S_POSTGRES = """
            Work in bash, where `kubectl` reaches the cluster; a block for `$NODE` needs root on that node. With an operator such as \
            CloudNativePG or Patroni, let it stop, promote and rejoin servers.""";

    private static final String HOSTS = "Work as root, in bash, on the host that a block names.";

    private ShellSetup() {}

    static String of(SiteKind kind, Drill drill) {
        boolean postgres = drill.kind().service() == StoreKind.Service.POSTGRES;
        String where = switch (kind) {
            case k3s -> postgres ? K3S_POSTGRES : K3S_ETCD;
            case hosts -> HOSTS;
            case lab ->
                "Open a shell on the server that a block names, such as `muster lab shell %s`."
                        .formatted(postgres ? "p1" : "m1");
        };
        return where + "\n" + PASTE;
    }
}
