package muster.etcd;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.member.Member;

/**
 * The members of one cluster, from etcd's own member list, each with the answer of its address. An answer counts once per member id, and only
 * within this cluster.
 *
 * @param listed true if a member reported its list; false if the members are only those addresses that were asked
 * @param members the members: those that were asked first
 * @param strays the answers that belong to no member
 */
record Membership(boolean listed, List<MemberView> members, List<UnassignedAnswer> strays) {

    /** Why an answer belongs to no member. */
    enum Reason {
        /** The address leads to a member that has answered at another address. */
        SAME_MEMBER,
        /** A member of another cluster answers there. */
        OTHER_CLUSTER,
        /** A member of a cluster with this id answers, which the member list does not have: it was removed. */
        NOT_LISTED,
        /** Nothing usable was answered, and no member has this address. */
        UNKNOWN_ADDRESS
    }

    /** An answer that belongs to no member. */
    record UnassignedAnswer(MemberAnswer answer, Reason reason) {}

    /** Returns the newest revision that every answering voter has. */
    long commonRevision() {
        return members.stream()
                .filter(MemberView::votes)
                .map(MemberView::status)
                .filter(Objects::nonNull)
                .mapToLong(EtcdMemberStatus::revision)
                .min()
                .orElse(0);
    }

    /** Assigns the answers to the members of the cluster to which most of the addresses belong. */
    static Membership of(List<MemberAnswer> answers) {
        Map<Cluster, List<MemberAnswer>> clusters = new LinkedHashMap<>();
        for (MemberAnswer answer : answers) {
            if (answer.identified()) {
                Cluster cluster = new Cluster(answer.cluster(), reinitialized(answer, answers) ? answer.id() : "");
                clusters.computeIfAbsent(cluster, missing -> new ArrayList<>()).add(answer);
            }
        }
        Optional<List<MemberAnswer>> own = clusters.values().stream()
                .max(Comparator.<List<MemberAnswer>>comparingLong(cluster -> covered(source(cluster), cluster, answers))
                        .thenComparingInt(cluster -> source(cluster).size())
                        .thenComparing(cluster -> cluster.stream().anyMatch(MemberAnswer::serves)));
        if (own.isEmpty() || source(own.get()).isEmpty()) {
            return unlisted(answers, own.orElse(List.of()));
        }
        return new Assignment(source(own.get()), Set.copyOf(own.get())).of(answers);
    }

    /**
     * A cluster.
     *
     * @param id its cluster id
     * @param founder the id of the member that initialized it with the id of an older cluster; empty for the older cluster
     */
    private record Cluster(long id, String founder) {}

    /**
     * Returns whether a member lost its data and started a new cluster. etcd derives the ids of the first member and its cluster from an address,
     * so that they are the old ones. K3s gives the member a new name.
     */
    private static boolean reinitialized(MemberAnswer answer, List<MemberAnswer> answers) {
        String name = answer.list().name(answer.id());
        return !name.isEmpty()
                && answers.stream()
                        .filter(other -> other.identified() && other.cluster() == answer.cluster())
                        .filter(other -> !answer.list().has(other.id()))
                        .map(other -> other.list().name(answer.id()))
                        .anyMatch(known -> !known.isEmpty() && !known.equals(name));
    }

    /** Returns the member list of the member that knows most: one that serves, or else the one that has applied most. */
    private static List<ListedEtcdMember> source(List<MemberAnswer> cluster) {
        return cluster.stream()
                .filter(answer -> !answer.list().isEmpty())
                .max(Comparator.comparing(MemberAnswer::serves)
                        .thenComparingLong(
                                answer -> Objects.requireNonNullElse(answer.status(), EtcdMemberStatus.UNKNOWN)
                                        .applied()))
                .map(answer -> answer.list().listed())
                .orElse(List.of());
    }

    /** Counts the answers of a cluster's members, and the other addresses that its list names. */
    private static long covered(List<ListedEtcdMember> listed, List<MemberAnswer> own, List<MemberAnswer> answers) {
        return answers.stream()
                .filter(answer -> own.contains(answer)
                        // The host alone says nothing if a member of another cluster answers there.
                        || (answer.identified() ? exact(answer.asked(), listed) : find(answer.asked(), listed))
                                .isPresent())
                .count();
    }

    private static Membership unlisted(List<MemberAnswer> answers, List<MemberAnswer> own) {
        List<MemberView> members = new ArrayList<>();
        List<UnassignedAnswer> strays = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (MemberAnswer answer : answers) {
            EtcdMemberStatus status = answer.status();
            if (status != null && !own.contains(answer)) {
                strays.add(new UnassignedAnswer(answer, Reason.OTHER_CLUSTER));
            } else if (status != null && !seen.add(status.id())) {
                strays.add(new UnassignedAnswer(answer, Reason.SAME_MEMBER));
            } else {
                ListedEtcdMember entry = new ListedEtcdMember(
                        status == null ? "" : Long.toHexString(status.id()),
                        answer.asked().name(),
                        status != null && status.learner(),
                        List.of(answer.asked().client().toString()),
                        List.of());
                members.add(new MemberView(answer.asked().name(), entry, answer, false));
            }
        }
        return new Membership(false, members, strays);
    }

