package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.cluster.SiteContract;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.fault.SampleFaults;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab as an etcd site: the site contract, and the output of the lab's scripts. */
@Tag("contract")
final class LabSiteTest extends SiteContract {

    /** The lab's folder: a name that would run a program if a shell evaluated it. */
    private static final String FOLDER = "it's a \"lab\" $(muster-bait);`muster-bait`&";

    private static final Duration AMPLE = Duration.ofSeconds(10);

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve(FOLDER), LabSpec.USUAL, true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve(FOLDER), text -> {});
    }

    private static Lab lab() {
        return Lab.require(temp.resolve(FOLDER));
    }

    @Override
    protected Site site() {
        return new LabSite(lab(), LabSite.ETCD);
    }

    @Override
    protected void knock(Member member) throws InterruptedException {
        Member other = site().members().stream()
                .filter(each -> !each.equals(member))
                .findFirst()
                .orElseThrow();
        connect(other, member, 2379);
    }

    @Test
    void symbolicLink_leadsToTheSameLab() throws Exception {
        Path link = Files.createSymbolicLink(temp.resolve("a link"), temp.resolve(FOLDER));
        Site linked = new LabSite(Lab.require(link), LabSite.ETCD);
        Member member = linked.members().getFirst();

        Shell.Result found =
                run(member, linked.scripts(new ResolvedFault.Kill(member)).verifyRecovered());

        assertThat(found.ok()).as(found.describe()).isTrue();
        assertThat(linked.guardConfig("n1")).isEqualTo(site().guardConfig("n1"));
    }

    @Test
    void kill_endsTheProcessAndItsPortRefusesConnections() throws InterruptedException {
        Member member = site().members().get(1);
        long pid = pid(1);
        FaultScripts scripts = site().scripts(new ResolvedFault.Kill(member));
        assertThat(run(member, scripts.inject()).describe()).startsWith("m2: SIGKILL sent to process ");
        await().atMost(AMPLE).until(() -> ProcessTable.startTicks(pid).isEmpty());
        await().atMost(AMPLE).until(() -> run(member, scripts.verifyInjected()).ok());
        assertThat(run(member, scripts.verifyInjected()).describe())
                .isEqualTo("m2: no process, 198.18.1.2:2379 refuses connections");
        assertThat(lab().status().complete()).isFalse();
        assertThat(lab().status().members().get(1).describe()).startsWith("not running; its last message: {");
    }

    @Test
    void terminate_shutsEtcdDownGracefully() throws Exception {
        Member member = site().members().get(2);
        FaultScripts scripts = site().scripts(new ResolvedFault.Terminate(member));
        assertThat(run(member, scripts.inject()).describe()).endsWith("ended after SIGTERM");
        assertThat(run(member, scripts.verifyInjected()).ok()).isTrue();
        assertThat(lab().log("m3")).content().contains("received signal; shutting down");
    }

    @Test
    void kill_failsIfTheMemberDoesNotRun() throws InterruptedException {
        Member member = site().members().getFirst();
        FaultScripts scripts = site().scripts(new ResolvedFault.Kill(member));
        assertThat(run(member, scripts.inject()).ok()).isTrue();
        await().atMost(AMPLE).until(() -> run(member, scripts.verifyInjected()).ok());
        Shell.Result second = run(member, scripts.inject());
        assertThat(second.exit()).isEqualTo(1);
        assertThat(second.describe()).isEqualTo("m1: no process, so nothing was done to it");
    }

    @Test
    void recoveredMember_servesItsData() throws InterruptedException {
        Member member = site().members().getFirst();
        FaultScripts scripts = site().scripts(new ResolvedFault.Kill(member));
        assertThat(etcdctl(member, "put kept yes").describe()).isEqualTo("OK");
        run(member, scripts.inject());
        run(member, scripts.recover());
        await().atMost(AMPLE)
                .until(() -> etcdctl(member, "get --print-value-only kept")
                        .describe()
                        .equals("yes"));
        assertThat(lab().log("m1")).content().doesNotContain("has already been bootstrapped");
    }

    @Test
    void concurrentRecoveries_startOneProcess() throws InterruptedException {
        Member member = site().members().getFirst();
        FaultScripts scripts = site().scripts(new ResolvedFault.Kill(member));
        run(member, scripts.inject());
        Shell.Result both = run(member, "%1$s & %1$s; wait".formatted(scripts.recover()));
        assertThat(both.out()).containsOnlyOnce("started, process").containsOnlyOnce("runs already");
        assertThat(ProcessTable.withArgument(
                        "--data-dir=" + lab().folder().data("m1"),
                        lab().facts().first().pid()))
                .hasSize(1);
    }

    @Test
    void failedRecovery_reportsTheMembersLastOutput() throws InterruptedException {
        Member member = site().members().getFirst();
        FaultScripts scripts = site().scripts(new ResolvedFault.Kill(member));
        run(member, scripts.inject());
        await().atMost(AMPLE).until(() -> run(member, scripts.verifyInjected()).ok());
        Path data = lab().folder().data("m1");
        run(member, "mv %1$s %1$s.aside; echo 'in the way' >%1$s".formatted(ShellCommand.quote(data.toString())));
        try {
            Shell.Result heal = run(member, scripts.recover());
            assertThat(heal.exit()).isEqualTo(1);
            assertThat(heal.err()).contains("m1: ended at once").contains("not a directory");
        } finally {
            run(member, "rm %1$s && mv %1$s.aside %1$s".formatted(ShellCommand.quote(data.toString())));
        }
    }

    @Test
    void crashedMember_isReportedAsNotRunning() throws InterruptedException {
        long pid = pid(2);
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        await().atMost(AMPLE).until(() -> !lab().status().complete());
        assertThat(lab().status().members())
                .extracting(LabStatus.MemberState::running)
                .containsExactly(true, true, false);
        LabHealth health = new LabHealth(lab().folder(), lab().facts().first());
        assertThat(health.healthy(lab().facts().members().get(2))).isFalse();
    }

    @Test
    void unknownNode_isRefused() {
        assertThatThrownBy(() -> site().shell("n9"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the lab has no node n9");
    }

    private Shell.Result connect(Member from, Member to, int port) throws InterruptedException {
        return run(
                from,
                "socat -u OPEN:/dev/null TCP:%s:%d,connect-timeout=0.3"
                        .formatted(to.client().getHost(), port));
    }

    private static long pid(int member) {
        Long pid = lab().status().members().get(member).pid();
        assertThat(pid).isNotNull();
        return pid == null ? -1 : pid;
    }

    private Shell.Result etcdctl(Member member, String arguments) throws InterruptedException {
        return run(member, "ETCDCTL_API=3 etcdctl --endpoints=%s %s".formatted(member.client(), arguments));
    }

    private Shell.Result run(Member member, String script) throws InterruptedException {
        return run(member, TestCommand.of(script));
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site().shell(member.node()).run(command, AMPLE);
    }

    @Test
    void refusals_matchTheSupportTable() throws ReflectiveOperationException {
        SampleFaults.assertSupport(site(), LabService.ETCD.faults());
    }
}
