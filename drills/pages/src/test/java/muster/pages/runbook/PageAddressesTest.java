package muster.pages.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.drill.RunbookStep;
import org.junit.jupiter.api.Test;

class PageAddressesTest {

    private static String setup(SiteKind kind) {
        RunbookStep step = new RunbookStep("Ask.", RunbookStep.Where.ANY, "etcdctl endpoint health", false, "");
        return new PageBlocks(RunbookDrills.with("etcd", List.of(step), List.of()), kind).setup();
    }

    @Test
    void page_hasTheSitesUrlsInsteadOfExamples() {
        String hosts = setup(SiteKind.hosts);
        assertThat(new PageAddresses(List.of("http://10.0.0.1:2379", "http://10.0.0.2:2379")).fill(hosts))
                .contains("ETCDCTL_ENDPOINTS=http://10.0.0.1:2379,http://10.0.0.2:2379\n")
                .doesNotContain("HOST1", "ETCDCTL_CACERT");

        String k3s = setup(SiteKind.k3s);
        assertThat(new PageAddresses(List.of("https://10.0.0.1:2379")).fill(k3s))
                .contains("ETCDCTL_ENDPOINTS=https://10.0.0.1:2379\n", "ETCDCTL_CACERT=\"$DATA_DIR/")
                .doesNotContain("SERVER1");
        assertThat(new PageAddresses(List.of()).fill(k3s)).isEqualTo(k3s);
    }
}
