package muster.cli.run;

import java.util.List;
import java.util.function.Supplier;
import muster.cli.context.CliContext;
import muster.cli.context.SignalCancellation;
import muster.cli.context.Terminal;
import muster.cli.screen.LiveLine;
import muster.engine.command.Suggestion;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.lab.LabSpec;
import muster.lab.k3s.K3sLab;
import muster.lab.k3s.K3sLabSpec;
import muster.sites.lab.K3sLabSite;

/** Starts the lab and prints the progress. */
public final class LabUpProgress {

    private final CliContext context;
    private String phase = "";

    public LabUpProgress(CliContext context) {
        this.context = context;
    }

    /** Starts a lab that stays up. */
    public Lab.Started up(LabSpec spec) throws InterruptedException {
        prepare(spec);
        return start(spec, false);
    }

    /**
     * Returns the running lab, after this command has entered it. Starts an ephemeral one if none is up.
     *
     * @param keep false to take a new lab down if the command ends before it uses it
     */
    Lab enter(Supplier<LabSpec> wanted, boolean keep) throws InterruptedException {
        if (context.sites().lab().isEmpty() && !context.sites().insideLab()) {
            LabSpec spec = wanted.get();
            prepare(spec);
            if (!keep) {
                context.launcher().startWatchdog();
            }
            var _ = start(spec, true);
        }
        context.launcher().enterLab();
        return Lab.require(context.state().lab());
    }

    private void prepare(LabSpec spec) throws InterruptedException {
        new K3sLabSite(context.sites()).requireDown();
        context.launcher().install(LabSite.STORES.stream().filter(spec::has).toList());
    }

    private Lab.Started start(LabSpec spec, boolean ephemeral) throws InterruptedException {
        Terminal terminal = context.terminal();
        long before = System.nanoTime();
        try (LiveLine line = context.liveLine()) {
            Lab.Started started =
                    Lab.up(context.state().lab(), spec, ephemeral, text -> line.set(() -> "lab: " + text));
            line.set(null);
            if (!started.already()) {
                line.println(terminal.errStyle()
                        .faint("lab: %s, healthy after %.1f s"
                                .formatted(spec.describe(), (System.nanoTime() - before) / 1e9)));
            }
            return started;
        }
    }

    /** Starts a K3s lab. A signal removes it again. */
    public K3sLab.Started upK3s(K3sLabSpec spec) throws InterruptedException {
        context.launcher().install(List.of("k3s"));
        context.launcher().restoreUmask();
        K3sLabSite site = new K3sLabSite(context.sites());
        Terminal terminal = context.terminal();
        long before = System.nanoTime();
        try (LiveLine line = context.liveLine();
                SignalCancellation cancelling = SignalCancellation.thisThread()) {
            try {
                K3sLab.Started started = site.up(spec, text -> showPhase(line, text));

                line.set(null);
                if (!started.already()) {
                    line.println(terminal.errStyle()
                            .faint("lab: %s, ready after %.0f s"
                                    .formatted(started.lab().facts().describe(), (System.nanoTime() - before) / 1e9)));
                }
                return started;
            } catch (InterruptedException e) {
                var _ = site.down(terminal.err()::println);
                throw cancelling.refusal(
                        "the lab was removed", Suggestion.of("muster lab up --k3s %s", spec.servers()), e);
            }
        }
    }

    /** Prints the progress. Because the start takes minutes, output without a terminal also gets one line for each phase. */
    private void showPhase(LiveLine line, String text) {
        if (text.equals(phase)) {
            return;
        }
        phase = text;
        if (context.terminal().live()) {
            line.set(() -> "lab: " + text);
        } else {
            line.println("lab: " + text);
        }
    }
}
