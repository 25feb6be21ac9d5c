package muster.postgres.status;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import muster.postgres.wal.TimelineHistory;

/**
 * The servers' answers, and what the answers tell about other servers. A server that was reached by several addresses counts once. A server
 * that did not answer still runs if another one streams to it.
 */
final class ClusterView {

    private final List<ServerReply> replies;
    private final List<ServerReply> servers = new ArrayList<>();
    private final Map<String, String> duplicates = new LinkedHashMap<>();
    private final Map<String, String> subscribers = new LinkedHashMap<>();
    private final Map<String, Link> links = new HashMap<>();
    private final Map<String, List<ServerFacts.Standby>> notAsked = new LinkedHashMap<>();

    /**
     * A stream between two queried servers.
     *
     * @param sender the server that sends
     * @param standby the receiver, as the sender reports it
     */
    record Link(ServerReply sender, ServerFacts.Standby standby) {}

    /** @param replies the answers, one for each address */
    ClusterView(List<ServerReply> replies) {
        this.replies = List.copyOf(replies);
        for (ServerReply reply : replies) {
            Optional<ServerReply> known = servers.stream()
                    .filter(other -> other.answers()
                            && reply.answers()
                            && other.requireFacts()
                                    .identity()
                                    .same(reply.requireFacts().identity()))
                    .findFirst();
            if (known.isPresent()) {
                duplicates.put(reply.name(), known.get().name());
            } else if (publisher(reply).isPresent()) {
                subscribers.put(reply.name(), publisher(reply).get().name());
            } else if (reply.contact() != Reachability.POOLER) {
                servers.add(reply);
            }
        }
        for (ServerReply sender : servers) {
            if (sender.answers()) {
                linkReceivers(sender);
            }
        }
    }

    /** Returns the server of another cluster from which a server receives changes, unless they subscribe to each other. */
    private Optional<ServerReply> publisher(ServerReply reply) {
        return replies.stream()
                .filter(other -> subscribes(reply, other) && !subscribes(other, reply))
                .findFirst();
    }

    private static boolean subscribes(ServerReply subscriber, ServerReply publisher) {
        ServerFacts ours = subscriber.facts();
        ServerFacts theirs = publisher.facts();
        return ours != null
                && theirs != null
                && !ours.identity().system().equals(theirs.identity().system())
                && theirs.slots().stream().anyMatch(slot -> ours.subscriptions().contains(slot.name()));
    }

    /** Finds out which server each stream leads to: by the names of the standby and its slot, otherwise by its address. */
    private void linkReceivers(ServerReply sender) {
        List<ServerFacts.Standby> open = new ArrayList<>(sender.requireFacts().standbys());
        open.removeIf(standby -> standby.kind() != ServerFacts.Receiver.STANDBY);
        open.removeIf(standby -> link(sender, standby, ClusterView::named));
        open.removeIf(standby -> link(sender, standby, (server, other) -> server.answers() && at(server, other)));
        open.removeIf(standby -> link(sender, standby, ClusterView::at));
        // Address translation, or a host with several addresses, hides where a stream comes from.
        open.removeIf(standby -> link(sender, standby, (server, _) -> streamsFrom(server, sender)));
        if (!open.isEmpty()) {
            notAsked.put(sender.name(), List.copyOf(open));
        }
    }

    private boolean link(
            ServerReply sender, ServerFacts.Standby standby, BiPredicate<ServerReply, ServerFacts.Standby> receives) {
        Optional<ServerReply> receiver = servers.stream()
                .filter(server -> !server.equals(sender) && !links.containsKey(server.name()) && mayReceive(server))
                .filter(server -> receives.test(server, standby))
                .findFirst();
        receiver.ifPresent(server -> links.put(server.name(), new Link(sender, standby)));
        return receiver.isPresent();
    }

    private static boolean streamsFrom(ServerReply server, ServerReply sender) {
        ReplayState.Stream stream = server.answers() ? server.requireFacts().replay().stream() : null;
        return stream != null && stream.sender().equals(sender.name());
    }

