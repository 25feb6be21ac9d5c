package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fault that fills etcd's quota. It affects all members at once, so SiteContract does not cover it. */
@Tag("servers")
final class FullQuotaTest {

    private static final Duration AMPLE = Duration.ofSeconds(60);

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve("a lab"), LabSpec.USUAL, true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    private final Site site = new LabSite(Lab.require(temp.resolve("a lab")), LabSite.ETCD);
    private final Member one = site.members().get(0);
    private final Member three = site.members().get(2);
    private final FaultScripts scripts = site.scripts(new ResolvedFault.FillQuota(one));

    @Test
    void fullQuota_blocksWritesOnAllMembersUntilRecovery() throws InterruptedException {
        assertThat(run(one, scripts.verifyRecovered()).describe())
                .isEqualTo("m1: a write succeeds, no alarm is raised");
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        assertThat(etcdctl(three, "put kept yes").describe()).isEqualTo("OK");

        Shell.Result inject = run(one, scripts.inject());
        assertThat(inject.ok()).as(inject.describe()).isTrue();

        assertThat(run(one, scripts.verifyInjected()).ok()).isTrue();
        assertThat(run(one, scripts.verifyRecovered()).ok()).isFalse();
        assertThat(etcdctl(three, "put more yes").err()).contains("database space exceeded");
        assertThat(etcdctl(three, "get --print-value-only kept").describe()).isEqualTo("yes");

        Shell.Result heal = run(one, scripts.recover());
        assertThat(heal.ok()).as(heal.describe()).isTrue();
        assertThat(run(one, scripts.recover()).describe()).isEqualTo("m1: no big value and no alarm, nothing to free");
        assertThat(run(one, scripts.verifyRecovered()).ok()).isTrue();
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        assertThat(etcdctl(three, "put more yes").describe()).isEqualTo("OK");
        assertThat(etcdctl(three, "get --prefix --keys-only /").describe()).isEmpty();
        assertThat(etcdctl(three, "get --print-value-only kept").describe()).isEqualTo("yes");
    }

    @Test
    void interruptedFill_isReverted() throws InterruptedException {
        await().atMost(AMPLE).untilAsserted(() -> {
            run(one, "timeout 1 %s".formatted(scripts.inject()));
            assertThat(run(one, scripts.verifyRecovered()).describe())
                    .contains("keys are left under /muster/quota-full/");
        });
        assertThat(run(one, scripts.recover()).ok()).isTrue();
        await().atMost(AMPLE).until(() -> run(one, scripts.verifyRecovered()).ok());
    }

    private Shell.Result etcdctl(Member member, String arguments) throws InterruptedException {
        return run(member, "ETCDCTL_API=3 etcdctl --endpoints=%s %s".formatted(member.client(), arguments));
    }

    private Shell.Result run(Member member, String script) throws InterruptedException {
        return run(member, TestCommand.of(script));
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site.shell(member.node()).run(command, AMPLE);
    }
}
