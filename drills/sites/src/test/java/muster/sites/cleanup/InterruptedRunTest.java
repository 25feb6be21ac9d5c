package muster.sites.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.Ledger;
import muster.engine.run.HaltFlag;
import muster.sites.SiteContext;
import muster.sites.registry.SiteEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cleanup after a run whose site cannot be reached any more. A fault is closed only if its servers are known to be gone. */
final class InterruptedRunTest {

    private static final String RECOVERY = "sh etcd.sh resume m1";

    @TempDir
    Path folder;

    private final List<String> output = new ArrayList<>();

    private SiteContext context() {
        return new SiteContext(new StateFolder(folder), Map.of(), step -> {
            throw new AssertionError(step);
        });
    }

    private void leaveFaultOn(String site) {
        try (Ledger ledger = Ledger.open(context().state().ledger())) {
            ledger.intend(new Ledger.Intent(
                    "pause/" + site, 1, site, "instance", "n1", "pause", "m1", RECOVERY, "true", null, null));
        }
    }

    private List<String> sitesWithFaults() {
        return Ledger.openIn(context().state().ledger()).stream()
                .map(Ledger.Intent::site)
                .toList();
    }

    private void register(String site) {
        context().registry().put(new SiteEntry(site, "/missing/kubeconfig", "default", null, false, null, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab", SiteContext.K3S_LAB})
    void faultOfARemovedLab_isClosed(String lab) {
        leaveFaultOn(lab);

        assertThat(new FaultRecoveryRunner(context(), output::add).replay()).isTrue();
        assertThat(sitesWithFaults()).isEmpty();
    }

    @Test
    void faultOfAnUnknownSite_staysOpenAndItsCommandComesLast() {
        leaveFaultOn("lab");
        leaveFaultOn("prod");

        assertThat(new FaultRecoveryRunner(context(), output::add).replay()).isFalse();
        assertThat(sitesWithFaults()).containsExactly("prod");
        assertThat(output.getLast()).contains(RECOVERY).endsWith("muster site remove prod --gone");
    }

    @Test
    void siteWithAnOpenFault_isNotRemoved() {
        register("prod");
        leaveFaultOn("prod");

        assertThatThrownBy(new SiteRemoval(context(), "prod")::forget)
                .isInstanceOfSatisfying(
                        UserException.class,
                        e -> assertThat(e.error().template().code()).isEqualTo("site-in-use"));
        assertThat(context().registry().names()).containsExactly("prod");
    }

    @Test
    void removalOfALostSite_closesOnlyItsOwnFaults() {
        register("prod");
        leaveFaultOn("prod");
        leaveFaultOn("backup");

        assertThat(new SiteRemoval(context(), "prod").forgetGone("test")).hasSize(1);
        assertThat(sitesWithFaults()).containsExactly("backup");
        assertThat(context().registry().names()).isEmpty();
    }

    @Test
    void haltThatLeavesAFault_failsAndStillBlocksDrills() throws InterruptedException {
        leaveFaultOn("prod");

        assertThat(new DrillHalt(context(), "customers", output::add).perform("test"))
                .isFalse();
        assertThat(new HaltFlag(context().state()).why()).hasValue("customers");
    }

    @Test
    void halt_revertsOtherFaultsIfOneSiteCannotBeOpened() throws InterruptedException {
        register("prod");
        leaveFaultOn("prod");
        leaveFaultOn("lab");

        assertThat(new DrillHalt(context(), "customers", output::add).perform("test"))
                .isFalse();
        assertThat(sitesWithFaults()).containsExactly("prod");
    }

    @Test
    void resumption_allowsDrillsAgain() throws InterruptedException {
        new HaltFlag(context().state()).set("customers");

        assertThat(new DrillResumption(context(), output::add).perform()).isTrue();
        assertThat(new HaltFlag(context().state()).why()).isEmpty();
    }

    @Test
    void resumptionThatMissesASite_failsAndEndsWithItsCommand() throws InterruptedException {
        register("prod");
        leaveFaultOn("prod");

        assertThat(new DrillResumption(context(), output::add).perform()).isFalse();
        assertThat(output.getFirst()).contains("site prod");
        assertThat(output.getLast()).endsWith("muster resume");
    }

    @Test
    void lockOfASiteThatCannotBeOpened_doesNotEndTheCleanup() throws Exception {
        register("prod");
        Files.writeString(context().state().heldLock(), """
   {"site":"prod","incarnation":"1","token":"t","who":"a drill"}
   """);

        new FaultRecoveryRunner(context(), output::add).releaseLock();

        assertThat(output).singleElement().asString().contains("/missing/kubeconfig");
    }
}