    private static boolean mayReceive(ServerReply server) {
        ServerFacts facts = server.facts();
        return facts == null || (facts.recovering() && (facts.replay().stream() != null || !facts.monitors()));
    }

    private static boolean named(ServerReply server, ServerFacts.Standby standby) {
        ServerFacts facts = server.facts();
        String slot = facts == null ? server.name() : facts.replay().slotWanted();
        ReplayState.Upstream upstream = facts == null ? null : facts.replay().upstream();
        return standby.name().equals(server.name())
                || (upstream != null
                        && !upstream.name().isEmpty()
                        && upstream.name().equals(standby.name()))
                || (!standby.slot().isEmpty() && standby.slot().equals(slot))
                || (facts != null
                        && !standby.name().isEmpty()
                        && standby.name().equals(facts.identity().clusterName()));
    }

    /** Several servers can share the loopback address, so there it does not prove that a silent server runs. */
    private static boolean at(ServerReply server, ServerFacts.Standby standby) {
        return parse(standby.address())
                .filter(server.addresses()::contains)
                .filter(address -> server.contact() != Reachability.NO_ANSWER || !address.isLoopbackAddress())
                .isPresent();
    }

    /** Parses an IP address; empty for a host name, and for a standby that connects through a socket. */
    static Optional<InetAddress> parse(String address) {
        try {
            return Optional.of(InetAddress.ofLiteral(address));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the answers, one for each address. */
    List<ServerReply> replies() {
        return replies;
    }

    /** Returns the servers, each once, without poolers and subscribers. */
    List<ServerReply> servers() {
        return List.copyOf(servers);
    }

    /** Returns the names that lead to a server which was already reached by another name, with that other name. */
    Map<String, String> duplicates() {
        return Map.copyOf(duplicates);
    }

    /** Returns the queried servers of other clusters that receive changes by logical replication, each with the name of its publisher. */
    Map<String, String> subscribers() {
        return subscribers;
    }

    /** Returns the servers and the subscribers, each once. */
    List<ServerReply> machines() {
        return Stream.concat(servers.stream(), replies.stream().filter(reply -> subscribers.containsKey(reply.name())))
                .toList();
    }

    /** Returns the manager that one of the servers shows, without the name of a member. */
    Optional<ServerManager> manager() {
        return servers.stream()
                .filter(ServerReply::answers)
                .flatMap(server -> server.requireFacts().managedBy().stream())
                .findFirst()
                .map(ServerManager::anyMember);
    }

    /** True for a standby that is set to get its WAL only from an archive. */
    boolean isFedFromArchive(ServerReply server) {
        ReplayState replay = server.standby() ? server.requireFacts().replay() : ReplayState.NONE;
        return replay.archive() && !replay.configured() && replay.stream() == null;
    }

    /** True if a server of this name or address was queried. */
    boolean wasAsked(String name) {
        return find(name).isPresent();
    }

    /** Returns the standbys to which the queried servers stream, and that were not queried, by the name of the sender. */
    Map<String, List<ServerFacts.Standby>> notAsked() {
        return notAsked;
    }

    /** Returns the servers that are not in recovery. */
    List<ServerReply> primaries() {
        return servers.stream().filter(ServerReply::primary).toList();
    }

    /** Returns the standbys that answer. */
    List<ServerReply> standbys() {
        return servers.stream().filter(ServerReply::standby).toList();
    }

    /** True if no server accepts writes. False if a server that could not be asked may be the primary. */
    boolean lacksPrimary() {
        return primaries().isEmpty()
                && !standbys().isEmpty()
                && servers.stream()
                        .noneMatch(
                                server -> !server.answers() && server.contact().up())
                && standbys().stream()
                        .allMatch(standby -> (standby.requireFacts().monitors()
                                        && standby.requireFacts().replay().stream() == null)
                                || sender(standby).filter(ServerReply::standby).isPresent());
    }

    /** True if no server accepts writes, and one that is not ready may become the primary. */
    boolean awaitsPrimary() {
        return primaries().isEmpty()
                && servers.stream()
                        .anyMatch(server ->
                                server.contact() == Reachability.NOT_READY && !links.containsKey(server.name()));
    }

    /** Returns the only primary of a standby's cluster. */
    Optional<ServerReply> primaryOf(ServerFacts standby) {
        List<ServerReply> own = primaries().stream()
                .filter(primary -> primary.requireFacts()
                        .identity()
                        .system()
                        .equals(standby.identity().system()))
                .toList();
        return own.size() == 1 ? Optional.of(own.getFirst()) : Optional.empty();
    }

    /** Returns the stream that another server sends to this one. */
    Optional<Link> link(ServerReply server) {
        return Optional.ofNullable(links.get(server.name()));
    }

    /** Returns the queried server from which a standby streams, or should stream. It may not have answered. */
    Optional<ServerReply> sender(ServerReply standby) {
        Optional<ServerReply> linked = link(standby).map(Link::sender);
        if (linked.isPresent()) {
            return linked;
        }
        ReplayState.Stream stream = standby.requireFacts().replay().stream();
        if (stream != null) {
            return find(stream.sender());
        }
        return Optional.ofNullable(standby.requireFacts().replay().upstream())
                .flatMap(upstream -> find(upstream.sender()))
                .filter(ServerReply::answers)
                .or(() -> primaryOf(standby.requireFacts()));
    }

    private Optional<ServerReply> find(String name) {
        String known = duplicates.getOrDefault(name, name);
        return servers.stream().filter(server -> server.name().equals(known)).findFirst();
    }

    /** Returns the point from which a standby has WAL that the primary does not have; empty if the primary has all of it. */
    Optional<TimelineHistory.Fork> divergence(ServerReply standby) {
        ServerFacts facts = standby.requireFacts();
        return primaryOf(facts)
                .flatMap(primary -> primary.requireFacts().ancestry().forkFrom(facts.ancestry()))
                .filter(fork -> Long.compareUnsigned(facts.written(), fork.lsn()) > 0);
    }

    /**
     * Returns the LSN at which the primary's oldest WAL begins, if a standby needs older WAL and has no archive. Such a standby can never
     * follow again.
     */
    Optional<Long> removedBefore(ServerReply standby) {
        ServerFacts facts = standby.requireFacts();
        return primaryOf(facts)
                .flatMap(primary ->
                        Optional.ofNullable(primary.requireFacts().rewind().oldestLog()))
                .filter(_ -> facts.replay().stream() == null && !facts.replay().archive())
                .filter(oldest -> Long.compareUnsigned(facts.written(), oldest) < 0)
                .filter(_ -> sender(standby)
                        .filter(sender -> sender.requireFacts().rewind().removed(facts.written()))
                        .isPresent());
    }

    /** Returns the servers that receive the timeline of the only primary. Some of them may not answer Muster. */
    List<ServerReply> followers() {
        List<ServerReply> primaries = primaries();
        if (primaries.size() != 1) {
            return List.of();
        }
        int timeline = primaries.getFirst().requireFacts().timeline();
        return servers.stream()
                .filter(server -> {
                    ServerFacts facts = server.facts();
                    if (facts == null) {
                        return links.containsKey(server.name());
                    }
                    if (isFedFromArchive(server)) {
                        return divergence(server).isEmpty();
                    }
                    ReplayState.Stream stream = facts.replay().stream();
                    return facts.recovering()
                            && (stream == null ? links.containsKey(server.name()) : stream.timeline() == timeline);
                })
                .toList();
    }

    /**
     * Returns the point at which two primaries of one cluster diverged; empty if there are not two, or if their timelines do not show it.
     */
    Optional<TimelineHistory.Fork> fork() {
        List<ServerReply> primaries = primaries();
        if (primaries.size() != 2) {
            return Optional.empty();
        }
        ServerFacts first = primaries.getFirst().requireFacts();
        ServerFacts second = primaries.getLast().requireFacts();
        return first.identity().system().equals(second.identity().system())
                ? first.ancestry().forkFrom(second.ancestry())
                : Optional.empty();
    }
}
