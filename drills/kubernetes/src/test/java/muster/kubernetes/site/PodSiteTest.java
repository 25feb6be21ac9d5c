package muster.kubernetes.site;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.error.EngineError;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.engine.fault.SampleFaults;
import muster.engine.member.Member;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.pods.ServerPod;
import muster.kubernetes.status.NodeSurvey;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class PodSiteTest {

    private static final ServerPod FIRST = new ServerPod("pg-0", "uid-0", "n4", "10.42.4.7");
    private static final ServerPod SECOND = new ServerPod("pg-1", "uid-1", "n1", "10.42.1.9");

    private final List<String> asked = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();
    private boolean throughApi;
    private final PodSite site = site(List.of("n1", "n2", "n3"), FIRST, SECOND);

    @Test
    void site_hasPodsAsMembersAndEveryClusterNode() {
        assertThat(site.members())
                .extracting(Member::name, Member::node)
                .containsExactly(Tuple.tuple("pg-0", "n4"), Tuple.tuple("pg-1", "n1"));
        assertThat(site.nodes()).containsExactly("n1", "n2", "n3", "n4");
        assertThat(site.timers()).isNull();
        assertThatThrownBy(() -> site.shell("n9")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void kill_identifiesThePodByItsUid() {
        FaultScripts kill = site.scripts(new ResolvedFault.Kill(site.members().getFirst()));
        assertThat(kill.inject().text()).endsWith("/pod.sh do uid-0 pg-0 kill");
        assertThat(kill.verifyInjected().text()).endsWith("/pod.sh do uid-0 pg-0 is-down");
        assertThat(kill.recover().text()).endsWith("/pod.sh undo uid-0 pg-0 rejoin");
        assertThat(kill.verifyRecovered().text()).endsWith("/pod.sh undo uid-0 pg-0 is-healthy");
        assertThat(broken).containsExactly("kill on n4");
    }

    @Test
    void faultByHand_injectsNothingAndNeedsThePermissionToKill() {
        FaultScripts byHand =
                site.scripts(new ResolvedFault.ByHand(site.members().getFirst()));
        assertThat(byHand.inject().text()).isEqualTo("true");
        assertThat(byHand.recover().text()).endsWith("/pod.sh restore uid-0 pg-0");
        assertThat(byHand.verifyRecovered().text()).endsWith("/pod.sh undo uid-0 pg-0 answers");
        assertThat(broken).containsExactly("kill on n4");
    }

    @Test
    void isolation_filtersPacketsInThePodsNetwork() {
        FaultScripts isolate =
                site.scripts(new ResolvedFault.Impair(site.members().getFirst(), CutScope.PEERS, Direction.BOTH));
        assertThat(isolate.inject().text())
                .contains("/pod.sh filter pg-0=uid-0,pg-1=uid-1 inject pg-0 ")
                .endsWith(" 5432 5432 pg-1=10.42.1.9");
        assertThat(isolate.recover().text()).contains(" delete pg-0 ").endsWith("pod.sh undo uid-0 pg-0 rejoin");
        assertThat(isolate.verifyRecovered().text())
                .contains(" open pg-0 ")
                .endsWith("pod.sh undo uid-0 pg-0 is-healthy");
        assertThat(asked).singleElement().asString().contains("nft --check");
    }

    @Test
    void nodeLoss_isolatesTheNodeBeforeKillingItsProcesses() {
        FaultScripts loss =
                site.scripts(new ResolvedFault.LoseNode(site.members().getLast()));
        assertThat(loss.inject().text())
                .matches(
                        ".*filter\\.sh inject n1 muster_node_alone all both drop any 2380 2379 n2=10\\.0\\.0\\.2 n3=10\\.0\\.0\\.3"
                                + " && .*server\\.sh kill n1 10\\.0\\.0\\.1 k3s 2379 127\\.0\\.0\\.1/2381"
                                + " && .*containers\\.sh kill n1");
        assertThat(loss.verifyInjected().text())
                .contains("k3s-server.sh is-down n1", "containers.sh ended n1", "filter.sh injected n1");
        assertThat(loss.recover().text()).containsSubsequence("filter.sh delete n1", " && ", "server.sh start n1");
        assertThat(loss.verifyRecovered().text()).contains("filter.sh open n1", "server.sh runs n1");
        assertThat(broken).containsExactly("node-loss on n1");
    }

    @Test
    void nodePartition_killsNothingAndServerRejoins() {
        FaultScripts alone =
                site.scripts(new ResolvedFault.PartNode(site.members().getLast()));
        assertThat(alone.inject().text())
                .contains("filter.sh inject n1 muster_node_alone all")
                .doesNotContain("kill");
        assertThat(alone.recover().text())
                .containsSubsequence("filter.sh delete n1", "server.sh serve n1", "pod.sh undo uid-1 pg-1 rejoin");
        assertThat(alone.verifyRecovered().text())
                .containsSubsequence("server.sh answers n1", "filter.sh open n1", "pod.sh undo uid-1 pg-1 is-healthy");
        assertThat(site.blastRadius(new ResolvedFault.PartNode(site.members().getLast())))
                .contains("also affects n1: of 3 etcd voters, quorum 2, 2 remain");
    }

    @Test
    void agent_isLostAlsoInAClusterWithOneServer() {
        PodSite sole = site(List.of("n1"), FIRST, SECOND);
        FaultScripts loss =
                sole.scripts(new ResolvedFault.LoseNode(sole.members().getFirst()));
        assertThat(loss.inject().text())
                .containsSubsequence(
                        "filter.sh inject n4 muster_node_alone all both drop any 6443 10250 n1=10.0.0.1",
                        "server.sh kill n4 127.0.0.1 k3s-agent 10250 127.0.0.1/10250");
        assertThat(loss.verifyInjected().text()).contains("containers.sh cut-off n4 6443 10.0.0.1");
    }

    @Test
    void unsafeNodeLoss_isRefusedWithReason() {
        ResolvedFault last = new ResolvedFault.LoseNode(site.members().getLast());
        refused(
                site(List.of("n1"), FIRST, SECOND),
                last,
                error(KubernetesError.FAULT_NOT_POSSIBLE).containing("reason", "n1 is the only server"));
        refused(
                site(List.of("n1", "n2"), FIRST, SECOND),
                last,
                error(KubernetesError.FAULT_NOT_POSSIBLE)
                        .with("reason", "pg-1: without n1 only 1 of 2 etcd members are left, which is not a quorum"));
        ServerPod onSameNode = new ServerPod("pg-0", "uid-0", "n1", "10.42.1.8");
        refused(
                site(List.of("n1", "n2", "n3"), onSameNode, SECOND),
                last,
                error(KubernetesError.ALL_PODS_ON_ONE_NODE).with("pod", "pg-1").with("node", "n1"));
        throughApi = true;
        refused(
                site,
                last,
                error(KubernetesError.FAULT_BLOCKS_AGENT).with("pod", "pg-1").with("fault", "node-loss"));
    }

    @Test
    void unsupportedFaults_areRefusedWithReason() {
        Member member = site.members().getLast();
        refused(
                new ResolvedFault.FillDisk(member),
                error(EngineError.FAULT_NOT_POSSIBLE)
                        .with("member", "pg-1")
                        .containing("reason", "its volume may share a file system"));
        refused(
                new ResolvedFault.Reboot(member),
                error(EngineError.FAULT_NOT_POSSIBLE)
                        .with("member", "pg-1")
                        .containing("reason", "a pod cannot reboot"));
        refused(
                new ResolvedFault.ClockJump(member, Duration.ofHours(1)),
                error(EngineError.FAULT_NOT_POSSIBLE)
                        .with("member", "pg-1")
                        .with("reason", "a container has its node's clock"));
        refused(
                new ResolvedFault.FillQuota(member),
                error(EngineError.FAULT_NOT_POSSIBLE)
                        .with("member", "pg-1")
                        .with("reason", "PostgreSQL has no space quota"));
        assertThatThrownBy(() -> site.script(new ResolvedAction.Replace(member)))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.POSTGRES_HAS_NO_MEMBERS).with("member", "pg-1"));
    }

    @Test
    void serverCommand_quotesItsArguments() {
        assertThat(site.serverCommand("keep-as", site.members().getLast(), "it's; $(id)")
                        .text())
                .endsWith("pod.sh do uid-1 pg-1 keep-as 'it'\\''s; $(id)'");
    }

    @Test
    void latencyCaveat_describesTheTunnel() {
        assertThat(site.latencyCaveat())
                .hasValueSatisfying(doubt -> assertThat(doubt)
                        .contains(
                                "an SSH tunnel to its node",
                                "1.3 ms",
                                "the tunnel reports a refused connection as a closed one"));
    }

    private void refused(ResolvedFault resolvedFault, ExpectedError why) {
        refused(site, resolvedFault, why);
    }

    private static void refused(PodSite where, ResolvedFault resolvedFault, ExpectedError why) {
        assertThatThrownBy(() -> where.scripts(resolvedFault))
                .isInstanceOf(UserException.class)
                .satisfies(why);
    }

    private PodSite site(List<String> voters, ServerPod... pods) {
        return new PodSite(
                new PodSite.PodPlace(
                        new ServerSite.Identity("home", "cluster", List.of("n1", "n2", "n3", "n4")),
                        voters.stream().map(PodSiteTest::voter).toList(),
                        PodSet.USUAL),
                Arrays.stream(pods).map(PodSiteTest::server).toList(),
                new FakeAccess(),
                (node, fault) -> broken.add(fault + " on " + node),
                Duration.ofNanos(1_250_000));
    }

    private static SiteServer voter(String node) {
        String address = "10.0.0." + node.substring(1);
        return new SiteServer(node, address, URI.create("https://%s:2379".formatted(address)), NodeSurvey.USUAL_DATA);
    }

    private static PodServer server(ServerPod pod) {
        return new PodServer(
                pod, URI.create("postgresql://127.0.0.1:1/muster"), URI.create("postgresql://127.0.0.1:2/muster"));
    }

    /** Node access with which every script succeeds. */
    private final class FakeAccess implements NodeAccess {
        @Override
        public Shell shell(String node) {
            return (command, deadline) -> {
                asked.add(command.text());
                return new Shell.Result(0, "", "");
            };
        }

        @Override
        public int forward(String node, int port) {
            throw new AssertionError("no tunnel is wanted");
        }

        @Override
        public int forward(String node, String host, int port) {
            throw new AssertionError("no tunnel is wanted");
        }

        @Override
        public MachineIdentity machine(String node) {
            return MachineIdentity.UNKNOWN;
        }

        @Override
        public boolean throughApi() {
            return throughApi;
        }

        @Override
        public String id() {
            return "test";
        }

        @Override
        public void close() {}
    }

    @Test
    void refusals_matchTheSupportTable() throws ReflectiveOperationException {
        SampleFaults.assertSupport(site, ServerSupport.POD);
    }
}
