package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Small web servers on the test cluster, each behind a node port. */
final class TestApplications {

    static final String NAMESPACE = "muster-apps";
    static final String SHORT =
            "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}],";
    static final List<String> NODES = List.of("n1", "n2", "n3");

    private TestApplications() {}

    /** Returns a Deployment of one pod, and its Service. */
    static String web(String name, String spec) {
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: 1
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec: {%2$s terminationGracePeriodSeconds: 1, containers: [{name: web, image: "busybox:1.37", imagePullPolicy: Never,
                      command: [sh, -c, "mkdir -p /w; cd /w; echo ok >index.html; exec httpd -f"],
                      readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1, timeoutSeconds: 5}}]}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {type: NodePort, selector: {app: %1$s}, ports: [{port: 80}]}}
                ---
                """.formatted(name, spec);
    }

    static String withVolume(String name, String node) {
        return web(name, SHORT + "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}],")
                + """
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s}, spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], local: {path: /mnt},
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%2$s]}]}]}}}}
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
                  spec: {storageClassName: "", volumeName: %1$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
                ---
                """.formatted(NAMESPACE, node);
    }

    static String withBudget(String name) {
        return web(name, SHORT)
                + "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: keep}, spec: {minAvailable: 1, selector: {matchLabels: {app: %s}}}}\n---\n"
                        .formatted(name);
    }

    /** Returns an application whose page fails if the Service "one" does. */
    static String callingOne(String name) {
        return web(name, SHORT)
                .replace(
                        "echo ok >index.html",
                        "mkdir cgi-bin; (echo '#!/bin/sh'; echo timeout 2 wget -qO/dev/null http://$ONE_SERVICE_HOST/ '|| echo Status: 502 Bad';"
                                + " echo 'echo Content-Type: text/plain; echo') >cgi-bin/index.cgi; chmod +x cgi-bin/*");
    }

    static String twice(String manifest) {
        return manifest.replace("replicas: 1", "replicas: 2");
    }

    /** The PostgreSQL pods of the other tests keep their data in an emptyDir. Evicting the primary would leave them without one for good. */
    static void scalePostgres(int replicas) throws Exception {
        sh("n1", """
                kubectl -n muster-postgres get statefulset postgres >/dev/null 2>&1 || exit 0
                kubectl -n muster-postgres scale statefulset postgres --replicas=%1$d
                timeout 300 sh -c 'until [ "$(kubectl -n muster-postgres get pods --no-headers | grep -c "^postgres-.*%2$s")" = %1$d ]; do sleep 2; done'
                """.formatted(replicas, replicas == 0 ? "" : " 1/1 "));
    }

    /** Starts the new pods on one node, without tying them to it. */
    static void deploy(String node, String... manifests) throws Exception {
        String others = NODES.stream().filter(other -> !other.equals(node)).collect(Collectors.joining(" "));
        sh("n1", """
                kubectl get namespace %1$s || kubectl create namespace %1$s
                trap 'kubectl uncordon %2$s' EXIT
                kubectl cordon %2$s
                kubectl -n %1$s apply -f - <<'END'
                ---
                %3$s
                END
                kubectl -n %1$s rollout status deployments,statefulsets --timeout=180s
                """.formatted(NAMESPACE, others, String.join("", manifests)));
    }

    static void removeAll() throws Exception {
        sh(
                "n1",
                "kubectl delete --ignore-not-found namespace/%1$s persistentvolume/%1$s; kubectl -n kube-system delete --ignore-not-found deployment/%1$s service/%1$s"
                        .formatted(NAMESPACE));
    }

    static String etcdLeader() throws Exception {
        for (String node : NODES) {
            if (sh(node, "curl -s http://127.0.0.1:2381/metrics | grep ^etcd_server_is_leader")
                    .endsWith("1")) {
                return node;
            }
        }
        throw new AssertionError("etcd has no leader");
    }

    static String url(String service, String node) throws Exception {
        return sh(
                "n1",
                "echo http://$(kubectl get node %s -o 'jsonpath={.status.addresses[0].address}'):$(kubectl -n %s get service %s -o 'jsonpath={.spec.ports[0].nodePort}')/"
                        .formatted(node, NAMESPACE, service));
    }

    /** Runs a script on a node, which must succeed, and returns its output. */
    static String sh(String node, String script) throws Exception {
        Process ssh = new ProcessBuilder(
                        "ssh", "-n", "-F", System.getenv("MUSTER_TEST_SSH_CONFIG"), node, "set -e\n" + script)
                .redirectErrorStream(true)
                .start();
        String output = new String(ssh.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(ssh.waitFor()).as(script + "\n" + output).isZero();
        return output;
    }
}