    /** Finds the member that has an address: by its name, by its client URL, or by its host if no other member is there. */
    private static Optional<ListedEtcdMember> find(Member asked, List<ListedEtcdMember> listed) {
        Optional<ListedEtcdMember> exact = exact(asked, listed);
        if (exact.isPresent()) {
            return exact;
        }
        EtcdAddress address = EtcdAddress.of(asked.client());
        List<ListedEtcdMember> there = listed.stream()
                .filter(entry -> addresses(Stream.concat(entry.clients().stream(), entry.peers().stream())
                                .toList())
                        .anyMatch(each -> each.host().equalsIgnoreCase(address.host())))
                .toList();
        return there.size() == 1 ? Optional.of(there.getFirst()) : Optional.empty();
    }

    private static Optional<ListedEtcdMember> exact(Member asked, List<ListedEtcdMember> listed) {
        EtcdAddress address = EtcdAddress.of(asked.client());
        return listed.stream()
                .filter(entry ->
                        named(asked, entry) || addresses(entry.clients()).anyMatch(address::sameAs))
                .findFirst();
    }

    /** K3s names a member after its node, with a hyphen and eight random digits. */
    private static boolean named(Member asked, ListedEtcdMember entry) {
        String name = asked.name();
        return entry.name().equals(name)
                || (entry.name().startsWith(name + "-")
                        && entry.name().substring(name.length() + 1).matches("[0-9a-f]{8}"));
    }

    /** Returns the addresses of those URLs that have one. */
    static Stream<EtcdAddress> addresses(List<String> urls) {
        return urls.stream().flatMap(url -> {
            try {
                return Stream.ofNullable(EtcdAddress.find(URI.create(url)));
            } catch (IllegalArgumentException e) {
                // Another member can advertise any text. It is then no address that was asked.
                return Stream.empty();
            }
        });
    }

    /** Assigns answers to the members of a list. */
    private record Assignment(List<ListedEtcdMember> listed, Set<MemberAnswer> own) {

        Membership of(List<MemberAnswer> answers) {
            Map<ListedEtcdMember, MemberAnswer> taken = new LinkedHashMap<>();
            List<UnassignedAnswer> strays = new ArrayList<>();
            for (MemberAnswer answer : answers) {
                if (own.contains(answer)) {
                    takeOwn(answer, taken, strays);
                }
            }
            for (MemberAnswer answer : answers) {
                if (!own.contains(answer)) {
                    takeOther(answer, taken, strays);
                }
            }
            List<MemberView> members = new ArrayList<>();
            for (MemberAnswer answer : answers) {
                taken.forEach((entry, its) -> {
                    if (its.equals(answer)) {
                        members.add(new MemberView(
                                name(entry, its.asked()), entry, its, its.identified() && !own.contains(its)));
                    }
                });
            }
            listed.stream()
                    .filter(entry -> !taken.containsKey(entry))
                    .forEach(entry -> members.add(new MemberView(name(entry), entry, null, false)));
            return new Membership(true, members, strays);
        }

        private void takeOwn(
                MemberAnswer answer, Map<ListedEtcdMember, MemberAnswer> taken, List<UnassignedAnswer> strays) {
            String id = answer.id();
            Optional<ListedEtcdMember> entry =
                    listed.stream().filter(each -> each.id().equals(id)).findFirst();
            if (entry.isEmpty()) {
                strays.add(new UnassignedAnswer(answer, Reason.NOT_LISTED));
            } else if (taken.putIfAbsent(entry.get(), answer) != null) {
                strays.add(new UnassignedAnswer(answer, Reason.SAME_MEMBER));
            }
        }

        private void takeOther(
                MemberAnswer answer, Map<ListedEtcdMember, MemberAnswer> taken, List<UnassignedAnswer> strays) {
            Optional<ListedEtcdMember> entry = find(answer.asked(), listed);
            if (entry.isEmpty() || taken.putIfAbsent(entry.get(), answer) != null) {
                strays.add(new UnassignedAnswer(
                        answer, answer.identified() ? Reason.OTHER_CLUSTER : Reason.UNKNOWN_ADDRESS));
            }
        }

        /** Returns the name from the site, or etcd's own name if only an address was given. */
        private String name(ListedEtcdMember entry, Member asked) {
            boolean address = asked.name().equals(EtcdAddress.of(asked.client()).toString());
            return address && !entry.name().isEmpty() ? name(entry) : asked.name();
        }

        private String name(ListedEtcdMember entry) {
            if (entry.name().isEmpty()) {
                return addresses(entry.peers())
                        .findFirst()
                        .map(EtcdAddress::toString)
                        .orElse(entry.id());
            }
            boolean unique = listed.stream()
                            .filter(each -> each.name().equals(entry.name()))
                            .count()
                    == 1;
            return unique ? entry.name() : "%s (%s)".formatted(entry.name(), entry.id());
        }
    }
}
