package muster.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The contract of {@link Site} and of the four scripts of every fault. A site's test extends this class and provides the site. All members run
 * when a test begins, and are recovered after it.
 */
public abstract class SiteContract {

    private static final Duration AMPLE = Duration.ofSeconds(30);

    /** A site with every member running. */
    protected abstract Site site();

    /** Creates a fault for a member. */
    public interface FaultCase {
        /**
         * Creates the fault.
         *
         * @param others the other members of the site
         */
        ResolvedFault on(Member member, List<Member> others);
    }

    /** Tries to connect to a member as a client does, so that a fault between them can show its effect. The attempt may fail. */
    protected abstract void knock(Member member) throws InterruptedException;

    /** The faults that every site must support. */
    static Stream<FaultCase> faultsToTry() {
        return Stream.of(
                (member, others) -> new ResolvedFault.Kill(member),
                (member, others) -> new ResolvedFault.Terminate(member),
                (member, others) -> new ResolvedFault.Pause(member),
                (member, others) -> new ResolvedFault.LoseData(member),
                (member, others) -> new ResolvedFault.Impair(member, CutScope.PEERS, Direction.BOTH),
                (member, others) -> new ResolvedFault.Impair(member, CutScope.CLIENTS, Direction.IN),
                (member, others) -> new ResolvedFault.Impair(member, CutScope.BOTH, Direction.OUT),
                (member, others) ->
                        new ResolvedFault.Impair(member, CutScope.PEERS, new Impairment.Drop(Direction.BOTH, 30)),
                (member, others) -> new ResolvedFault.Impair(
                        member, CutScope.BOTH, new Impairment.Delay(Duration.ofMillis(50), Duration.ofMillis(10))),
                (member, others) -> new ResolvedFault.Cut(member, others, Direction.IN));
    }

    private final List<FaultScripts> pulled = new ArrayList<>();
    private final List<Member> on = new ArrayList<>();

    @AfterEach
    public void recoverAllMembers() throws InterruptedException {
        for (int i = 0; i < pulled.size(); i++) {
            heal(on.get(i), pulled.get(i));
        }
        for (Member member : site().members()) {
            heal(member, site().scripts(new ResolvedFault.Kill(member)));
        }
    }

    private void heal(Member member, FaultScripts scripts) throws InterruptedException {
        Shell.Result heal = run(member, scripts.recover());
        assertThat(heal.ok()).as(heal.describe()).isTrue();
        awaitOk(member, scripts.verifyRecovered());
    }

    @Test
    public void members_haveUniqueNamesAndOddCount() {
        List<Member> members = site().members();
        if (site().timers() != null) {
            assertThat(members.size() % 2).as("voters that elect").isEqualTo(1);
        }
        assertThat(site().nodes())
                .containsAll(members.stream().map(Member::node).toList());
        assertThat(members).extracting(Member::name).doesNotHaveDuplicates();
        assertThat(members).extracting(Member::client).doesNotHaveDuplicates();
        assertThat(site().members()).isEqualTo(members);
    }

    @Test
    public void site_hasNameAndConsistentTimers() {
        assertThat(site().name()).isNotBlank();
        Timers timers = site().timers();
        if (timers != null) {
            assertThat(timers.heartbeat()).isPositive().isLessThan(timers.election());
        }
    }

    @Test
    public void shell_existsOnlyForNodesOfSite() throws InterruptedException {
        for (Member member : site().members()) {
            assertThat(run(member, ShellCommand.of("true")).ok()).isTrue();
        }
        assertThatThrownBy(() -> site().shell("no-such-node")).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @MethodSource("faultsToTry")
    public void recoveryWithoutFault_changesNothing(FaultCase pull) throws InterruptedException {
        Member member = site().members().getFirst();
        FaultScripts scripts = scripts(pull, member);
        Shell.Result before = run(member, scripts.verifyRecovered());
        assertThat(before.ok()).isTrue();
        assertThat(before.describe()).isNotBlank();
        assertThat(run(member, scripts.verifyInjected()).ok()).isFalse();

        assertThat(run(member, scripts.recover()).ok()).isTrue();
        assertThat(run(member, scripts.recover()).ok()).isTrue();

        assertThat(run(member, scripts.verifyRecovered()).describe()).isEqualTo(before.describe());
    }

    @ParameterizedTest
    @MethodSource("faultsToTry")
    public void fault_lastsUntilRecovery(FaultCase pull) throws InterruptedException {
        Member member = site().members().getLast();
        FaultScripts scripts = scripts(pull, member);
        assertThat(run(member, scripts.inject()).ok()).isTrue();
        awaitOk(member, scripts.verifyInjected());
        assertThat(run(member, scripts.verifyInjected()).describe()).isNotBlank();
        assertThat(run(member, scripts.verifyRecovered()).ok()).isFalse();
        Thread.sleep(Duration.ofSeconds(1));
        assertThat(run(member, scripts.verifyInjected()).ok()).isTrue();

        assertThat(run(member, scripts.recover()).ok()).isTrue();

        awaitOk(member, scripts.verifyRecovered());
        assertThat(run(member, scripts.verifyInjected()).ok()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("faultsToTry")
    public void fault_doesNotAffectOtherMembers(FaultCase pull) throws InterruptedException {
        Member member = site().members().getFirst();
        run(member, scripts(pull, member).inject());
        awaitOk(member, scripts(pull, member).verifyInjected());
        for (Member other : site().members()) {
            boolean clean = run(other, scripts(pull, other).verifyRecovered()).ok();
            assertThat(clean).as(other.name()).isEqualTo(!other.equals(member));
        }
    }

    private FaultScripts scripts(FaultCase pull, Member member) {
        List<Member> others =
                site().members().stream().filter(other -> !other.equals(member)).toList();
        FaultScripts scripts = site().scripts(pull.on(member, others));
        pulled.add(scripts);
        on.add(member);
        return scripts;
    }

    private void awaitOk(Member member, ShellCommand command) {
        await().atMost(AMPLE).pollInterval(Duration.ofMillis(20)).until(() -> {
            knock(member);
            return run(member, command).ok();
        });
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site().shell(member.node()).run(command, AMPLE);
    }
}
