package muster.sites.doctor;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.status.KnownNode;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.registry.SiteEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class K3sRegistrationTest {

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();
    private SiteContext context;
    private Kubeconfig kubeconfig;

    @BeforeEach
    void serve() {
        context = new SiteContext(new StateFolder(folder.resolve("state")), Map.of(), step -> {
            throw new AssertionError(step);
        });
        kubeconfig = Kubeconfig.read(api.kubeconfig(folder), "test");
        api.nodes(FakeApi.server("n1", 1, "True", "True"), FakeApi.server("n2", 2, "True", "True"));
        api.leases("kube-node-lease", FakeApi.lease("n1", "n1", 3, 0), FakeApi.lease("n2", "n2", 3, 0));
        api.leases("kube-system");
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void add_savesTheSiteWithItsNodesAndAllowsNoFault() throws InterruptedException {
        AddedSite added = new K3sRegistration(context).add("prod", kubeconfig, null, false);

        assertThat(context.registry().find("prod"))
                .isEqualTo(added.entry())
                .isEqualTo(new SiteEntry("prod", kubeconfig.file().toString(), "test", null, false, null, null));
        assertThat(context.registry().nodes("prod")).extracting(KnownNode::name).containsExactly("n1", "n2");
    }

    @Test
    void silentApi_savesNothing() {
        api.close();

        assertThatThrownBy(() -> new K3sRegistration(context).add("prod", kubeconfig, null, false))
                .satisfies(error(SiteError.API_SILENT_AT_REGISTRATION).with("site", "prod"))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refused -> assertThat(refused.remedy())
                                .as("the address is a loopback one, as in K3s's own kubeconfig")
                                .contains("server:")
                                .doesNotContain("recover"));
        assertThat(context.registry().names()).isEmpty();
    }

    @Test
    void nodeWithHostileName_savesNothing() {
        api.nodes(FakeApi.server("-oProxyCommand=id", 1, "True", "True"));

        assertThatThrownBy(() -> new K3sRegistration(context).add("prod", kubeconfig, null, false))
                .satisfies(error(KubernetesError.OBJECT_FIELD_INVALID));
        assertThat(context.registry().names()).isEmpty();
    }
}
