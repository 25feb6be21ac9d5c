package muster.cli.run;

import java.util.List;
import muster.cli.context.CliContext;
import muster.engine.history.UserException;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.sites.lab.EphemeralLab;
import muster.sites.recovery.Preflight;

/**
 * Runs an action inside a lab with three etcd members and two PostgreSQL servers. Starts the lab if necessary, and stops it afterwards, like
 * {@link LabSession}.
 */
public final class TwoStoreLab {

    /** The action. */
    public interface Inside {
        int run(Lab lab) throws InterruptedException;
    }

    private static final LabSpec NEEDED = new LabSpec(3, TimerProfile.STOCK, 2);

    private final CliContext context;
    private final boolean keep;

    /** @param keep true to keep a lab that this command started */
    public TwoStoreLab(CliContext context, boolean keep) {
        this.context = context;
        this.keep = keep;
    }

    /**
     * Runs the action and returns its exit code.
     *
     * @throws UserException if a lab is up that lacks one of the stores, or a drill has left faults open
     */
    public int inside(Inside inside) throws InterruptedException {
        Preflight.require(context.sites());
        Lab lab = new LabUpProgress(context).enter(() -> NEEDED, keep);
        for (String store : List.of(LabSite.ETCD, LabSite.POSTGRES)) {
            if (!lab.facts().spec().has(store)) {
                throw lab.without(store);
            }
        }

        try (EphemeralLab _ = new EphemeralLab(context.sites(), context.command(), context::notice, keep)) {
            context.launcher().stopWatchdog();
            return inside.run(lab);
        }
    }
}
