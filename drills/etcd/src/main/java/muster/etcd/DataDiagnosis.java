package muster.etcd;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/** Finds the problems of the members' data: alarms, and copies that differ. Performs no I/O. */
record DataDiagnosis(Membership membership, ProbedMembers probed, EtcdSteps steps, MemberNames names) {

    private static final String FULL = "NOSPACE";
    private static final String CORRUPT = "CORRUPT";

    List<EtcdFinding> findings() {
        List<EtcdFinding> findings = new ArrayList<>();
        Map<String, List<String>> raised = new LinkedHashMap<>();
        for (MemberView member : membership.members()) {
            EtcdMemberStatus status = member.status();
            if (status != null) {
                status.alarms(names)
                        .forEach(alarm -> raised.computeIfAbsent(alarm, missing -> new ArrayList<>())
                                .add(member.name()));
            }
        }
        boolean corrupt = raised.keySet().stream().anyMatch(alarm -> alarm.startsWith(CORRUPT));
        raised.forEach((alarm, members) -> {
            if (alarm.equals(FULL)) {
                findings.add(full(corrupt));
            } else if (!alarm.startsWith(CORRUPT)) {
                findings.add(new EtcdFinding(
                        EtcdFinding.Kind.ERROR,
                        "%s: %s".formatted(String.join(", ", members), alarm),
                        named(members.getFirst())
                                .map(member -> Advice.of(steps.log(member)))
                                .orElse(null)));
            }
        });
        if (corrupt) {
            findings.add(corrupt());
        }
        findings.addAll(differences());
        return findings;
    }

    /** @param corrupt true to advise nothing: etcdctl disarms all alarms at once, and would let damaged data be served */
    private EtcdFinding full(boolean corrupt) {
        boolean defragmentationSuffices = membership.members().stream()
                .filter(MemberView::answers)
                .map(member -> probed.of(member).metrics())
                .allMatch(metrics -> metrics.inUse() > 0 && metrics.inUse() < metrics.quota() / 2);
        return new EtcdFinding(
                EtcdFinding.Kind.DATABASE_FULL,
                "etcd accepts no writes until its database has space again (alarm NOSPACE)"
                        + (defragmentationSuffices
                                ? ""
                                : ". A compaction keeps the current value of each key, and discards the former ones. If the alarm returns, delete keys or raise quota-backend-bytes"),
                corrupt || !steps.possible() ? null : Advice.of(steps.shrink(!defragmentationSuffices, true)));
    }

    /** The alarm names a member whose hash differed from the leader's, or none. The damaged one may be the leader, so the hashes decide. */
    private EtcdFinding corrupt() {
        Map<Integer, List<String>> groups = new LinkedHashMap<>();
        probed.hashes()
                .forEach((member, hash) -> groups.computeIfAbsent(hash.value(), _ -> new ArrayList<>())
                        .add(member));
        boolean comparable = probed.hashes().values().stream()
                                .map(ProbedMembers.DataHash::compacted)
                                .distinct()
                                .count()
                        == 1
                && membership.members().stream()
                        .filter(MemberView::votes)
                        .allMatch(voter -> probed.hashes().containsKey(voter.name()))
                && differences().isEmpty();
        String alarm = "etcd refuses writes (alarm CORRUPT)";
        if (!comparable) {
            return new EtcdFinding(
                    EtcdFinding.Kind.CORRUPT,
                    alarm + ": it has found that the members' data differs",
                    steps.possible()
                            ? Advice.afterCheck(
                                    steps.hashes(),
                                    "one member alone has another hash; muster status -o wide shows its ID",
                                    steps.remove("ID"))
                            : null);
        }
        if (groups.size() == 1) {
            return new EtcdFinding(
                    EtcdFinding.Kind.CORRUPT,
                    alarm + ", though the data of all voters has the same hash now",
                    Advice.of(steps.etcdctl("alarm", "disarm")));
        }
        return new EtcdFinding(
                EtcdFinding.Kind.CORRUPT,
                "%s: the hash of the data on %s"
                        .formatted(
                                alarm,
                                groups.values().stream()
                                        .map(group -> String.join(", ", group))
                                        .collect(Collectors.joining(" differs from that on "))),
                replace(groups.values()));
    }

    /** Compares the revisions of members that have applied the same entries. These determine the data completely. */
    private List<EtcdFinding> differences() {
        Map<Long, Map<Long, List<String>>> revisions = new TreeMap<>();
        for (MemberView member : membership.members()) {
            EtcdMemberStatus status = member.status();
            if (status != null && Objects.requireNonNull(member.answer()).settled()) {
                revisions
                        .computeIfAbsent(status.applied(), missing -> new TreeMap<>())
                        .computeIfAbsent(status.revision(), missing -> new ArrayList<>())
                        .add(member.name());
            }
        }
        List<EtcdFinding> findings = new ArrayList<>();
        revisions.forEach((applied, found) -> {
            if (found.size() > 1) {
                findings.add(new EtcdFinding(
                        EtcdFinding.Kind.DIFFERENT_DATA,
                        "after raft entry %d, %s: their data differs"
                                .formatted(
                                        applied,
                                        found.entrySet().stream()
                                                .map(each -> "%s %s revision %d"
                                                        .formatted(
                                                                String.join(", ", each.getValue()),
                                                                each.getValue().size() == 1 ? "has" : "have",
                                                                each.getKey()))
                                                .collect(Collectors.joining(" and "))),
                        replace(found.values())));
            }
        });
        return findings;
    }

    /** A member whose data no other member has may hold the only copy of some writes, so its snapshot comes first. */
    private @Nullable Advice replace(Collection<List<String>> groups) {
        if (!steps.possible()) {
            return null;
        }
        int most = groups.stream().mapToInt(List::size).max().orElse(0);
        return groups.stream()
                .filter(group -> group.size() == 1 && most > 1)
                .flatMap(group -> named(group.getFirst()).stream())
                .findFirst()
                .map(odd -> Advice.afterCheck(
                        odd.votes() ? steps.snapshot(odd) : steps.log(odd),
                        "the others have the right data, and that of %s is saved".formatted(odd.name()),
                        steps.remove(odd.entry().id())))
                .orElseGet(() -> Advice.afterCheck(
                        Suggestion.of(
                                "save a snapshot of each member, such as: %s",
                                steps.snapshot(named(groups.iterator().next().getFirst())
                                        .orElseThrow())),
                        "you have decided whose data is wrong; muster status -o wide shows its ID",
                        steps.remove("ID")));
    }

    private Optional<MemberView> named(String name) {
        return membership.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst();
    }
}
