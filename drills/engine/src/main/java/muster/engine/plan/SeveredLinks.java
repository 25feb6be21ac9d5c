package muster.engine.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.ResolvedFault;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;

/**
 * Finds a network fault on links that enclosing faults have cut already. It would have no effect of its own, and its recovery, which must
 * reach a peer, would fail.
 */
record SeveredLinks(TargetResolver targets, LeadershipView view, Drill drill) {

    /** The two ends of a link; a member alone stands for its link to the clients. */
    private record Link(Set<Member> ends) {}

    /** @throws UserException if the timeline has such a fault */
    void refuse() {
        refuse(drill.timeline(), Set.of(), false);
    }

    /** @param moved true if the roles may have changed since the plan, so that only a target by name or place is known */
    private void refuse(List<Step> steps, Set<Link> severed, boolean moved) {
        for (Step step : steps) {
            if (step instanceof Step.Inject inject) {
                Set<Link> inner = new HashSet<>(severed);
                if (known(inject, moved)) {
                    sever(inject, severed, inner);
                }
                refuse(inject.steps(), inner, moved);
            }
            // Any step leaves the others time to elect a leader in place of one that is cut off.
            moved |= !severed.isEmpty()
                    && (drill.kind().leader() == StoreKind.Leader.PROMOTED
                            ? step instanceof Step.Perform
                            : leaderIn(severed));
        }
    }

    /** Roles stay comparable with each other after an earlier fault, but not with names. */
    private boolean known(Step.Inject inject, boolean moved) {
        List<Step.Inject> all = drill.injects();
        return fixed(inject)
                || inject.target() instanceof Target.Every
                || (!moved && (inject.equals(all.getFirst()) || all.stream().noneMatch(SeveredLinks::fixed)));
    }

    private static boolean fixed(Step.Inject inject) {
        return inject.target() instanceof Target.Named || inject.target() instanceof Target.Nth;
    }

    private boolean leaderIn(Set<Link> severed) {
        Member leader = targets.resolve(new Target.Leader(), view).getFirst();
        return targets.members().stream()
                                .filter(peer ->
                                        !peer.equals(leader) && severed.contains(new Link(Set.of(leader, peer))))
                                .count()
                        * 2
                >= targets.members().size();
    }

    private void sever(Step.Inject inject, Set<Link> severed, Set<Link> inner) {
        List<Member> hit = targets.resolve(inject.target(), view);
        for (Member member : hit) {
            ResolvedFault fault = inject.fault().resolve(member, targets.rest(hit, view));
            Set<Link> links = links(fault);
            if (!links.isEmpty() && severed.containsAll(links)) {
                throw new UserException(
                        EngineError.LINKS_CUT_ALREADY.with(inject.fault().id(), member.name()),
                        "in the drill file, put this step after the enclosing fault, or change its target");
            }
            if (inject.fault().takesVoter() || inject.fault().stopsWrites()) {
                inner.addAll(links);
                if (fault instanceof ResolvedFault.PartNode
                        || (fault instanceof ResolvedFault.Impair impair && impair.from() == CutScope.BOTH)) {
                    inner.add(new Link(Set.of(member)));
                }
            }
        }
    }

    /** Returns the links on which a fault is verified; empty if it is no network fault. */
    private Set<Link> links(ResolvedFault fault) {
        List<Member> peers = switch (fault) {
            case ResolvedFault.Impair impair when impair.from() == CutScope.CLIENTS -> List.of(fault.member());
            case ResolvedFault.Impair _, ResolvedFault.PartNode _ -> targets.rest(List.of(fault.member()), view);
            case ResolvedFault.Cut cut -> cut.from();
            default -> List.of();
        };
        return peers.stream()
                .map(peer -> new Link(Set.copyOf(List.of(fault.member(), peer))))
                .collect(Collectors.toSet());
    }
}
