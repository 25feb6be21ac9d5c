package muster.kubernetes.api;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import muster.engine.member.Member;
import muster.etcd.EtcdKeys;
import muster.etcd.EtcdStore;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.ssh.SshAccess;
import muster.kubernetes.status.EtcdCertificates;
import muster.kubernetes.status.EtcdEndpoints;
import muster.kubernetes.status.SiteInspector;
import muster.kubernetes.status.SiteSnapshot;

/** The real cluster given by MUSTER_TEST_KUBECONFIG, MUSTER_TEST_CONTEXT and MUSTER_TEST_SSH_CONFIG. */
final class TestCluster implements AutoCloseable {

    private final SshAccess access;
    private final SiteInspector inspector;

    final Kubeconfig kubeconfig;
    final List<Member> servers;
    final List<Member> members;
    private final EtcdKeys keys;

    TestCluster(Path sockets) throws InterruptedException {
        kubeconfig = Kubeconfig.read(Path.of(named("MUSTER_TEST_KUBECONFIG")), named("MUSTER_TEST_CONTEXT"));
        access = new SshAccess(Path.of(named("MUSTER_TEST_SSH_CONFIG")), sockets, MachineCheck.ANY);
        inspector = new SiteInspector("test", kubeconfig, access, List.of());
        SiteSnapshot snapshot = inspector.inspect();
        EtcdCertificates seen = Objects.requireNonNull(snapshot.certificates(), "no certificates of etcd were seen");
        members = new EtcdEndpoints(access).members(snapshot);
        keys = new EtcdKeys(seen.origin(), seen.authority(), seen.certificate(), seen.key());
        servers = snapshot.nodes().stream()
                .map(node ->
                        new Member(node.name(), node.name(), URI.create("https://%s:6443".formatted(node.address()))))
                .toList();
    }

    /** Returns a new store for the etcd members; the caller closes it. */
    EtcdStore etcd() {
        return EtcdStore.withoutHttp(members, keys);
    }

    private static String named(String variable) {
        return Objects.requireNonNull(System.getenv(variable), variable);
    }

    @Override
    public void close() {
        inspector.close();
        access.close();
    }
}
