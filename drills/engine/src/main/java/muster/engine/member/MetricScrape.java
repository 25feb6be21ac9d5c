package muster.engine.member;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.json.FormatVersion;

/**
 * One scrape of a server's own metrics, as the difference from the previous scrape. A series is written as in Prometheus's text format,
 * name and labels, without the labels that the scraper adds: {@code etcd_server_has_leader},
 * {@code pg_stat_replication_pg_wal_lsn_diff{application_name="p2"}}.
 *
 * @param member the name of the scraped member
 * @param askedNanos when the request was sent, since the run's time zero
 * @param answeredNanos when the response arrived, or the request timed out
 * @param up false if the member did not answer; the other fields then show no change
 * @param changed the value of each series that is new or has changed; never NaN or infinite
 * @param gone the series that no longer exist
 */
@FormatVersion(1)
public record MetricScrape(
        String member,
        long askedNanos,
        long answeredNanos,
        boolean up,
        Map<String, Double> changed,
        List<String> gone) {

    public MetricScrape {
        changed = Map.copyOf(changed);
        gone = List.copyOf(gone);
    }

    /** Formats labels as they appear between the braces of a series, in the order of the map. */
    public static String labels(Map<String, String> values) {
        return values.entrySet().stream()
                .map(label -> label.getKey() + "=\"" + escaped(label.getValue()) + '"')
                .collect(Collectors.joining(","));
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
