package muster.sites.cleanup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.UserException;
import muster.engine.run.load.WorkloadRecord;
import muster.kubernetes.pods.PodSet;
import muster.lab.LabSite;
import muster.sites.OpenCluster;
import muster.sites.RegisteredSite;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;

/** Deletes the test data of runs that ended without deleting it. */
public final class WorkloadCleanup {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final SiteContext context;
    private final Consumer<String> output;

    /** @param output receives the progress and the results, without a final line break */
    public WorkloadCleanup(SiteContext context, Consumer<String> output) {
        this.context = context;
        this.output = output;
    }

    /** Describes the remaining test data, one line for each run. */
    public List<String> listed() {
        List<WorkloadRecord> workloadRecord = WorkloadRecord.in(context.state());
        workloadRecord.forEach(WorkloadRecord::close);
        return workloadRecord.stream()
                .map(WorkloadRecord::note)
                .map(WorkloadCleanup::describe)
                .toList();
    }

    /** Deletes the remaining test data; that of a running lab only from inside its network. Returns false if a deletion failed. */
    public boolean remove() throws InterruptedException {
        boolean clean = true;
        for (WorkloadRecord workloadRecord : WorkloadRecord.in(context.state())) {
            try (workloadRecord) {
                if (inRunningLab(workloadRecord.note()) && !context.insideLab()) {
                    continue;
                }
                output.accept(removed(workloadRecord));
                workloadRecord.forget();
            } catch (CodedException e) {
                clean = false;
                output.accept("NOT REMOVED: %s: %s".formatted(describe(workloadRecord.note()), e.getMessage()));
                String next = e instanceof UserException operator ? operator.remedy() : "muster heal";
                output.accept("This data is harmless. To delete it once the store answers: " + next);
            }
        }
        return clean;
    }

    private String removed(WorkloadRecord workloadRecord) throws InterruptedException {
        WorkloadRecord.KeyLocation location = workloadRecord.note();
        Optional<OpenCluster> there = cluster(location);
        if (there.isEmpty()) {
            return "closed: %s; its lab no longer exists".formatted(describe(location));
        }
        try (OpenCluster cluster = there.get()) {
            if (!cluster.site().instanceId().equals(location.instanceId())) {
                throw new UserException(
                        SiteError.SITE_IS_ANOTHER_CLUSTER.with(location.site()),
                        Suggestion.of(
                                "if the earlier cluster no longer exists: muster site remove %s --gone",
                                location.site()));
            }
            Store.Removal removal = cluster.store().remove(location.run(), LIMIT);
            if (removal.left() > 0) {
                throw new ClusterException(SiteError.TEST_DATA_LEFT.with(removal.left(), removal.keys()));
            }
            return "removed: %s: %d keys deleted, none left".formatted(describe(location), removal.keys());
        }
    }

    /** Opens the site and store of a record; empty if it was a lab that no longer exists. */
    private Optional<OpenCluster> cluster(WorkloadRecord.KeyLocation location) throws InterruptedException {
        if (SiteContext.K3S_LAB.equals(location.site())) {
            return k3s(location);
        }
        if (!location.site().equals("lab")) {
            return Optional.of(added(location));
        }
        return inRunningLab(location) ? Optional.of(context.cluster(location.store())) : Optional.empty();
    }

    private boolean inRunningLab(WorkloadRecord.KeyLocation location) {
        return location.site().equals("lab")
                && context.lab()
                        .filter(lab ->
                                new LabSite(lab, location.store()).instanceId().equals(location.instanceId()))
                        .isPresent();
    }

    private Optional<OpenCluster> k3s(WorkloadRecord.KeyLocation location) throws InterruptedException {
        if (context.isRemovedK3sLab(location.site())) {
            return Optional.empty();
        }
        OpenCluster cluster = added(location);
        if (cluster.site().instanceId().equals(location.instanceId())) {
            return Optional.of(cluster);
        }
        cluster.close();
        return Optional.empty();
    }

    private OpenCluster added(WorkloadRecord.KeyLocation location) throws InterruptedException {
        String part = location.part();
        PodSet pods = part == null ? PodSet.USUAL : PodSet.of(part);
        return RegisteredSite.of(context, location.site(), pods).open(location.store());
    }

    /** Describes the test data and its location. */
    static String describe(WorkloadRecord.KeyLocation location) {
        String part = location.part() == null ? "" : ", " + location.part();
        return "test data of %s in %s of %s%s".formatted(location.run(), location.store(), location.site(), part);
    }
}
