package muster.cli.run;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.flags.LabFlags;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.lab.Lab;
import muster.lab.LabService;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.sites.LabProgram;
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

    /** Runs the action with a program for the lab's nodes; that is empty for a drill on servers. */
    public int forDrill(Drill drill, LabFlags flags, Optional<LabProgram> program, SessionAction<OpenCluster> action)
            throws InterruptedException {
        return forRuns(drill, flags, program, clusters -> {
            try (OpenCluster cluster = clusters.open()) {
                return action.run(cluster);
            }
        });
    }

    /** Like {@link #forDrill}, for an action that opens the cluster once for each of several runs. */
    public int forRuns(Drill drill, LabFlags flags, Optional<LabProgram> program, SessionAction<ClusterSource> action)
            throws InterruptedException {
        Lab lab = enter(() -> flags.spec(drill), Set.of(drill.store()));
        flags.refuseOther(lab.facts().spec());
        return use(lab, _ -> action.run(() -> open(lab, drill, program)));
    }

    OpenCluster open(Lab lab, Drill drill, Optional<LabProgram> program) throws InterruptedException {
        return program.isPresent()
                ? program.get().open(lab, drill.store())
                : context.sites().drillCluster(drill.store());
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
        return use(
                enter(
                        () -> spec,
                        Stream.of(LabService.values())
                                .map(LabService::store)
                                .filter(spec::has)
                                .collect(Collectors.toSet())),
                action);
    }

    private Lab enter(Supplier<LabSpec> spec, Set<String> stores) throws InterruptedException {
        Lab lab = new LabUpProgress(context).enter(spec, keep);
        for (String store : stores) {
            if (!lab.facts().spec().has(store)) {
                throw lab.without(store);
            }
        }
        return lab;
    }

    private int use(Lab lab, SessionAction<Lab> action) throws InterruptedException {
        try (EphemeralLab _ = new EphemeralLab(context.sites(), context.command(), context::notice, keep)) {
            context.launcher().stopWatchdog();
            return action.run(lab);
        }
    }
}
