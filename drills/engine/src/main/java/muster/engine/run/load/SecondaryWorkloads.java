package muster.engine.run.load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import muster.engine.run.monitor.ClusterStatePoller;
import muster.engine.run.monitor.LiveStats;
import org.jspecify.annotations.Nullable;

/** Observes all secondary stores of one run, and the state of the cluster's nodes and workloads. */
public final class SecondaryWorkloads implements AutoCloseable {

    private final List<SecondaryWorkload> all = new ArrayList<>();
    private final AtomicReference<@Nullable ClusterStatePoller> statePoller = new AtomicReference<>();

    public void add(SecondaryWorkload secondary) {
        all.add(secondary);
    }

    public void prepare(Duration limit) throws InterruptedException {
        for (SecondaryWorkload secondary : all) {
            secondary.prepare(limit);
        }
    }

    /** Starts the loads and the polling of the cluster's state. Returns the state of each store, by its name. */
    public Map<String, LiveStats> start(ClusterStatePoller around) {
        Map<String, LiveStats> started = all.stream()
                .map(SecondaryWorkload::start)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        if (!all.isEmpty()) {
            around.start();
            statePoller.set(around);
        }
        return started;
    }

    /** True if all clients are warmed up. */
    public boolean warm() {
        return all.stream().allMatch(SecondaryWorkload::warm);
    }

    public void check() throws IOException {
        for (SecondaryWorkload secondary : all) {
            secondary.check();
        }
    }

    public void force() throws IOException {
        for (SecondaryWorkload secondary : all) {
            secondary.force();
        }
    }

    public void drain() {
        all.forEach(SecondaryWorkload::drain);
        stopPolling();
    }

    public void settle(Duration limit) throws IOException, InterruptedException {
        for (SecondaryWorkload secondary : all) {
            secondary.settle(limit);
        }
    }

    /** Closes each store's workload, even if closing another one fails. */
    @Override
    public void close() throws IOException {
        stopPolling();
        IOException failure = null;
        for (SecondaryWorkload secondary : all) {
            try {
                secondary.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void stopPolling() {
        ClusterStatePoller around = statePoller.getAndSet(null);
        if (around != null) {
            around.close();
        }
    }
}
