package muster.engine.run.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.member.Member;
import muster.engine.member.MetricScrape;
import org.junit.jupiter.api.Test;

class MetricScraperTest {

    private static final Member MEMBER = new Member("m1", "n1", URI.create("http://198.18.1.1:2379"));

    @Test
    void scrape_containsChangedAndRemovedMetrics() {
        Map<String, Double> known = new HashMap<>(Map.of("same", 1.0, "other", 2.0, "gone", 3.0));
        Map<String, Double> now = Map.of("same", 1.0, "other", 4.0, "new", 5.0);
        MetricScrape scrape = MetricScraper.difference(known, now, MEMBER, 6, 7);
        assertThat(scrape.changed()).isEqualTo(Map.of("other", 4.0, "new", 5.0));
        assertThat(scrape.gone()).containsExactly("gone");
        assertThat(known).isEqualTo(now);
        assertThat(MetricScraper.difference(known, now, MEMBER, 8, 9))
                .isEqualTo(new MetricScrape("m1", 8, 9, true, Map.of(), List.of()));
    }
}
