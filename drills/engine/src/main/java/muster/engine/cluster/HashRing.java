package muster.engine.cluster;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Consistent hashing with virtual nodes (Karger and others 1997): a key belongs to the first point at or after its hash. */
public final class HashRing {
    private static final int POINTS_PER_NODE = 200;

    private final NavigableMap<Long, String> points = new TreeMap<>();

    public HashRing(List<String> nodes) {
        for (String node : nodes) {
            for (int point = 0; point < POINTS_PER_NODE; point++) {
                points.put(hash(node + "#" + point), node);
            }
        }
    }

    /** Returns the nodes in the order in which they follow a key on the ring, each once: Dynamo's preference list. */
    public List<String> preference(String key, int length) {
        Set<String> found = new LinkedHashSet<>();
        long hash = hash(key);
        for (Map<Long, String> arc : List.of(points.tailMap(hash, true), points.headMap(hash, false))) {
            for (Iterator<String> nodes = arc.values().iterator(); nodes.hasNext() && found.size() < length; ) {
                found.add(nodes.next());
            }
        }
        return List.copyOf(found);
    }

    /** Similar texts must land far apart, which {@link String#hashCode} alone does not give. */
    private static long hash(String text) {
        return new SplittableRandom(text.hashCode()).nextLong();
    }
}
