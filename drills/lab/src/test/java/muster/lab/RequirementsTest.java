package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import muster.engine.error.UserException;
import org.junit.jupiter.api.Test;

/** The errors on machines that cannot run the lab, and that this one can. */
final class RequirementsTest {

    @Test
    void requirements_areMetOnThisMachine() throws InterruptedException {
        assertThat(Namespaces.forbidden()).isEmpty();
        assertThat(Requirements.all()).allMatch(Requirement::met);
    }

    @Test
    void missingProgram_isNamedWithThePackagesToInstall() {
        assertThatThrownBy(() -> Program.ETCD.require("/nowhere:relative"))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.PROGRAM_MISSING).with("program", "etcd"))
                .extracting(e -> ((UserException) e).remedy())
                .isEqualTo(
                        "apt-get install --no-install-recommends etcd-server socat iproute2 nftables perl-base util-linux");
    }

    @Test
    void forbiddingSetting_isNamedWithItsRemedy() {
        UserException debian = ordinary(Map.of("kernel.unprivileged_userns_clone", "0"));
        assertThat(debian)
                .satisfies(error(LabError.USER_NAMESPACES_DISABLED)
                        .with("setting", "kernel.unprivileged_userns_clone")
                        .with("value", 0));
        assertThat(debian.remedy()).contains("sysctl -w kernel.unprivileged_userns_clone=1");

        UserException ubuntu = ordinary(Map.of("kernel.apparmor_restrict_unprivileged_userns", "1"));
        assertThat(ubuntu.remedy()).contains("sysctl -w kernel.apparmor_restrict_unprivileged_userns=0");

        UserException limit =
                ordinary(Map.of("kernel.unprivileged_userns_clone", "1", "user.max_user_namespaces", "0"));
        assertThat(limit.remedy()).contains("sysctl -w user.max_user_namespaces=10000");
    }

    @Test
    void unknownCause_keepsTheOriginalError() {
        assertThat(ordinary(Map.of()))
                .satisfies(error(LabError.USER_NAMESPACES_FAIL)
                        .containing("reason", "unshare failed: Operation not permitted"));
    }

    @Test
    void root_isNotAdvisedToBecomeRoot() {
        UserException explained = Namespaces.explain("unshare failed: Operation not permitted", false, name -> "0");
        assertThat(explained)
                .satisfies(
                        error(LabError.ROOT_NAMESPACES_FAIL).with("reason", "unshare failed: Operation not permitted"));
        assertThat(explained.remedy()).contains("--privileged");
    }

    private static UserException ordinary(Map<String, String> settings) {
        return Namespaces.explain(
                "unshare failed: Operation not permitted", true, name -> settings.getOrDefault(name, ""));
    }
}
