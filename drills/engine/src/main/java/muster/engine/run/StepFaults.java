package muster.engine.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.Site;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.fault.Fault;
import muster.engine.fault.NodeFault;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.plan.TargetResolver;
import muster.engine.run.load.RunApplications;

/** The faults of one inject step, one for each target. */
record StepFaults(Step.Inject step, List<NodeFault> all) {

    static StepFaults of(
            Step.Inject step, TargetResolver targets, LeadershipView view, Site site, RunApplications applications) {
        Fault fault = step.fault();
        List<Member> members = targets.resolve(step.target(), view);
        // Manual steps get additional time before and after the fault.
        Duration recoversWithin = NodeFault.latest(targets.openAtMost(step, view))
                .plus(fault.byHand() ? fault.downtime() : Duration.ZERO);
        return new StepFaults(
                step,
                members.stream()
                        .map(member -> fault.resolve(member, targets.rest(members, view)))
                        .map(resolved -> new NodeFault(
                                fault.id(),
                                resolved.member(),
                                site.scripts(resolved),
                                site.order(resolved)
                                        .or(() -> applications.order(resolved))
                                        .orElse(null),
                                recoversWithin,
                                fault.downtime(),
                                fault.byHand()))
                        .toList());
    }

    /** True if the step is to end before its time. */
    boolean over(LeadershipView view) {
        return step.superseded()
                || (step.untilNewLeader()
                        && view.leadership() instanceof LeadershipView.AgreedLeader agreed
                        && all.stream().noneMatch(fault -> fault.member().name().equals(agreed.leader())));
    }

    void sustain() throws InterruptedException {
        for (ManagerRequest order : orders()) {
            order.sustain();
        }
    }

    List<Event> outcomes() throws InterruptedException {
        List<Event> events = new ArrayList<>();
        for (ManagerRequest order : orders()) {
            order.outcome().map(Event.OfApplications::new).ifPresent(events::add);
        }
        return events;
    }

    private List<ManagerRequest> orders() {
        return all.stream().flatMap(fault -> Stream.ofNullable(fault.order())).toList();
    }
}
