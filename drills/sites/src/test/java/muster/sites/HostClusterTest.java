package muster.sites;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostClusterTest {

    @Test
    void storeThatOnlyK3sHas_isRefusedAsAUserError(@TempDir Path folder) {
        SiteContext context = new SiteContext(new StateFolder(folder), Map.of(), step -> {
            throw new AssertionError(step);
        });
        PlainHosts hosts = new PlainHosts(List.of(), "etcd", 2380, null, null, null, List.of(), "postgresql");
        HostCluster cluster = new HostCluster(context, new SiteEntry("old", null, null, null, null, null, hosts));

        assertThatThrownBy(() -> cluster.open("kubernetes"))
                .satisfies(error(SiteError.DRILL_NOT_FOR_HOSTS).with("site", "old"));
    }
}
