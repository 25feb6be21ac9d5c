package muster.cli.run;

import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.flags.LabFlags;
import muster.engine.cluster.StoreDriver;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.lab.Lab;
import muster.lab.LabService;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.sites.OpenCluster;
import muster.sites.lab.EphemeralLab;
import muster.sites.recovery.Preflight;

/**
 * Runs an action inside the lab. It starts the lab if necessary, and stops it afterwards if a run started it. A process outside the lab's
 * network starts again inside it.
 */
public final class LabSession {

    /** What a command does with the lab, or with a cluster. Returns the exit code. */
    public interface SessionAction<T> {
        int run(T target) throws InterruptedException;
    }

    /** Opens the cluster of a drill. The caller closes it. */
    public interface ClusterSource {
        OpenCluster open() throws InterruptedException;
    }

    private static final LabSpec BOTH_STORES = new LabSpec(3, TimerProfile.STOCK, 2);

    private final CliContext context;
    private final boolean keep;

    /** @param keep true to keep a lab that this command started */
    public LabSession(CliContext context, boolean keep) {
        this.context = context;
        this.keep = keep;
    }

    /**
     * Runs the action on the cluster of a drill. A new lab gets the store and the features that the drill needs.
     *
     * @throws UserException if a lab is up that lacks the store, or does not match the flags
     */
    public int forDrill(Drill drill, LabFlags flags, SessionAction<OpenCluster> action) throws InterruptedException {
        return forDrill(drill, flags, Optional.empty(), action);
    }

    /** Runs the action with a driver that has the user's settings; empty for the store's usual one. */
    public int forDrill(Drill drill, LabFlags flags, Optional<StoreDriver> driver, SessionAction<OpenCluster> action)
            throws InterruptedException {
        return forRuns(drill, flags, driver, clusters -> {
            try (OpenCluster cluster = clusters.open()) {
                return action.run(cluster);
            }
        });
    }

    /** Like {@link #forDrill}, for an action that opens the cluster once for each of several runs. */
    public int forRuns(Drill drill, LabFlags flags, Optional<StoreDriver> driver, SessionAction<ClusterSource> action)
            throws InterruptedException {
        Lab lab = new LabUpProgress(context).enter(() -> flags.spec(drill), keep);
        if (!lab.facts().spec().has(drill.store())) {
            throw lab.without(drill.store());
        }
        flags.refuseOther(lab.facts().spec());
        return use(lab, _ -> action.run(() -> context.sites().drillCluster(drill.store(), driver)));
    }

    /**
     * Runs the action on a lab with etcd and PostgreSQL. A new lab gets three members and two servers.
     *
     * @throws UserException if a lab is up that lacks one of the stores, or a drill has left faults open
     */
    public int withBothStores(SessionAction<Lab> action) throws InterruptedException {
        return with(BOTH_STORES, action);
    }

    /**
     * Runs the action on a lab with the stores of a specification. A new lab gets all of that specification.
     *
     * @throws UserException if a lab is up that lacks one of the stores, or a drill has left faults open
     */
    public int with(LabSpec spec, SessionAction<Lab> action) throws InterruptedException {
        Preflight.require(context.sites());
        Lab lab = new LabUpProgress(context).enter(() -> spec, keep);
        for (LabService service : LabService.values()) {
            if (spec.has(service) && !lab.facts().spec().has(service)) {
                throw lab.without(service);
            }
        }
        return use(lab, action);
    }

    private int use(Lab lab, SessionAction<Lab> action) throws InterruptedException {
        try (EphemeralLab _ = new EphemeralLab(context.sites(), context.command(), context::notice, keep)) {
            context.launcher().stopWatchdog();
            return action.run(lab);
        }
    }
}
