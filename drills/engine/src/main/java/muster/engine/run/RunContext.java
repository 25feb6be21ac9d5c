package muster.engine.run;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.evidence.RunFacts;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.engine.run.load.RunApplications;
import muster.engine.run.monitor.RunClock;
import muster.engine.run.monitor.StatusProbe;

/**
 * The environment of a run.
 *
 * @param site the machines that the members run on
 * @param store the driver of the target store
 * @param secondaryStores the secondary stores to observe
 * @param stateSource the source of the state of nodes and workloads; only used if there are secondary stores
 * @param applications the owner's applications, with their probes
 */
public record RunContext(
        Site site,
        Store store,
        List<SecondaryStore> secondaryStores,
        ClusterStateSource stateSource,
        RunApplications applications) {

    private static final Duration STATUS_DEADLINE = Duration.ofSeconds(1);

    public RunContext {
        secondaryStores = List.copyOf(secondaryStores);
    }

    /** Creates an environment without applications. */
    public RunContext(Site site, Store store, List<SecondaryStore> secondaryStores, ClusterStateSource stateSource) {
        this(site, store, secondaryStores, stateSource, RunApplications.NONE);
    }

    /** Creates an environment without secondary stores. */
    public RunContext(Site site, Store store) {
        this(site, store, List.of(), ClusterStateSource.unknown());
    }

    /** Asks the members, and returns what is known at the start of a run. */
    RunFacts facts(RunRequest request, String name, Instant now, RunClock clock) throws InterruptedException {
        LeadershipView view = StatusProbe.pollAll(store, site.members(), clock.zeroNanos(), STATUS_DEADLINE);
        String version = view.states().values().stream()
                .map(StatusSample.MemberState::version)
                .distinct()
                .reduce((left, right) -> left + ", " + right)
                .orElse("unknown");
        return new RunFacts(
                name,
                request.drill().name(),
                request.drill().title(),
                site.name(),
                store.name(),
                version,
                request.version(),
                now,
                site.members(),
                site.timers(),
                request.plan().prediction(),
                request.plan().arithmetic(),
                request.drill().program().isPresent() ? store.functionInstrument() : store.instrument(),
                site.latencyCaveat().orElse(null));
    }
}
