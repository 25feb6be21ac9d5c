package muster.cli.context;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.evidence.Event;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

/** Cancels an action that cleans up after itself. The first signal interrupts its thread; further signals have no effect. */
public final class SignalCancellation implements AutoCloseable {

    private final Map<String, Object> previous = new TreeMap<>();
    private final AtomicReference<@Nullable String> receivedSignal = new AtomicReference<>();

    private SignalCancellation() {}

    /** Handles INT, TERM and HUP for the calling thread until closed. */
    public static SignalCancellation thisThread() {
        SignalCancellation cancelling = new SignalCancellation();
        Thread worker = Thread.currentThread();
        for (String name : List.of("INT", "TERM", "HUP")) {
            cancelling.previous.put(name, Signals.register(name, () -> {
                if (cancelling.receivedSignal.compareAndSet(null, name)) {
                    worker.interrupt();
                }
            }));
        }
        return cancelling;
    }

    /**
     * Returns the error for the interrupted command.
     *
     * @param what the resulting state
     * @param remedy what to do next
     */
    public UserException refusal(String what, Suggestion remedy, InterruptedException cause) {
        String signal = receivedSignal.get();
        return UserException.interrupted(
                CliError.INTERRUPTED.with(what),
                remedy,
                new Event.Interrupted(signal == null ? "INT" : signal).exit(),
                cause);
    }

    @Override
    public void close() {
        previous.forEach(Signals::unregister);
    }
}
