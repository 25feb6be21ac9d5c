package muster.engine.fault;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.cluster.ResolvedFault;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.StoreKind;

/**
 * The faults that one kind of server supports, and why it lacks the others. It contacts no server, so the list of drills, {@code site allow},
 * {@code plan} and {@code run} get the same answer, also before a lab is started. A site may still refuse a supported fault in its present state.
 *
 * @param server the kind of server, in a sentence
 * @param faults the ids of the supported faults
 * @param reasons why a fault is not supported, by its id
 */
public record FaultSupport(String server, List<String> faults, Map<String, String> reasons) {

    /** Returns a kind of server that supports the faults of processes and of the network, and the additional ones. */
    public static FaultSupport of(String server, StoreKind.Service service, String... additional) {
        Stream<String> usual = Stream.of("kill", "stop", "pause", "isolate", "cut", "delay", "loss");
        return new FaultSupport(
                server, Stream.concat(usual, Stream.of(additional)).toList(), service.impossibleFaults());
    }

    /** Returns the servers of a store as units of systemd. */
    public static FaultSupport onPlainHosts(StoreKind store, String... additional) {
        return of(store.product() + " on plain hosts", store.service(), additional);
    }

    /** Returns a copy that says why it lacks a fault. */
    public FaultSupport lacking(String fault, String reason) {
        Map<String, String> all = new HashMap<>(reasons);
        all.put(fault, reason);
        return new FaultSupport(server, faults, Map.copyOf(all));
    }

    /** True if a drill can inject the fault. */
    public boolean supports(Fault fault) {
        return faults().contains(fault.id());
    }

    /** Returns why a drill cannot inject the fault; empty if it can. */
    public Optional<String> whyNot(Fault fault) {
        return supports(fault) ? Optional.empty() : Optional.of(reason(fault.id()));
    }

    /** Returns the error for a fault that this kind of server does not support. */
    public UserException refusal(ResolvedFault fault) {
        String why = fault instanceof ResolvedFault.ByHand
                ? "%s has no recovery timers for faults that a person causes".formatted(server)
                : reason(fault.id());
        return new UserException(
                EngineError.FAULT_NOT_POSSIBLE.with(fault.member().name(), why), "choose another drill: muster drills");
    }

    private String reason(String fault) {
        return reasons.getOrDefault(fault, "%s supports only %s".formatted(server, String.join(", ", faults())));
    }
}
