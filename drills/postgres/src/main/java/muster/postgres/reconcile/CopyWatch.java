package muster.postgres.reconcile;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import muster.engine.error.CodedException;
import muster.postgres.reconcile.standby.DiskSpace;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.survey.DataProgress;

/**
 * Reports how much of a copy is done, as long as it is open. It measures the free space of the losing server's disk, so that it works for every
 * program that copies. Another program that writes there makes the figures inexact.
 */
final class CopyWatch implements Closeable {

    private static final DataProgress COMPLETE = new DataProgress(1, 1, Duration.ZERO);

    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final LosingNode node;
    private final ReconcileListener listener;
    private final Duration period;
    private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();

    private CopyWatch(LosingNode node, ReconcileListener listener, Duration period) {
        this.node = node;
        this.listener = listener;
        this.period = period;
    }

    static CopyWatch start(LosingNode node, ReconcileListener listener) {
        return start(node, listener, PERIOD);
    }

    static CopyWatch start(LosingNode node, ReconcileListener listener, Duration period) {
        CopyWatch watch = new CopyWatch(node, listener, period);
        watch.thread.execute(watch::watch);
        return watch;
    }

    private void watch() {
        try {
            // Most copies of a small server are complete before the first measurement.
            Thread.sleep(period);
            long most = free();
            long size = size();
            long begin = System.nanoTime();
            while (true) {
                Thread.sleep(period);
                long free = free();
                // Old data may be deleted first.
                most = Math.max(most, free);
                if (free < most) {
                    listener.copied(new DataProgress(most - free, size, Duration.ofNanos(System.nanoTime() - begin)));
                }
            }
        } catch (InterruptedException e) {
            // The copy is complete.
        } catch (CodedException | IllegalArgumentException e) {
            // If the server's machine cannot be reached, the copy itself fails and reports it.
        }
    }

    private long free() throws InterruptedException {
        List<DiskSpace> spaces = node.space();
        if (spaces.isEmpty()) {
            throw new IllegalArgumentException("the scripts of an earlier version do not report the free space");
        }
        return spaces.getFirst().free();
    }

    private long size() throws InterruptedException {
        try {
            return node.copySpace().needed();
        } catch (CodedException e) {
            // On plain hosts, only a running server reports its size.
            return 0;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        thread.close();
        listener.copied(COMPLETE);
    }
}
