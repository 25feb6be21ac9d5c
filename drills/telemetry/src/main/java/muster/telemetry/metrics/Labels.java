package muster.telemetry.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import muster.engine.member.MetricScrape;

/**
 * The ordered labels of a series.
 *
 * @param values the values by label name
 */
record Labels(Map<String, String> values) {

    Labels {
        values = new LinkedHashMap<>(values);
    }

    static Labels of(String name, String value) {
        return new Labels(Map.of(name, value));
    }

    Labels with(String name, String value) {
        Labels more = new Labels(values);
        more.values.put(name, value);
        return more;
    }

    /** Returns the series of a metric with these labels. */
    String series(String metric) {
        return "%s{%s}".formatted(metric, text());
    }

    /** Inserts these labels before a series' existing ones. */
    String before(String series) {
        int labels = series.indexOf('{');
        return labels < 0
                ? series(series)
                : "%s{%s,%s".formatted(series.substring(0, labels), text(), series.substring(labels + 1));
    }

    private String text() {
        return MetricScrape.labels(values);
    }
}
