package muster.cli.run;

import muster.cli.context.CliContext;
import muster.cli.flags.LabFlags;
import muster.engine.drill.Drill;
import muster.lab.Lab;
import muster.lab.LabFacts;
import muster.sites.OpenCluster;
import muster.sites.lab.EphemeralLab;

/**
 * Runs an action inside the lab. It starts the lab if necessary, and stops it afterwards if a run started it. A process outside the lab's
 * network starts again inside it.
 */
public final class LabSession {

    /** The action. */
    public interface Inside {
        int run(OpenCluster cluster) throws InterruptedException;
    }

    private final CliContext context;
    private final LabFlags flags;
    private final boolean keep;
    private final Drill drill;

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param flags specify the lab
     * @param keep false to stop a lab that a run started
     * @param drill the drill; a new lab gets the store and the features that it needs
     */
    public LabSession(CliContext context, LabFlags flags, boolean keep, Drill drill) {
        this.context = context;
        this.flags = flags;
        this.keep = keep;
        this.drill = drill;
    }

    public int inside(Inside inside) throws InterruptedException {
        Lab lab = new LabUpProgress(context).enter(() -> flags.spec(drill), keep);
        LabFacts facts = lab.facts();
        if (!facts.spec().has(drill.store())) {
            throw lab.without(drill.store());
        }
        flags.refuseOther(facts.spec());

        try (EphemeralLab _ = new EphemeralLab(context.sites(), context.command(), context::notice, keep);
                OpenCluster cluster = context.sites().drillCluster(drill.store())) {
            context.launcher().stopWatchdog();
            return inside.run(cluster);
        }
    }
}
