package muster.cli.run;

import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.context.Exit;
import muster.cli.flags.LabFlags;
import muster.engine.drill.Drill;
import muster.lab.Lab;
import muster.lab.LabFacts;
import muster.sites.OpenCluster;
import muster.sites.lab.EphemeralLab;

/**
 * Runs an action inside the lab. It starts the lab if necessary, and stops it afterwards if a run started it. A process outside the lab's
 * network ends with {@link Exit#ENTER_LAB}. The launcher then runs the same command again inside that network.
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
        Optional<Lab> up = context.sites().lab();
        if (up.isEmpty()) {
            new LabUpProgress(context).up(flags.spec(drill), true);
            return Exit.ENTER_LAB;
        }
        LabFacts facts = up.get().facts();
        if (!facts.spec().has(drill.store())) {
            throw up.get().without(drill.store());
        }
        flags.refuseOther(facts.spec());
        if (!context.sites().insideLab()) {
            return Exit.ENTER_LAB;
        }
        try (EphemeralLab _ = new EphemeralLab(context.sites(), context.command(), context::notice, keep);
                OpenCluster cluster = context.sites().drillCluster(drill.store())) {
            return inside.run(cluster);
        }
    }
}
