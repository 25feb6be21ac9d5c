package muster.etcd;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;

/** Builds the steps that findings advise, for the members of one cluster. */
record EtcdSteps(Membership membership, EtcdCommands commands) {

    /** etcdctl gives up after 5 s, and a database of some gigabytes takes longer. */
    private static final String PATIENT = "--command-timeout=5m";

    Suggestion start(MemberView member) {
        return commands.start(target(member));
    }

    Suggestion log(MemberView member) {
        return commands.log(target(member));
    }

    /** Returns the status command that was typed. */
    Suggestion again() {
        return commands.inspect(membership.members().stream()
                .filter(member -> member.answer() != null)
                .map(MemberView::address)
                .toList());
    }

    /** Returns whether a voter answers, which every call of etcdctl needs. */
    boolean possible() {
        return !answering().isEmpty();
    }

    Suggestion etcdctl(String... words) {
        return commands.etcdctl(answering(), List.of(List.of(words)));
    }

    Suggestion snapshot(MemberView member) {
        return commands.etcdctl(
                List.of(target(member)),
                List.of(List.of(
                        "snapshot",
                        "save",
                        "etcd-%s.db".formatted(member.entry().id()))));
    }

    /** Returns the command that prints a hash of each member's data, at a revision that they all have. */
    Suggestion hashes() {
        return commands.etcdctl(
                running(), List.of(List.of("endpoint", "hashkv", "--rev=" + membership.commonRevision())));
    }

    /**
     * Returns the calls that shrink the database of every voter.
     *
     * @param compact true to discard the history first
     * @param disarm true to let writes in again afterwards
     */
    Suggestion shrink(boolean compact, boolean disarm) {
        List<List<String>> calls = new ArrayList<>();
        if (compact) {
            calls.add(List.of("compact", "--physical", PATIENT, String.valueOf(membership.commonRevision())));
        }
        calls.add(List.of("defrag", PATIENT));
        if (disarm) {
            calls.add(List.of("alarm", "disarm"));
        }
        return commands.etcdctl(running(), calls);
    }

    DestructiveStep compact() {
        return new DestructiveStep(shrink(true, false), "every former value of every key");
    }

    /** @param id the member's id, or a word that stands for it */
    DestructiveStep remove(String id) {
        // A member that removes itself stops before it answers.
        List<EtcdCommands.Target> others = membership.members().stream()
                .filter(member -> member.answers() && member.votes())
                .filter(member -> !member.entry().id().equals(id))
                .map(EtcdSteps::target)
                .toList();
        return new DestructiveStep(
                commands.etcdctl(others.isEmpty() ? answering() : others, List.of(List.of("member", "remove", id))),
                "the member can join again only without its data, and until then the cluster has one copy less");
    }

    /** Returns the step that lets a server join which is no member any more. */
    DestructiveStep rejoin(MemberAnswer answer) {
        String host = EtcdAddress.of(answer.asked().client()).host();
        return new DestructiveStep(
                commands.managed()
                        ? Suggestion.of(
                                "move the data directory of %s away and let it join, as in: muster runbook etcd-member-replace",
                                answer.asked().name())
                        : Suggestion.of(
                                "move its data directory away, then start it with the settings that this prints: %s",
                                etcdctl("member", "add", host, "--learner", "--peer-urls=" + peerUrl(host))),
                "the writes that only this server has");
    }

    /** Adds how to go on from one member, to the step that would bring the others back. */
    Advice orAlone(Suggestion first, MemberView survivor, List<String> absent) {
        if (commands.managed()) {
            return Advice.of(first);
        }
        return Advice.afterCheck(
                first,
                "%s %s gone for good".formatted(String.join(" and ", absent), absent.size() == 1 ? "is" : "are"),
                new DestructiveStep(
                        Suggestion.of(
                                "stop etcd everywhere, copy the data directory of %s, and start only that member, once, with --force-new-cluster",
                                survivor.name()),
                        "the writes that %s has not received; every other member must join again without its data"
                                .formatted(survivor.name())));
    }

    /** Without a majority, a member that was never started cannot be removed: it must start. */
    Suggestion join(MemberView member) {
        String peers = membership.members().stream()
                .filter(MemberView::started)
                .map(each -> each.entry().name() + "="
                        + String.join(",", each.entry().peers()))
                .collect(Collectors.joining(","));
        String own = String.join(",", member.entry().peers());
        return Suggestion.of(
                "start etcd there, with its client URLs: etcd --name new --listen-peer-urls %s --initial-advertise-peer-urls %s --initial-cluster %s --initial-cluster-state existing",
                own, own, "%s,new=%s".formatted(peers, own));
    }

    /** Returns the peer URL for a new member: the scheme and the port are those of the others. */
    private String peerUrl(String host) {
        String like = membership.members().stream()
                .flatMap(member -> member.entry().peers().stream())
                .findFirst()
                .orElse("http://host:2380");
        return like.replaceFirst(
                "//.*:", Matcher.quoteReplacement("//%s:".formatted(host.contains(":") ? "[" + host + "]" : host)));
    }

    private List<EtcdCommands.Target> answering() {
        return membership.members().stream()
                .filter(member -> member.answers() && member.votes())
                .map(EtcdSteps::target)
                .toList();
    }

    /** Returns the voters that answer, and those that were not asked: each has a database of its own. */
    private List<EtcdCommands.Target> running() {
        return membership.members().stream()
                .filter(member -> member.votes() && (member.answers() || member.unasked()))
                .map(EtcdSteps::target)
                .toList();
    }

    private static EtcdCommands.Target target(MemberView member) {
        return new EtcdCommands.Target(
                member.name(),
                member.address(),
                member.entry().clients().stream().findFirst().orElse(member.address()));
    }
}
