package muster.lab;

import java.time.Duration;
import muster.engine.member.Timers;

/** The timers of the lab's etcd members. */
public enum TimerProfile {
    /** The defaults of etcd: heartbeat 100 ms, election 1000 ms (etcd's "Tuning", time parameters). */
    STOCK,

    /**
     * The values that K3s sets for its embedded etcd: heartbeat 500 ms, election 5000 ms (K3s,
     * {@code pkg/etcd/etcd.go}).
     */
    K3S;

    /** Returns the timers. */
    public Timers timers() {
        return switch (this) {
            case STOCK -> new Timers(Duration.ofMillis(100), Duration.ofMillis(1_000));
            case K3S -> new Timers(Duration.ofMillis(500), Duration.ofMillis(5_000));
        };
    }

    /** Returns the name of this profile on the command line. */
    public String id() {
        return switch (this) {
            case STOCK -> "stock";
            case K3S -> "k3s";
        };
    }
}
