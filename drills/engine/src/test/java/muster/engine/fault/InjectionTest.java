package muster.engine.fault;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.error.FakeError;
import muster.engine.evidence.Event;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InjectionTest {

    private static final String TOKEN = "a token";

    @TempDir
    private Path folder = Path.of("");

    private Ledger ledger;

    private final List<Event> events = new ArrayList<>();

    /** Advances half a second with each reading, so that a verification that times out takes no real time. */
    private final AtomicLong clock = new AtomicLong();

    @BeforeEach
    void openLedger() {
        ledger = Ledger.open(path());
    }

    @AfterEach
    void closeLedger() {
        ledger.close();
    }

    @Test
    void injection_runsAllPhasesAndClosesLedgerEntry() throws InterruptedException {
        ScriptedSite site = ScriptedSite.working(3);

        try (Injection open = opened(scene(site, events::add), kill(site))) {
            assertThat(open.nodeFault().fault()).isEqualTo("kill");
            assertThat(Ledger.openIn(path())).hasSize(1);
        }

        assertThat(site.asked()).containsExactly("inject m1", "bit m1", "bit m1", "heal m1", "clean m1");
        assertThat(names())
                .containsExactly(
                        "FaultIntended",
                        "FaultArmed",
                        "FaultInjected",
                        "FaultVerified",
                        "RecoveryStarted",
                        "FaultRecovered",
                        "RecoveryVerified",
                        "FaultDisarmed",
                        "FaultClosed");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void intent_isInLedgerBeforeInjection() throws InterruptedException {
        List<Integer> openAtInject = new ArrayList<>();
        ScriptedSite site = new ScriptedSite(3, script -> {
            if (script.startsWith("inject")) {
                openAtInject.add(Ledger.openIn(path()).size());
            }
            return new Shell.Result(0, "", "");
        });

        opened(scene(site, events::add), kill(site)).close();

        assertThat(openAtInject).containsExactly(1);
    }

    @Test
    void ineffectiveFault_isReportedAndRecovered() throws InterruptedException {
        ScriptedSite site = new ScriptedSite(
                3,
                script -> script.startsWith("bit")
                        ? new Shell.Result(1, "m1 still answers", "")
                        : new Shell.Result(0, "", ""));

        opened(scene(site, events::add), kill(site)).close();

        assertThat(events).contains(new Event.FaultIneffective(1, "m1 still answers"));
        assertThat(names())
                .doesNotContain("FaultVerified")
                .endsWith("RecoveryVerified", "FaultDisarmed", "FaultClosed");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void failedInjection_isRecoveredAtOnce() {
        ScriptedSite site = new ScriptedSite(
                3,
                script -> script.startsWith("inject")
                        ? new Shell.Result(1, "", "no such process")
                        : new Shell.Result(0, "", ""));

        assertThatThrownBy(() -> opened(scene(site, events::add), kill(site)).close())
                .isInstanceOf(ClusterException.class)
                .satisfies(error(EngineError.RECOVERY_FAILED).with("reason", "no such process"));

        assertThat(names())
                .containsExactly(
                        "FaultIntended",
                        "FaultArmed",
                        "RecoveryStarted",
                        "FaultRecovered",
                        "RecoveryVerified",
                        "FaultDisarmed",
                        "FaultClosed");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void failedRecovery_isDetectedAndStaysInLedger() throws InterruptedException {
        ScriptedSite site = new ScriptedSite(
                3,
                script -> script.startsWith("clean")
                        ? new Shell.Result(1, "m1: no process", "")
                        : new Shell.Result(0, "", ""));

        opened(scene(site, events::add), kill(site)).close();

        assertThat(events).endsWith(new Event.RecoveryFailed(1, "m1: no process", "heal m1"));
        assertThat(Ledger.openIn(path())).hasSize(1);
    }

    @Test
    void interrupt_doesNotPreventRecovery() throws InterruptedException {
        ScriptedSite site = ScriptedSite.working(3);
        Injection open = opened(scene(site, events::add), kill(site));

        Thread.currentThread().interrupt();
        open.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(names()).endsWith("RecoveryVerified", "FaultDisarmed", "FaultClosed");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void unwritableJournal_preventsInjection() {
        ScriptedSite site = ScriptedSite.working(3);
        Consumer<Event> full = event -> {
            throw new java.io.UncheckedIOException(new java.io.IOException("No space left on device"));
        };

        assertThatThrownBy(() -> opened(scene(site, full), kill(site)).close()).hasMessageContaining("No space left");

        assertThat(site.asked()).isEmpty();
    }

    @Test
    void journalFailureDuringFault_doesNotPreventRecovery() throws InterruptedException {
        ScriptedSite site = ScriptedSite.working(3);
        Consumer<Event> filling = event -> {
            if (event instanceof Event.RecoveryStarted) {
                throw new java.io.UncheckedIOException(new java.io.IOException("No space left on device"));
            }
            events.add(event);
        };
        Injection open = opened(scene(site, filling), kill(site));

        assertThatThrownBy(open::close).hasMessageContaining("No space left");

        assertThat(site.asked()).containsExactly("inject m1", "bit m1", "bit m1", "heal m1", "clean m1");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void everyNode_isArmedBeforeFirstInjection() throws InterruptedException {
        List<Integer> inLedger = new ArrayList<>();
        ScriptedSite site = new ScriptedSite(3, script -> {
            if (script.startsWith("inject")) {
                inLedger.add(Ledger.openIn(path()).size());
            }
            return new Shell.Result(0, "", "");
        });

        List<Injection> open =
                Injection.open(scene(site, events::add), List.of(kill(site, 0), kill(site, 1), kill(site, 2)), 4);

        assertThat(names())
                .containsSubsequence(
                        "FaultIntended", "FaultIntended", "FaultIntended", "FaultArmed", "FaultArmed", "FaultArmed")
                .containsSubsequence("FaultArmed", "FaultInjected", "FaultInjected", "FaultInjected", "FaultVerified");
        assertThat(inLedger).containsExactly(3, 3, 3);
        open.reversed().forEach(Injection::close);
        assertThat(events).endsWith(new Event.FaultClosed(4)).contains(new Event.FaultClosed(6));
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void refusalByOneNode_preventsAllInjections() throws InterruptedException {
        ScriptedSite site = ScriptedSite.working(3);
        List<NodeFault> faults = List.of(kill(site, 0), unlocked(site, 1), kill(site, 2));

        assertThatThrownBy(() -> Injection.open(scene(site, events::add), faults, 1))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(EngineError.RECOVERY_FAILED)
                        .containing("reason", "the lock's lease has run out")
                        .containing("step", "m2"));

        assertThat(site.asked()).noneMatch(script -> script.startsWith("inject"));
        assertThat(events)
                .filteredOn(Event.FaultClosed.class::isInstance)
                .containsExactly(new Event.FaultClosed(3), new Event.FaultClosed(2), new Event.FaultClosed(1));
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void failedFault_recoversAllFaultsInReverseOrder() throws InterruptedException {
        ScriptedSite site = new ScriptedSite(
                3,
                script -> script.equals("inject m2")
                        ? new Shell.Result(1, "", "no such process")
                        : new Shell.Result(0, "", ""));
        List<NodeFault> faults = List.of(kill(site, 0), kill(site, 1), kill(site, 2));

        assertThatThrownBy(() -> Injection.open(scene(site, events::add), faults, 1))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(EngineError.RECOVERY_FAILED)
                        .with("reason", "no such process")
                        .containing("step", "m2"));

        assertThat(site.asked())
                .containsExactly(
                        "inject m1", "inject m2", "heal m3", "clean m3", "heal m2", "clean m2", "heal m1", "clean m1");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void managerRequest_passesGuardAndNeedsConfirmation() throws InterruptedException {
        ScriptedSite site = ScriptedSite.working(3);
        List<String> given = new ArrayList<>();
        AtomicBoolean holds = new AtomicBoolean(true);
        NodeFault ordered = ordered(kill(site), new ManagerRequest() {
            @Override
            public String send() {
                given.addAll(site.asked());
                return "ordered";
            }

            @Override
            public Shell.Result done() {
                return new Shell.Result(holds.get() ? 0 : 1, "the manager's word", "");
            }
        });

        try (Injection _ = opened(scene(site, events::add), ordered)) {
            assertThat(given).containsExactly("inject m1");
            assertThat(events)
                    .filteredOn(Event.FaultVerified.class::isInstance)
                    .singleElement()
                    .extracting(event -> ((Event.FaultVerified) event).evidence())
                    .isEqualTo("bit m1: done; the manager's word");
            holds.set(false);
        }

        assertThat(events).contains(new Event.FaultEndedEarly(1, "bit m1: done; the manager's word"));
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void refusedManagerRequest_leavesNothingOpen() throws InterruptedException {
        ScriptedSite site = ScriptedSite.working(3);
        NodeFault ordered = ordered(kill(site), new ManagerRequest() {
            @Override
            public String send() {
                throw new ClusterException(FakeError.FAILED.with("not at rest"));
            }

            @Override
            public Shell.Result done() {
                throw new AssertionError("nothing was ordered");
            }
        });

        assertThatThrownBy(() -> opened(scene(site, events::add), ordered).close())
                .isInstanceOf(ClusterException.class)
                .hasMessage("not at rest");

        assertThat(names())
                .doesNotContain("FaultInjected")
                .endsWith("RecoveryVerified", "FaultDisarmed", "FaultClosed");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void nodeThatEndsTheRecoveryCommandAsItShutsDown_isAwaited() throws InterruptedException {
        List<String> seen = new ArrayList<>();
        ScriptedSite site = new ScriptedSite(3, script -> {
            seen.add(script);
            boolean shuttingDown = Collections.frequency(seen, "heal m1") < 2;
            if (shuttingDown && script.equals("clean m1")) {
                throw new ClusterException(FakeError.FAILED.with("connection refused"));
            }
            return new Shell.Result(shuttingDown && script.equals("heal m1") ? 143 : 0, "", "");
        });
        NodeFault kill = kill(site);
        NodeFault reboot = new NodeFault(
                "reboot", kill.member(), kill.scripts(), null, kill.recoversWithin(), Duration.ofMinutes(5), false);

        opened(scene(site, events::add), reboot).close();

        assertThat(seen).endsWith("heal m1", "clean m1", "heal m1", "clean m1");
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    private static NodeFault ordered(NodeFault fault, ManagerRequest request) {
        return new NodeFault(
                fault.fault(),
                fault.member(),
                fault.scripts(),
                request,
                fault.recoversWithin(),
                fault.unreachableFor(),
                fault.byHand());
    }

    private static Injection opened(InjectionContext injectionContext, NodeFault fault) throws InterruptedException {
        return Injection.open(injectionContext, List.of(fault), 1).getFirst();
    }

    private Path path() {
        return folder.resolve("ledger.jsonl");
    }

    private InjectionContext scene(ScriptedSite site, Consumer<Event> journal) {
        return new InjectionContext("drill/now", site, TOKEN, ledger, journal, () -> clock.addAndGet(500_000_000));
    }

    private static NodeFault kill(ScriptedSite site) throws InterruptedException {
        return kill(site, 0);
    }

    private static NodeFault kill(ScriptedSite site, int which) throws InterruptedException {
        var _ = new NodeGuard(site, site.members().get(which).node()).acquire(TOKEN, SiteLock.LEASE, "a test");
        return unlocked(site, which);
    }

    private static NodeFault unlocked(ScriptedSite site, int which) {
        Member member = site.members().get(which);
        return new NodeFault(
                "kill",
                member,
                site.scripts(new ProcessKill().resolve(member, List.of())),
                null,
                Duration.ofSeconds(42),
                Duration.ZERO,
                false);
    }

    private List<String> names() {
        return events.stream().map(event -> event.getClass().getSimpleName()).toList();
    }
}
