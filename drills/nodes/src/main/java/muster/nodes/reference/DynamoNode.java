package muster.nodes.reference;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import muster.engine.cluster.HashRing;

/**
 * A leaderless store after the Dynamo paper (DeCandia and others 2007), in memory: a ring with virtual nodes, N, R and W, sloppy quorums
 * with hinted handoff, read repair, and heartbeats by gossip. Each request names its own settings, so one cluster serves all variants:
 *
 * <pre>
 * get {key, merge, n, r, sloppy}                            → value {values, context}
 * put {key, merge, n, w, sloppy, value, context, removed}
 * suspects {detector}                                       → value: the suspected nodes
 * set_clock {offset_ms}                                     this node adds that to its wall clock
 * </pre>
 */
final class DynamoNode extends ProtocolNode {
    private static final int GOSSIP_FANOUT = 4;
    private static final int REQUEST_MILLIS = 5_000;

    /** A key with its merge rule. */
    private record Key(String name, String merge) {
        static Key of(Envelope message) {
            return new Key(message.text("key"), message.text("merge"));
        }
    }

    /** A client's request that waits for replicas. */
    private record Pending(Envelope request, long dueMillis, Map<String, Set<DynamoVersion>> answers) {}

    private final Map<Key, Set<DynamoVersion>> data = new HashMap<>();
    private final Map<Long, Pending> pending = new HashMap<>();

    /** For each replica, the keys of which this node has a version that it may lack. */
    private final Map<String, Set<Key>> hints = new HashMap<>();

    private final Map<String, Long> heartbeats = new HashMap<>();
    private final Map<String, HeartbeatDetector> detectors = new TreeMap<>();
    private HashRing ring = new HashRing(List.of());
    private long clockOffset;
    private long gossipDue;

    /** It starts at the time, so that a restarted node uses no number again. */
    private long count = System.currentTimeMillis() * 1_000;

    @Override
    protected void start() {
        ring = new HashRing(nodes);
        peers().forEach(peer -> detectors.put(peer, new HeartbeatDetector(now())));
    }

    @Override
    protected void receive(Envelope message) {
        switch (message.type()) {
            case "get", "put" -> coordinate(message);
            case "replicate" -> replicate(message);
            case "replicate_ok" -> replicated(message);
            case "gossip" -> message.numbers("heartbeats").forEach(this::heard);
            case "suspects" ->
                reply(
                        message,
                        "value",
                        peers().stream()
                                .filter(peer -> suspected(peer, message.text("detector")))
                                .toList());
            case "set_clock" -> {
                clockOffset = message.number("offset_ms");
                reply(message);
            }
            default -> refuse(message, 10, "unknown request");
        }
    }

    private void coordinate(Envelope request) {
        Key key = Key.of(request);
        boolean writes = request.type().equals("put");
        pending.put(++count, new Pending(request, now() + REQUEST_MILLIS, new HashMap<>()));
        if (writes) {
            // The coordinator keeps its own writes and sends them all, so that one count in a version vector stands for
            // all before it.
            store(key, List.of(DynamoVersion.written(request, id, count, System.currentTimeMillis() + clockOffset)));
        }
        List<String> preference = ring.preference(key.name(), nodes.size());
        List<String> replicas = preference.stream().limit(request.number("n")).toList();
        Iterator<String> standIns = preference.stream()
                .skip(replicas.size())
                .filter(node -> !suspected(node, "phi"))
                .iterator();
        for (String replica : replicas) {
            boolean replaced = request.is("sloppy") && suspected(replica, "phi") && standIns.hasNext();
            transfer(
                    replaced ? standIns.next() : replica,
                    key,
                    writes ? versions(key) : Set.of(),
                    count,
                    replaced ? replica : "");
            if (writes) {
                hintsFor(replica).add(key);
            }
        }
    }

