package muster.etcd;

import java.util.Map;
import java.util.Optional;

/**
 * The metrics of one member. A series that it does not serve counts as 0.
 *
 * @param latest the last sample; empty if the member serves none
 * @param earlier a sample from shortly before; empty if there is only one
 */
record MemberMetrics(Map<String, Double> latest, Map<String, Double> earlier) {

    static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";
    static final String COMMIT = "etcd_disk_backend_commit_duration_seconds";

    /** The bound of a bucket in both histograms. etcd's mixin alerts if the 99th percentile of commits is above 0.25 s. */
    static final int SLOW_MILLIS = 256;

    /** A start, a defragmentation or a pause makes a few operations slow on any disk. */
    private static final int LEAST_SLOW_SINCE_START = 5;

    private static final int LEAST_SLOW_NOW = 2;

    /**
     * Operations on the disk.
     *
     * @param slow how many of them took longer than {@link #SLOW_MILLIS}
     * @param seconds how long they took together
     * @param recent true if they are those between the two samples; false if all since the server's start
     */
    record Operations(long count, long slow, double seconds, boolean recent) {}

    /** Adds a later sample, unless it is empty. */
    MemberMetrics followedBy(Map<String, Double> sample) {
        return sample.isEmpty() ? this : new MemberMetrics(sample, latest);
    }

    boolean served() {
        return latest.containsKey(FSYNC + "_count");
    }

    long value(String series) {
        return latest.getOrDefault(series, 0.0).longValue();
    }

    long quota() {
        return value("etcd_server_quota_backend_bytes");
    }

    /** Returns the size that the database would have after a defragmentation. */
    long inUse() {
        return value("etcd_mvcc_db_total_size_in_use_in_bytes");
    }

    boolean connectedTo(String id) {
        return latest.entrySet().stream()
                .anyMatch(series -> series.getValue() > 0
                        && series.getKey().startsWith("etcd_network_active_peers{")
                        && series.getKey().contains("Remote=\"%s\"".formatted(id)));
    }

    /** Returns whether a second sample could change the verdict on the disk. */
    boolean suspicious() {
        return value("etcd_server_proposals_pending") > 0
                || slow(FSYNC).isPresent()
                || slow(COMMIT).isPresent();
    }

    /** Returns the operations of a histogram if more than one in a hundred were slow. Recent ones outweigh the older ones. */
    Optional<Operations> slow(String histogram) {
        if (!earlier.isEmpty()) {
            Operations recent = between(earlier, histogram, true);
            if (recent.slow() >= LEAST_SLOW_NOW && recent.slow() * 100 > recent.count()) {
                return Optional.of(recent);
            }
            if (recent.slow() == 0 && recent.count() >= LEAST_SLOW_NOW) {
                return Optional.empty();
            }
        }
        return Optional.of(between(Map.of(), histogram, false))
                .filter(all -> all.slow() >= LEAST_SLOW_SINCE_START && all.slow() * 100 > all.count());
    }

    private Operations between(Map<String, Double> from, String histogram, boolean recent) {
        String bucket = "%s_bucket{le=\"0.%d\"}".formatted(histogram, SLOW_MILLIS);
        long count = (long) increase(from, histogram + "_count");
        return new Operations(
                count,
                latest.containsKey(bucket) ? count - (long) increase(from, bucket) : 0,
                increase(from, histogram + "_sum"),
                recent);
    }

    private double increase(Map<String, Double> from, String series) {
        return latest.getOrDefault(series, 0.0) - from.getOrDefault(series, 0.0);
    }
}
