package muster.engine.drill;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import muster.engine.application.ProbeSettings;
import muster.engine.check.Check;
import muster.engine.check.DrainCompletes;
import muster.engine.check.Elections;
import muster.engine.fault.NodeDrain;
import muster.engine.fault.RequestedSwitchover;
import muster.engine.json.DeprecatedField;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.workload.Workload;

/**
 * A drill: a hypothesis, the experiment that tests it, and the expected results.
 *
 * @param name the name of its file without the extension
 * @param title a short sentence
 * @param believes the hypothesis that the drill tests
 * @param teaches keywords for searches
 * @param store the name of the target store, such as {@code etcd}
 * @param load the workload that runs during the drill, with its rate
 * @param timeline the steps, in order; only an {@link Step.Inject} injects faults
 * @param expect the checks that evaluate the run
 * @param runbook what an operator does when the same failure happens in production
 * @param secondaryStores the names of the secondary stores on the same nodes to observe
 * @param decision the decision that a run supports with figures
 * @param needs the site that it needs. It also follows from the store and from a switchover
 * @param probes the calls to the owner's applications
 */
public record Drill(
        String name,
        String title,
        String believes,
        List<String> teaches,
        String store,
        @JsonProperty("workload") LoadSettings load,
        List<Step> timeline,
        List<Check> expect,
        Runbook runbook,
        List<String> secondaryStores,
        DrillDecision decision,
        StoreKind.Needs needs,
        List<ProbeSettings> probes) {

    public Drill {
        teaches = List.copyOf(teaches);
        timeline = List.copyOf(timeline);
        expect = List.copyOf(expect);
        secondaryStores = List.copyOf(secondaryStores);
        if (StoreKind.of(store).needs() != StoreKind.Needs.ANY) {
            needs = StoreKind.of(store).needs();
        } else if (needs == StoreKind.Needs.ANY
                && Step.flatten(timeline)
                        .anyMatch(step ->
                                step instanceof Step.Inject inject && inject.fault() instanceof RequestedSwitchover)) {
            needs = StoreKind.Needs.MANAGER;
        }
        if (needs != StoreKind.Needs.ANY) {
            decision = decision.measuredBy(name, true);
        }
    }

    /** Creates a drill without probes. */
    public Drill(
            String name,
            String title,
            String believes,
            List<String> teaches,
            String store,
            LoadSettings load,
            List<Step> timeline,
            List<Check> expect,
            Runbook runbook,
            List<String> secondaryStores,
            DrillDecision decision,
            StoreKind.Needs needs) {
        this(
                name,
                title,
                believes,
                teaches,
                store,
                load,
                timeline,
                expect,
                runbook,
                secondaryStores,
                decision,
                needs,
                List.of());
    }

    /** Creates a drill without secondary stores that names no decision. */
    public Drill(
            String name,
            String title,
            String believes,
            List<String> teaches,
            String store,
            LoadSettings load,
            List<Step> timeline,
            List<Check> expect,
            Runbook runbook) {
        this(
                name,
                title,
                believes,
                teaches,
                store,
                load,
                timeline,
                expect,
                runbook,
                List.of(),
                DrillDecision.acceptance(title).measuredBy(name),
                StoreKind.Needs.ANY);
    }

    /** Returns a copy in which the target of each fault is changed. */
    public Drill withTargets(UnaryOperator<Target> change) {
        return new Drill(
                name,
                title,
                believes,
                teaches,
                store,
                load,
                withTargets(timeline, change),
                expect,
                runbook,
                secondaryStores,
                decision,
                needs,
                probes);
    }

    private static List<Step> withTargets(List<Step> steps, UnaryOperator<Target> change) {
        return steps.stream()
                .map(step -> step instanceof Step.Inject inject
                        ? new Step.Inject(
                                inject.fault(),
                                change.apply(inject.target()),
                                inject.holds(),
                                withTargets(inject.steps(), change),
                                inject.untilNewLeader())
                        : step)
                .toList();
    }

    /** Returns the nodes on which the applications among its targets were located. */
    public Stream<String> applicationNodes() {
        return injects().stream()
                .flatMap(inject -> inject.target() instanceof Target.OfApplication of
                        ? Stream.ofNullable(of.located())
                        : Stream.empty())
                .map(Member::node);
    }

    /** The kind of its store. */
    public StoreKind kind() {
        return StoreKind.of(store);
    }

    /** True if its members are the user's own program. */
    public boolean onProgram() {
        return kind().program();
    }

    /** True if it limits the number of elections, which only frequent polls can decide. */
    public boolean countsElections() {
        return expect.stream().anyMatch(Elections.class::isInstance);
    }

    public boolean hasRunbook() {
        return !runbook.equals(Runbook.NONE);
    }

    /** The total length of its fixed time windows, without the time that it waits for conditions. */
    public Duration length() {
        return timeline.stream().map(Step::length).reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns every fault in the order of the timeline, an outer one before those within it. */
    public List<Step.Inject> injects() {
        return steps(Step.Inject.class);
    }

    /** Returns the steps of one type, at any depth, in the order of the timeline. */
    public <S extends Step> List<S> steps(Class<S> type) {
        return Step.flatten(timeline).filter(type::isInstance).map(type::cast).toList();
    }

    public Workload workload() {
        return load.workload();
    }

    /** Returns the workload if its calls are functions; empty for a load of reads and writes. */
    public Optional<Workload> program() {
        return Optional.of(workload()).filter(workload -> !workload.bindings().isEmpty());
    }

    /** False if the workload makes no calls. */
    public boolean hasClients() {
        return workload().hasClients();
    }

    /** Returns the checks of the workload, followed by those that the drill expects, and that of a drain. */
    public List<Check> checks() {
        Stream<Check> ofDrain = injects().stream()
                .filter(inject -> inject.fault() instanceof NodeDrain)
                .limit(1)
                .map(_ -> new DrainCompletes());
        return Stream.concat(Stream.<Check>concat(workload().checks().stream(), expect.stream()), ofDrain)
                .toList();
    }

    @DeprecatedField(use = "secondaryStores")
    List<String> beside() {
        return secondaryStores;
    }
}