    /** Sends versions to a node, which answers with all that it has then. */
    private void transfer(String to, Key key, Set<DynamoVersion> versions, long request, String intended) {
        send(
                to,
                "replicate",
                "key",
                key.name(),
                "merge",
                key.merge(),
                "versions",
                stored(versions),
                "request",
                request,
                "intended",
                intended);
    }

    private void replicate(Envelope message) {
        Key key = Key.of(message);
        store(key, versions(message));
        if (!message.text("intended").isEmpty() && !versions(key).isEmpty()) {
            hintsFor(message.text("intended")).add(key);
        }
        reply(
                message,
                "key",
                key.name(),
                "merge",
                key.merge(),
                "versions",
                stored(versions(key)),
                "request",
                message.number("request"));
    }

    private void replicated(Envelope answer) {
        Key key = Key.of(answer);
        Set<DynamoVersion> theirs = versions(answer);
        if (merged(key, List.of(theirs, versions(key))).equals(theirs)) {
            hintsFor(answer.src()).remove(key);
        }
        Pending waiting = pending.get(answer.number("request"));
        if (waiting == null) {
            return;
        }
        Envelope request = waiting.request();
        waiting.answers().put(answer.src(), theirs);
        if (request.type().equals("put")) {
            if (waiting.answers().size() == request.number("w")) {
                reply(request);
            }
            return;
        }
        Set<DynamoVersion> newest = merged(key, waiting.answers().values());
        if (waiting.answers().size() == request.number("r")) {
            List<String> values = newest.stream()
                    .filter(version -> !version.removed())
                    .map(DynamoVersion::value)
                    .sorted()
                    .toList();
            reply(request, "value", Map.of("values", values, "context", DynamoVersion.context(newest)));
        }
        // Read repair.
        waiting.answers().forEach((replica, has) -> {
            if (!has.equals(newest)) {
                transfer(replica, key, newest, 0, "");
            }
        });
    }

    @Override
    protected void tick() {
        if (now() < gossipDue) {
            return;
        }
        gossipDue = now() + HeartbeatDetector.HEARTBEAT_MILLIS;
        heartbeats.put(id, ++count);
        List<String> peers = new ArrayList<>(peers());
        Collections.shuffle(peers);
        peers.stream().limit(GOSSIP_FANOUT).forEach(peer -> send(peer, "gossip", "heartbeats", heartbeats));
        // Hinted handoff.
        hints.forEach((replica, keys) -> {
            if (!suspected(replica, "phi")) {
                keys.forEach(key -> transfer(replica, key, versions(key), 0, ""));
            }
        });
        pending.values().removeIf(waiting -> waiting.dueMillis() < now());
    }

    private void heard(String node, long heartbeat) {
        HeartbeatDetector detector = detectors.get(node);
        if (detector != null && heartbeat > heartbeats.getOrDefault(node, 0L)) {
            heartbeats.put(node, heartbeat);
            detector.heard(now());
        }
    }

    private boolean suspected(String node, String kind) {
        HeartbeatDetector detector = detectors.get(node);
        return detector != null && detector.suspects(kind, now());
    }

    private Set<Key> hintsFor(String replica) {
        return hints.computeIfAbsent(replica, _ -> new HashSet<>());
    }

    private void store(Key key, Collection<DynamoVersion> versions) {
        data.put(key, merged(key, List.of(versions(key), Set.copyOf(versions))));
    }

    private Set<DynamoVersion> versions(Key key) {
        return data.getOrDefault(key, Set.of());
    }

    private static Set<DynamoVersion> versions(Envelope message) {
        return message.list("versions").stream().map(DynamoVersion::of).collect(Collectors.toSet());
    }

    private static Set<DynamoVersion> merged(Key key, Collection<Set<DynamoVersion>> copies) {
        return DynamoVersion.merge(
                key.merge(), copies.stream().flatMap(Set::stream).distinct().toList());
    }

    private static List<Map<String, Object>> stored(Set<DynamoVersion> versions) {
        return versions.stream().map(DynamoVersion::stored).toList();
    }
}
