package muster.kubernetes.agent;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecListener;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.command.ForeignText;
import muster.engine.error.ClusterException;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.script.RemoteScript;

/**
 * Runs one script on a node: executes {@code nsenter} in the agent's pod, which enters the namespaces of the node's
 * process 1. Closing this object ends the script if it still runs.
 */
final class AgentExec implements AutoCloseable {

    /**
     * Sets the usual search path of a node, because the container has that of its image. Then moves the shell from
     * the pod's cgroup to the root cgroup, so that the pod's limits do not apply to the script, and its processes
     * survive the pod (cgroups(7): version 2 has one hierarchy, version 1 several).
     */
    private static final String THRESHOLD =
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin; export PATH; "
                    + "if [ -e /sys/fs/cgroup/cgroup.procs ]; then set -- /sys/fs/cgroup/cgroup.procs; "
                    + "else set -- /sys/fs/cgroup/*/cgroup.procs; fi; "
                    + "for procs; do { echo $$ >\"$procs\"; } 2>/dev/null; done; ";

    private static final String[] COMMAND = {
        "nsenter", "-t", "1", "-m", "-u", "-i", "-n", "-p", "--", "/bin/sh", "-c", THRESHOLD + RemoteScript.RUNNER
    };

    private final String node;
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final BoundedOutput out = new BoundedOutput(this::tooMuch);
    private final BoundedOutput err = new BoundedOutput(this::tooMuch);
    private final ExecWatch watch;

    private AgentExec(String node, KubernetesClient client, String pod) {
        this.node = node;
        watch = client.pods()
                .inNamespace(AgentPods.NAMESPACE)
                .withName(pod)
                .inContainer(AgentPods.CONTAINER)
                .withReadyWaitTimeout(0)
                .redirectingInput()
                .writingOutput(out)
                .writingError(err)
                .usingListener(new CloseListener())
                .exec(COMMAND);
    }

    /**
     * Starts the execution.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if the API server rejects it
     */
    static AgentExec into(String node, KubernetesClient client, String pod) {
        return new AgentExec(node, client, pod);
    }

    /**
     * Waits for the close of the connection, because only then the output is complete. The exit status may arrive
     * earlier.
     */
    private final class CloseListener implements ExecListener {

        @Override
        public void onFailure(Throwable failure, Response response) {
            ended.complete(Objects.requireNonNullElse(
                    failure.getMessage(), failure.getClass().getSimpleName()));
        }

        @Override
        public void onClose(int code, String reason) {
            ended.complete(Objects.requireNonNullElse(reason, ""));
        }
    }

    void send(String input) {
        try {
            OutputStream in = watch.getInput();
            in.write(input.getBytes(StandardCharsets.UTF_8));
            in.flush();
        } catch (IOException e) {
            throw new ClusterException(KubernetesError.AGENT_WITHOUT_SCRIPT.with(node, e), e);
        }
    }

    /**
     * Waits until the script has ended.
     *
     * @return false if it did not end before the deadline
     * @throws ClusterException if its output exceeds the limit
     */
    boolean ended(Duration deadline) throws InterruptedException {
        try {
            ended.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new ClusterException(KubernetesError.AGENT_FAILED.with(String.valueOf(e.getMessage())), e);
        }
    }

    private void tooMuch() {
        ended.completeExceptionally(
                new ClusterException(KubernetesError.OUTPUT_TOO_LARGE.with(node, BoundedOutput.MOST)));
    }

    String out() {
        return out.text();
    }

    String err() {
        return err.text();
    }

    /** Returns its standard error, or the reason why the connection was closed, in one line. */
    String describe() {
        String text = err().isBlank() && ended.isDone() ? ended.resultNow() : err();
        return ForeignText.line(text);
    }

    @Override
    public void close() {
        closeQuietly(watch);
    }

    /** Closes a connection and ignores errors, because it may be closed already. */
    static void closeQuietly(Closeable connection) {
        try {
            connection.close();
        } catch (IOException e) {
            // The connection is closed. The script ends with it, or at its own deadline.
        }
    }
}
