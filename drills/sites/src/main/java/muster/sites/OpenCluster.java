package muster.sites;

import java.time.Duration;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.drill.Drill;
import muster.engine.member.LeadershipView;
import muster.engine.plan.Plan;
import muster.engine.plan.Planner;
import muster.engine.run.RunContext;
import muster.engine.run.monitor.StatusProbe;

/**
 * A site with its open stores.
 *
 * @param runContext the site, its store, and the secondary workloads
 */
public record OpenCluster(RunContext runContext) implements AutoCloseable {

    private static final Duration STATUS_DEADLINE = Duration.ofSeconds(3);

    /** Creates a cluster without secondary workloads. */
    public OpenCluster(Site site, Store store) {
        this(new RunContext(site, store));
    }

    /** Returns the site. */
    public Site site() {
        return runContext.site();
    }

    /** Returns the site's store. */
    public Store store() {
        return runContext.store();
    }

    /** Asks every server for its current status, and waits up to 3 s for the answers. */
    public LeadershipView status() throws InterruptedException {
        return StatusProbe.pollAll(store(), site().members(), System.nanoTime(), STATUS_DEADLINE);
    }

    /** Plans a drill from the servers' status, with its cost for the applications. */
    public Plan plan(Drill drill, LeadershipView view) throws InterruptedException {
        Plan plan = new Planner(site()).plan(drill, view, store());
        return runContext
                .applications()
                .plan(drill, site().members(), view)
                .map(plan::costing)
                .orElse(plan);
    }

    @Override
    public void close() {
        runContext.stateSource().close();
        runContext.secondaryStores().forEach(secondary -> secondary.store().close());
        runContext.store().close();
        runContext.site().close();
    }
}
