package muster.cli.context;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import muster.cli.screen.LiveLine;
import muster.engine.run.Runner;
import org.jline.utils.Signals;

/**
 * Cancels a drill on a signal, or on an error of one of its threads. The drill then reverts its faults, and the process ends with a
 * specific exit code. Further signals only print how much time the recovery may still take. The recovery is never skipped.
 */
public final class DrillSignals implements AutoCloseable {

    private record PreviousHandler(String name, Object previous) {}

    private final List<PreviousHandler> registered = new ArrayList<>();
    private final UncaughtErrors.Registration errors;

    private DrillSignals(UncaughtErrors.Registration errors) {
        this.errors = errors;
    }

    /**
     * Handles INT, TERM and HUP until closed.
     *
     * @param runner runs the drill
     * @param line prints the messages
     * @param left returns the remaining time as text to append to a message
     */
    public static DrillSignals cancelling(Runner runner, LiveLine line, Supplier<String> left) {
        AtomicBoolean asked = new AtomicBoolean();
        return install(runner, name -> {
            boolean first = asked.compareAndSet(false, true);
            boolean cancels = runner.cancel(name);
            line.println(describe(first, cancels) + left.get());
        });
    }

    /**
     * Handles INT, TERM and HUP until closed, for a run without faults. INT ends the run early but in order; the others cancel it.
     *
     * @param runner runs the drill
     */
    public static DrillSignals finishing(Runner runner) {
        return install(runner, name -> {
            if (name.equals("INT")) {
                runner.finish();
            } else {
                runner.cancel(name);
            }
        });
    }

    private static DrillSignals install(Runner runner, Consumer<String> handler) {
        DrillSignals signals = new DrillSignals(UncaughtErrors.stoppedBy(runner::abort));
        for (String name : List.of("INT", "TERM", "HUP")) {
            signals.registered.add(new PreviousHandler(name, Signals.register(name, () -> handler.accept(name))));
        }
        return signals;
    }

    private static String describe(boolean first, boolean cancels) {
        if (!cancels) {
            return "  the drill has ended: saving its evidence";
        }
        return first ? "  interrupted: reverting open faults" : "  still reverting open faults";
    }

    @Override
    public void close() {
        errors.close();
        registered.forEach(signal -> Signals.unregister(signal.name(), signal.previous()));
    }
}
