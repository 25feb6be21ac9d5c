package muster.applications.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import muster.applications.ClusterObjects;
import muster.applications.cluster.ObjectKind;
import muster.applications.probe.ProbeAddress;
import muster.engine.application.ImpactReport;
import muster.engine.application.ProbeSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForecastTest {

    private static final String CLAIM = "volumes:[{name:'v',persistentVolumeClaim:{claimName:'data'}}]";
    private static final String MOVES = "down 340 s to 390 s";
    private static final String STUCK = "down until the node is back";

    private final ClusterObjects cluster = new ClusterObjects();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            down 340 s to 390 s: 1 replica    | ""
            down 60 s to 110 s                | tolerations:[{operator:'Exists',effect:'NoExecute',tolerationSeconds:20}]
            back: it tolerates an unreachable | tolerations:[{operator:'Exists'}]
            down 360 s to 410 s               | containers:[{readinessProbe:{initialDelaySeconds:20}}]
            without the data of its hostPath  | volumes:[{hostPath:{path:'/x'}}]
            back: its nodeName is n2          | nodeName:'n2'
            back: its node selector           | nodeSelector:{'kubernetes.io/hostname':'n2'}
            back: its node affinity           | affinity:{nodeAffinity:{REQUIRED:{nodeSelectorTerms:[{matchFields:[{key:'metadata.name',operator:'NotIn',values:['n1','n3']}]}]}}}
            down 340 s                        | affinity:{nodeAffinity:{REQUIRED:{nodeSelectorTerms:[{},{matchExpressions:[{key:'cores',operator:'Gt',values:['4']}]}]}}}
            back: each other node that fits   | nodeSelector:{gpu:'yes'}
            down 340 s                        | nodeSelector:{gpu:'yes'},tolerations:[{key:'gpu',value:'only'}]
            back: a pod anti-affinity         | affinity:{podAntiAffinity:{REQUIRED:[{HOST,labelSelector:{matchLabels:{app:'other'}}}]}}
            down 340 s                        | affinity:{podAntiAffinity:{REQUIRED:[{HOST,namespaces:['b'],labelSelector:{}}]}}
            down 340 s                        | affinity:{podAffinity:{REQUIRED:[{HOST,labelSelector:{matchLabels:{app:'other'}}}]}}
            back: its pod affinity            | affinity:{podAffinity:{REQUIRED:[{HOST,labelSelector:{matchLabels:{app:'web'}}}]}}
            unknown: its affinity selects     | affinity:{podAffinity:{REQUIRED:[{HOST,labelSelector:{},namespaceSelector:{matchLabels:{x:'y'}}}]}}
            back: its topology spread         | topologySpreadConstraints:[{HOST,maxSkew:1,whenUnsatisfiable:'DoNotSchedule',labelSelector:{}}]
            down 340 s                        | topologySpreadConstraints:[{HOST,maxSkew:1,whenUnsatisfiable:'DoNotSchedule',labelSelector:{},nodeTaintsPolicy:'Honor'}]
            back: its host port 53            | containers:[{ports:[{hostPort:53}]}]
            down 340 s                        | containers:[{ports:[{hostPort:53,protocol:'UDP'}]}]
            down 340 s                        | containers:[{resources:{requests:{cpu:'500m',memory:'4096Mi'}}}]
            enough free cpu                   | containers:[{resources:{requests:{cpu:'501m'}}}]
            enough free memory                | initContainers:[{resources:{requests:{memory:'4.3e9'}}}]
            enough free cpu                   | initContainers:[{restartPolicy:'Always',resources:{requests:{cpu:'0.3'}}}],containers:[{resources:{requests:{cpu:'0.3'}}}]
            unknown: no other node has enough | priority:5,containers:[{resources:{requests:{cpu:'1'}}}]
            unknown: the scheduler own        | schedulerName:'own'
            """)
    void soleReplica_followsTheScheduler(String expected, String spec) throws Exception {
        cluster.change(
                        ObjectKind.NODES,
                        0,
                        "{metadata:{labels:{gpu:'yes'}},spec:{taints:[{key:'gpu',value:'only',effect:'NoSchedule'}]}}")
                .change(ObjectKind.NODES, 2, "{metadata:{labels:{cores:'16'}}}")
                .deployment(
                        "other", "containers:[{ports:[{hostPort:53}],resources:{requests:{cpu:'1500m'}}}]", "n1", "n3")
                .deployment("web", expanded(spec), "n2");

        assertThat(lost("web", "n2")).contains(expected);
        assertThat(lost("other", "n2")).startsWith("unaffected");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            StatefulSet | n2    | back: a StatefulSet's pod is not replaced | down up to 60 s
            DaemonSet   | n2    | back: a DaemonSet's pod                   | unaffected
            DaemonSet   | n2 n3 | 50% fail for 40 s to 55 s                 | unaffected
            ReplicaSet  | n2 n3 | 50% fail for 40 s to 55 s                 | 50% fail for up to 5 s
            ReplicaSet  | n2 n2 | down 340 s to 390 s: all 2                | down up to 30 s
            ""          | n2    | down for good                             | the drain is blocked
            Cluster     | n2 n3 | unknown: the operator of its Cluster      | unknown
            """)
    void controller_decides(String kind, String nodes, String loss, String drain) throws Exception {
        cluster.owned(kind, "web", "", nodes.split(" ", -1));

        assertThat(lost("web", "n2")).contains(loss);
        assertThat(answer("web", Disruption.drain(List.of("n2")))).contains(drain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            back: its volume a/data is on n2 | unaffected | nodeAffinity:{required:{nodeSelectorTerms:[{matchExpressions:[{key:'kubernetes.io/hostname',operator:'In',values:['n2']}]}]}}
            unknown: it stops, and driver.lo | unaffected | csi:{driver:'driver.longhorn.io',volumeAttributes:{numberOfReplicas:'3'}}
            unknown                          | unknown    | csi:{driver:'driver.longhorn.io',volumeAttributes:{numberOfReplicas:'1'}}
            down 340 s                       | NFS server | nfs:{server:'192.0.2.3'}
            back: its old pod keeps          | unaffected | csi:{driver:'nfs.csi.k8s.io'},accessModes:['ReadWriteOncePod']
            """)
    void volume_decides(String ownNode, String otherNode, String spec) throws Exception {
        cluster.deployment("web", CLAIM, "n2")
                .add(ObjectKind.CLAIMS, "data", "{spec:{volumeName:'pv'}}")
                .add(ObjectKind.VOLUMES, "pv", "{spec:{" + spec + "}}");

        assertThat(lost("web", "n2")).contains(ownNode);
        assertThat(lost("web", "n3")).contains(otherNode);
        cluster.refusing(ObjectKind.VOLUMES);
        assertThat(List.of(lost("web", "n2"), lost("web", "n3")))
                .allMatch(answer -> answer.matches("unknown.*may not list persistentvolumes"));
    }

    @Test
    void detection_followsTheLeaseTheVersionAndTheArguments() throws Exception {
        cluster.deployment("web", "", "n1", "n2");

        assertThat(lost("web", "n1")).contains("60 s to 90 s");
        assertThat(answer("web", Disruption.loss(List.of("n2"), true))).contains("40 s to 90 s");
        cluster.version("v1.31.5+k3s1");
        assertThat(lost("web", "n2")).contains("30 s to 45 s");
        for (int node = 0; node < 3; node++) {
            cluster.change(
                    ObjectKind.NODES,
                    node,
                    "{metadata:{annotations:{'k3s.io/node-args':'[\"--kube-controller-manager-arg\",\"node-monitor-grace-period=20s\"]'}}}");
        }
        assertThat(lost("web", "n2")).contains("10 s to 25 s");
        cluster.refusing(ObjectKind.LEASES);
        assertThat(lost("web", "n2")).contains("10 s to 60 s");
    }

    @Test
    void withoutQuorumOrMostNodes_nothingMoves() throws Exception {
        cluster.agent(4)
                .agent(5)
                .deployment("web", "", "n2")
                .deployment("pair", "", "n1", "n2")
                .deployment("safe", "", "n1");

        assertThat(lost("web", "n2", "n3")).startsWith(STUCK).contains("quorum");
        assertThat(lost("pair", "n2", "n3")).startsWith("50% fail until the node is back");
        assertThat(lost("safe", "n2", "n3")).startsWith("unaffected");
        assertThat(lost("web", "n2", "n4")).startsWith("down 340 s to 400 s");
        assertThat(lost("web", "n2", "n4", "n5")).contains("evictions stop");
    }

    @Test
    void podsThatFitOnlyAlone_areAllUnknown() throws Exception {
        Stream.of("one", "two", "three")
                .forEach(name -> cluster.deployment(name, "containers:[{resources:{requests:{memory:'3Gi'}}}]", "n2"));
        cluster.deployment("small", "", "n2");

        assertThat(List.of(lost("one", "n2"), lost("two", "n2"), lost("three", "n2")))
                .allMatch(answer -> answer.startsWith("unknown: not all"));
        assertThat(lost("small", "n2")).startsWith(MOVES);
    }

    @Test
    void affinitiesOfOtherPods_count() throws Exception {
        cluster.deployment(
                        "follower",
                        expanded("affinity:{podAffinity:{REQUIRED:[{HOST,labelSelector:{matchLabels:{app:'db'}}}]}}"),
                        "n2")
                .deployment("db", "", "n2")
                .deployment("web", "", "n2")
                .deployment(
                        "shy",
                        expanded(
                                "affinity:{podAntiAffinity:{REQUIRED:[{HOST,labelSelector:{matchLabels:{app:'web'}}}]}}"),
                        "n1",
                        "n3");

        assertThat(lost("follower", "n2")).startsWith(MOVES);
        assertThat(lost("web", "n2")).startsWith(STUCK);
    }

    @Test
    void budget_blocksADrain_butNotALoss() throws Exception {
        Disruption drain = Disruption.drain(List.of("n2"));
        cluster.deployment("web", "", "n2", "n2")
                .add(ObjectKind.BUDGETS, "keep", "{spec:{selector:{}},status:{disruptionsAllowed:0}}");

        assertThat(lost("web", "n2")).startsWith(MOVES);
        assertThat(answer("web", drain)).contains("blocked", "a/keep");
        cluster.last(ObjectKind.BUDGETS, "{status:{disruptionsAllowed:1}}");
        assertThat(answer("web", drain)).startsWith("50% fail for up to 5 s");
        cluster.add(ObjectKind.BUDGETS, "second", "{spec:{selector:{}},status:{disruptionsAllowed:1}}");
        assertThat(answer("web", drain)).contains("several disruption budgets");
        cluster.refusing(ObjectKind.BUDGETS);
        assertThat(answer("web", drain)).startsWith("unknown");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            INGRESSES      | {spec:{ingressClassName:'traefik',tls:[{}],rules:[{host:'web.test',http:{paths:[{path:'/',backend:{service:{name:'web'}}}]}}]}}
            TRAEFIK_ROUTES | {spec:{tls:{},routes:[{match:'Host(`web.test`)',services:[{name:'web'}]}]}}
            HTTP_ROUTES    | {spec:{parentRefs:[{name:'g'}],hostnames:['web.test'],rules:[{backendRefs:[{name:'web'}]}]},status:{parents:[{controllerName:'traefik.io/g'}]}}
            """)
    void route_inheritsItsController(ObjectKind kind, String route) throws Exception {
        cluster.deployment("web", "", "n3").deployment("traefik", "", "n2").add(kind, "web", route);

        assertThat(lost("web", "n2")).isEqualTo(MOVES + ": it is behind the ingress controller a/traefik");
        assertThat(probed("https://web.test/x", "192.0.2.1")).contains(MOVES);
        assertThat(probed("http://192.0.2.1:30000/", "192.0.2.1")).contains("unaffected");
        assertThat(ProbeOffers.of(cluster.model(), List.of()))
                .extracting(ImpactReport.OfferedProbe::url)
                .containsExactly("http://192.0.2.1:30001/", "https://web.test/");
        cluster.refusing(kind);
        assertThat(lost("web", "n2")).startsWith("unknown");
    }

    @Test
    void soleDnsPod_leavesThoseThatResolveNamesUnknown() throws Exception {
        cluster.deployment("web", "", "n3")
                .deployment("host", "hostNetwork:true", "n3")
                .deployment("coredns", "", "n2")
                .last(ObjectKind.PODS, "{metadata:{namespace:'kube-system',labels:{'k8s-app':'kube-dns'}}}");

        assertThat(lost("web", "n2")).startsWith("unknown").endsWith("DNS is " + MOVES);
        assertThat(List.of(lost("host", "n2"), lost("web", "n1"))).allMatch(answer -> answer.startsWith("unaffected"));
    }

    @Test
    void probe_dependsOnItsAddress() throws Exception {
        cluster.deployment("web", "", "n2", "n3")
                .last(ObjectKind.SERVICES, "{status:{loadBalancer:{ingress:[{ip:'192.0.2.99'}]}}}");

        assertThat(probed("tcp://node:30000", "192.0.2.3")).contains("50% fail for");
        assertThat(probed("tcp://node:30000", "192.0.2.2")).contains(STUCK, "address");
        assertThat(probed("tcp://node:80", "192.0.2.99")).contains("unknown", "load balancer");
        assertThat(probed("tcp://node:81", "192.0.2.1")).contains("unknown", "no Service");
        cluster.last(ObjectKind.SERVICES, "{spec:{publishNotReadyAddresses:true}}");
        assertThat(probed("tcp://node:30000", "192.0.2.3")).contains("50% fail until");
        cluster.last(ObjectKind.SERVICES, "{spec:{externalTrafficPolicy:'Local'}}");
        assertThat(probed("tcp://node:30000", "192.0.2.3")).contains("unaffected");
    }

    @Test
    void deletions_beginWhenTheTolerationCanEnd() throws Exception {
        Forecast forecast = cluster.deployment("web", "volumes:[{emptyDir:{}}]", "n2")
                .model()
                .forecast(Disruption.loss(List.of("n2"), false));

        assertThat(forecast.deletions(Duration.ofSeconds(339))).isEmpty();
        assertThat(forecast.deletions(Duration.ofSeconds(340)))
                .containsExactly("a/web-0, with the data of its emptyDir");
    }

    @Test
    void podWithANodeName_returnsToItsCordonedNode() throws Exception {
        cluster.deployment("web", "nodeName:'n2'", "n2");

        assertThat(answer("web", Disruption.drain(List.of("n2")))).startsWith("down up to 30 s");
    }

    @Test
    void longList_isReadToItsLastPage() throws Exception {
        cluster.deployment("many", "", Collections.nCopies(600, "n1").toArray(String[]::new))
                .deployment("web", "", "n2");

        assertThat(lost("web", "n2")).startsWith(MOVES);
    }

    private static String expanded(String spec) {
        return spec.replace("REQUIRED", "requiredDuringSchedulingIgnoredDuringExecution")
                .replace("HOST", "topologyKey:'kubernetes.io/hostname'");
    }

    private String lost(String name, String... nodes) throws InterruptedException {
        return answer(name, Disruption.loss(List.of(nodes), false));
    }

    private String answer(String name, Disruption disruption) throws InterruptedException {
        return cluster.model().forecast(disruption).loss(ProbeSettings.START_WITHIN).applications().stream()
                .filter(each -> each.name().equals("a/" + name))
                .map(each -> each.describe() + ": " + each.reason())
                .findFirst()
                .orElseThrow();
    }

    private String probed(String url, String address) throws InterruptedException {
        ImpactModel model = cluster.model();
        ProbeSettings probe = ProbeSettings.of("p", url);
        return model.forecast(Disruption.loss(List.of("n2"), false))
                .probe(probe, ProbeRoute.of(model, ProbeAddress.of(probe, _ -> null), List.of(address), null))
                .describe();
    }
}
