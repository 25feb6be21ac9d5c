package muster.engine.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import muster.engine.json.DeprecatedField;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.CallMix;
import muster.engine.workload.ReadWriteWorkload;
import muster.engine.workload.RegisterWorkload;
import muster.engine.workload.Workload;

/**
 * How hard a drill drives its workload.
 *
 * @param clients the number of clients of each variant, each connected to one member
 * @param ratePerSecond the number of calls or iterations per second of those clients together; at most 2 000
 * @param deadline how long a client waits for a response; at most 1 s
 * @param closedLoop true if each client sends its next call as soon as the last one has ended. That measures throughput, but not an outage.
 *     The rate then only sets the length of the warm-up
 */
public record LoadSettings(
        @JsonProperty("program") Workload workload,
        int clients,
        int ratePerSecond,
        Duration deadline,
        boolean closedLoop) {

    /** The words of the JSON field {@code kind}. */
    enum ShownKind {
        REGISTER,
        INSERT,
        BANK,
        PROGRAM
    }

    /** @throws IllegalArgumentException if a value is out of range */
    public LoadSettings {
        if (clients < 1
                || ratePerSecond < 1
                || ratePerSecond > QuantityFormat.RATE_LIMIT
                || !deadline.isPositive()
                || deadline.compareTo(QuantityFormat.DEADLINE_LIMIT) > 0) {
            throw new IllegalArgumentException(
                    "%d clients at %d calls a second within %s".formatted(clients, ratePerSecond, deadline));
        }
    }

    /** Creates an open loop. */
    public LoadSettings(Workload workload, int clients, int ratePerSecond, Duration deadline) {
        this(workload, clients, ratePerSecond, deadline, false);
    }

    /** Creates an open loop of reads, writes and compare-and-sets on registers. */
    public LoadSettings(
            int clients, int ratePerSecond, int keys, int readsPercent, int swapsPercent, Duration deadline) {
        this(new RegisterWorkload(new CallMix(keys, readsPercent, 0, swapsPercent)), clients, ratePerSecond, deadline);
    }

    /** Returns the shares of its calls; empty if they are functions. */
    Optional<CallMix> mix() {
        return workload instanceof ReadWriteWorkload plain ? Optional.of(plain.mix()) : Optional.empty();
    }

    @DeprecatedField(use = "program")
    ShownKind kind() {
        return mix().isEmpty()
                ? ShownKind.PROGRAM
                : ShownKind.valueOf(workload.kind().toUpperCase(Locale.ROOT));
    }

    @DeprecatedField(use = "program.mix.keys")
    int keys() {
        return mix().map(CallMix::keys).orElse(1);
    }

    @DeprecatedField(use = "program.mix.readsPercent")
    int readsPercent() {
        return mix().map(CallMix::readsPercent).orElse(0);
    }

    @DeprecatedField(use = "program.mix.localReadsPercent")
    int localReadsPercent() {
        return mix().map(CallMix::localReadsPercent).orElse(0);
    }

    @DeprecatedField(use = "program.mix.swapsPercent")
    int swapsPercent() {
        return mix().map(CallMix::swapsPercent).orElse(0);
    }
}
