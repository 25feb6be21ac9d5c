package muster.kubernetes.agent;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors when a node cannot be accessed through its agent, and their remedies. */
final class AgentAccessTest {

    private static final String PODS = "/api/v1/namespaces/muster-agent/pods";

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();
    private AgentAccess access;

    @BeforeEach
    void open() {
        access = new AgentAccess(Kubeconfig.read(api.kubeconfig(folder), "test"), () -> List.of(api.uri()));
    }

    @AfterEach
    void close() {
        access.close();
        api.close();
    }

    private void pods(String... items) {
        api.says(
                PODS,
                200,
                "{\"apiVersion\":\"v1\",\"kind\":\"PodList\",\"metadata\":{},\"items\":[%s]}"
                        .formatted(String.join(",", items)));
    }

    private void oneAgent() {
        String running = pod("n1", "{\"phase\":\"Running\"}");
        pods(running);
        api.says(PODS + "/agent-n1", 200, "{\"apiVersion\":\"v1\",\"kind\":\"Pod\"," + running.substring(1));
    }

    private static String pod(String node, String state) {
        return "{\"metadata\":{\"name\":\"agent-%1$s\"},\"spec\":{\"nodeName\":\"%1$s\",\"containers\":[{\"name\":\"agent\"}]},\"status\":%2$s}"
                .formatted(node, state);
    }

    private void refused(String node, ExpectedError expected, String next) {
        assertThatThrownBy(() -> access.shell(node).run(ShellCommand.script("true"), Duration.ofSeconds(5)))
                .isInstanceOfSatisfying(UserException.class, refusal -> {
                    assertThat(refusal).satisfies(expected);
                    assertThat(refusal.remedy()).contains(next);
                });
    }

    @Test
    void noAgents_errorNamesInstallCommand() {
        pods();
        refused("n1", error(KubernetesError.NO_AGENT), "kubectl apply -k k8s-manifests/node-agent");
    }

    @Test
    void nodeWithoutAgent_errorNamesNodesThatHaveOne() {
        pods(pod("n2", "{\"phase\":\"Running\"}"), pod("n3", "{\"phase\":\"Running\"}"));
        refused(
                "n1",
                error(KubernetesError.NO_AGENT_ON_NODE).with("node", "n1").with("nodes", "n2, n3"),
                "kubectl get pods -n muster-agent");
        refused("n1; reboot", error(KubernetesError.INVALID_NODE_NAME), "kubectl get nodes");
    }

    @Test
    void agentNotRunning_throwsClusterException() {
        pods(
                pod(
                        "n1",
                        "{\"phase\":\"Pending\",\"containerStatuses\":[{\"state\":{\"waiting\":{\"reason\":\"ImagePullBackOff\"}}}]}"));
        assertThatThrownBy(() -> access.shell("n1").run(ShellCommand.script("true"), Duration.ofSeconds(5)))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.AGENT_NOT_RUNNING)
                        .with("node", "n1")
                        .containing("reason", "ImagePullBackOff"));
    }

    @Test
    void missingPermission_errorNamesRequiredAccount() {
        api.forbids(PODS);
        refused("n1", error(KubernetesError.AGENT_EXEC_FORBIDDEN), "muster-drill");
        oneAgent();
        api.forbids(PODS + "/agent-n1/exec");
        refused("n1", error(KubernetesError.AGENT_EXEC_FORBIDDEN), "muster-drill");
    }

    @Test
    void unreachableKubelet_throwsClusterException() {
        oneAgent();
        api.says(
                PODS + "/agent-n1/exec",
                500,
                "{\"kind\":\"Status\",\"message\":\"error dialing backend: no route to host\",\"code\":500}");
        assertThatThrownBy(() -> access.shell("n1").run(ShellCommand.script("true"), Duration.ofSeconds(5)))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.AGENT_REQUEST_FAILED)
                        .with("node", "n1")
                        .with("status", 500)
                        .containing("reason", "its kubelet refuses access"));
    }
}
