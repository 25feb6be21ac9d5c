package muster.lab.k3s;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.lab.Lab;
import muster.lab.LabError;
import muster.lab.LabProcess;

/** Waits until the started machines form a cluster: every server is accessible, ready, and an etcd voter. */
final class ClusterReadiness {

    private static final Duration BOOT_LIMIT = Duration.ofMinutes(2);
    private static final Duration CLUSTER_LIMIT = Duration.ofMinutes(6);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration ASK = Duration.ofSeconds(15);

    /**
     * The maximum number of restarts of the first server, which creates the cluster. The other servers have no
     * limit, because they restart until they can join.
     */
    private static final int MOST_STARTS = 8;

    private static final String NODES =
            "k3s kubectl get nodes -o jsonpath='{range .items[*]}{.status.conditions[?(@.type==\"EtcdIsVoter\")].status}"
                    + " {.status.conditions[?(@.type==\"Ready\")].status}{\"\\n\"}{end}'";

    private final K3sFolder folder;
    private final NspawnMachines machines;
    private final List<K3sServer> servers;
    private final LabNodeAccess access;
    private final Consumer<String> progress;

    ClusterReadiness(K3sFolder folder, NspawnMachines machines, List<K3sServer> servers, Consumer<String> progress) {
        this.folder = folder;
        this.machines = machines;
        this.servers = servers;
        this.access = new LabNodeAccess(folder.ssh());
        this.progress = progress;
    }

    /**
     * Waits until the cluster is ready, and writes the kubeconfig.
     *
     * @return the version that the {@code k3s} program reports
     */
    String await() throws InterruptedException {
        for (K3sServer server : servers) {
            progress.accept("waiting for %s to boot".formatted(server.name()));
            awaitBoot(server);
        }
        progress.accept("waiting for K3s to start");
        awaitCluster();
        K3sServer first = servers.getFirst();
        folder.put(
                folder.kubeconfig(),
                require(first, "cat /etc/rancher/k3s/k3s.yaml")
                        .replace("https://127.0.0.1:", "https://" + first.address() + ":"));
        if (servers.size() > 1) {
            settleFounder(first, servers.get(1));
        }
        return require(first, "k3s --version").lines().findFirst().orElse("k3s");
    }

    private void awaitBoot(K3sServer server) throws InterruptedException {
        long giveUp = System.nanoTime() + BOOT_LIMIT.toNanos();
        LabProcess.Result result = access.run(server, "true", ASK);
        while (!result.ok()) {
            machines.requireAlive();
            String console = Lab.lastLine(folder.console(server.name()));
            if (System.nanoTime() > giveUp || console.startsWith(server.name() + " is off")) {
                throw new UserException(
                        LabError.SERVER_UNREACHABLE.with(server.name(), result.describe(), console),
                        "check whether the machine is overloaded or its disk is full, then repeat this command");
            }
            Thread.sleep(PAUSE);
            result = access.run(server, "true", ASK);
        }
    }

    private void awaitCluster() throws InterruptedException {
        long giveUp = System.nanoTime() + CLUSTER_LIMIT.toNanos();
        K3sServer first = servers.getFirst();
        while (true) {
            machines.requireAlive();
            LabProcess.Result asked = access.run(first, NODES, ASK);
            List<String> nodes = asked.shell().out().lines().toList();
            long well = nodes.stream().filter("True True"::equals).count();
            if (asked.ok() && well == servers.size()) {
                return;
            }
            if (asked.ok()) {
                progress.accept("waiting for K3s: %d of %d servers are ready and voters of etcd"
                        .formatted(well, servers.size()));
            }
            if (System.nanoTime() > giveUp) {
                throw givenUp("has not formed a cluster after %d minutes".formatted(CLUSTER_LIMIT.toMinutes()), first);
            }
            if (starts(first) > MOST_STARTS) {
                throw givenUp("keeps restarting", first);
            }
            Thread.sleep(PAUSE);
        }
    }

    private int starts(K3sServer server) throws InterruptedException {
        LabProcess.Result asked = access.run(server, "systemctl show --property=NRestarts --value k3s", ASK);
        String number = asked.shell().out().strip();
        return number.matches("\\d{1,9}") ? Integer.parseInt(number) : 0;
    }

    private UserException givenUp(String what, K3sServer server) throws InterruptedException {
        String text = access.run(
                        server,
                        "journalctl --unit=k3s --output=cat --lines=50 | grep -iE 'fatal|error' | tail -n 1",
                        ASK)
                .describe();
        return new UserException(
                LabError.K3S_NOT_READY.with(what, server.name(), text.isEmpty() ? "nothing" : text),
                "check that the k3s program fits this machine's architecture, and that memory is free");
    }

    /**
     * The first server was started with {@code cluster-init}. If it lost its data later, it would create a second
     * cluster. Changes its configuration, so that it joins another server instead.
     */
    private void settleFounder(K3sServer founder, K3sServer other) throws InterruptedException {
        require(
                founder,
                "sed -i 's|^cluster-init: true$|%s|' /etc/rancher/k3s/config.yaml".formatted(K3sSettings.joins(other)));
    }

    private String require(K3sServer server, String script) throws InterruptedException {
        LabProcess.Result result = access.run(server, script, ASK);
        if (!result.ok()) {
            throw new ClusterException(LabError.SERVER_CHECK_FAILED.with(server.name(), result.describe()));
        }
        return result.shell().out();
    }
}
