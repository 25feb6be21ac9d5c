package muster.sites.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.sites.SiteContext;
import muster.sites.registry.SiteEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The removal of the K3s lab deletes its own site, and no other cluster's. */
final class K3sLabSiteTest {

    @TempDir
    Path folder;

    private SiteContext withSite(Path kubeconfig) {
        SiteContext context = new SiteContext(new StateFolder(folder), Map.of(), step -> {
            throw new AssertionError(step);
        });
        context.registry()
                .put(new SiteEntry(SiteContext.K3S_LAB, kubeconfig.toString(), "default", null, false, null, null));
        return context;
    }

    @Test
    void down_removesTheSiteOfALabThatHasEnded() throws InterruptedException {
        SiteContext context = withSite(new StateFolder(folder).clusterLab().resolve("kubeconfig"));

        assertThat(new K3sLabSite(context).down(_ -> {})).isFalse();
        assertThat(context.registry().names()).isEmpty();
    }

    @Test
    void down_keepsAnotherClusterOfTheSameName() throws InterruptedException {
        SiteContext context = withSite(Path.of("/etc/rancher/k3s/k3s.yaml"));

        assertThat(new K3sLabSite(context).down(_ -> {})).isFalse();
        assertThat(context.registry().names()).containsExactly(SiteContext.K3S_LAB);
    }
}
