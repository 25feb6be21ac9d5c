package muster.kubernetes.recover;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.RecordedServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests quorum recovery as an action of a drill: a failure before the reset is rolled back, a failure after it never is, and the rest is left to
 * {@code muster recover etcd}.
 */
class QuorumRecoveryActionTest {

    private static final List<RecoverableServer> SERVERS = List.of(server("n1"), server("n2"), server("n3"));
    private static final String ROOM = "room 9000000000\n";

    @TempDir
    Path root;

    private final Nodes nodes = new Nodes();

    private static RecoverableServer server(String node) {
        return new RecoverableServer(node, "198.18.0." + node.charAt(1), "/data");
    }

    private QuorumRecoveryAction rehearsal(boolean restores) {
        return new QuorumRecoveryAction(
                new QuorumRecoveryAction.Context("home", SERVERS, nodes, root), SERVERS.getLast(), restores);
    }

    private String perform(QuorumRecoveryAction rehearsal) throws InterruptedException {
        return rehearsal.perform(nodes::through, new Quiet());
    }

    private boolean unfinished() {
        try (RecoveryJournal journal = RecoveryJournal.unfinished(root, "home").orElse(null)) {
            return journal != null;
        }
    }

    @Test
    void recovery_runsEveryStepInOrder() throws Exception {
        QuorumRecoveryAction rehearsal = rehearsal(false);

        String output = perform(rehearsal);

        assertThat(output)
                .startsWith("n3 continued with its own data")
                .contains("3 of 3 servers voted", "none of its data");
        assertThat(nodes.gated)
                .containsExactly(
                        "stop n1",
                        "stop n2",
                        "stop n3",
                        "copy n3",
                        "stopped n1",
                        "stopped n2",
                        "reset n3",
                        "start n3",
                        "aside n1",
                        "join n1",
                        "aside n2",
                        "join n2",
                        "clear n1",
                        "clear n2",
                        "clear n3");
        assertThat(rehearsal.left()).isEmpty();
        assertThat(unfinished()).isFalse();
    }

    @Test
    void failureBeforeReset_isRolledBackWithoutTheLock() {
        nodes.fails = "copy n3";
        QuorumRecoveryAction rehearsal = rehearsal(false);

        assertThatThrownBy(() -> perform(rehearsal))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("n3: copy fails");

        assertThat(nodes.gated).doesNotContain("reset n3");
        assertThat(nodes.straight).containsSubsequence("drop n3", "drop n1", "drop n2");
        assertThat(rehearsal.left()).isEmpty();
        assertThat(unfinished()).isFalse();
    }

    @Test
    void failingReset_isRolledBack() {
        nodes.fails = "reset n3";
        QuorumRecoveryAction rehearsal = rehearsal(false);
        assertThatThrownBy(() -> perform(rehearsal)).satisfies(error(KubernetesError.RECOVERY_ROLLED_BACK));
        assertThat(nodes.straight).endsWith("drop n3", "drop n1", "drop n2");
        assertThat(rehearsal.left()).isEmpty();
        assertThat(unfinished()).isFalse();
    }

    @Test
    void survivorThatMayBeReset_keepsTheOthersStopped() {
        nodes.fails = "reset n3";
        nodes.failsToo = "drop n3";
        assertThatThrownBy(() -> perform(rehearsal(false))).satisfies(error(KubernetesError.ROLLBACK_FAILED));
        assertThat(nodes.straight).doesNotContain("drop n1", "drop n2");
        assertThat(unfinished()).isTrue();
    }

    @Test
    void interruptBeforeReset_isRolledBack() {
        nodes.interrupts = "stop n2";
        QuorumRecoveryAction rehearsal = rehearsal(false);

        assertThatThrownBy(() -> perform(rehearsal)).isInstanceOf(InterruptedException.class);

        assertThat(nodes.straight).containsSubsequence("drop n3", "drop n1", "drop n2");
        assertThat(rehearsal.left()).isEmpty();
        assertThat(unfinished()).isFalse();
    }

    @Test
    void failedRollback_isLeftToTheRecoverCommand() {
        nodes.fails = "copy n3";
        nodes.failsToo = "drop n2";
        QuorumRecoveryAction rehearsal = rehearsal(false);

        assertThatThrownBy(() -> perform(rehearsal)).isInstanceOf(ClusterException.class);

        assertThat(rehearsal.left()).contains("muster recover etcd --site home");
        assertThat(unfinished()).isTrue();
    }

    @Test
    void failureAfterReset_isContinuedByTheRecoverCommand() throws Exception {
        nodes.fails = "join n1";
        QuorumRecoveryAction rehearsal = rehearsal(false);

        assertThatThrownBy(() -> perform(rehearsal)).hasMessageContaining("n1: join fails");

        assertThat(nodes.straight).noneMatch(verb -> verb.startsWith("drop"));
        assertThat(rehearsal.left()).contains("muster recover etcd --site home");
        nodes.fails = "";
        try (RecoveryJournal journal = RecoveryJournal.unfinished(root, "home").orElseThrow()) {
            EtcdRecovery recovery = new EtcdRecovery(nodes);
            assertThat(recovery.superseded(journal)).isFalse();
            EtcdRecovery.RecoveryResult recoveryResult = recovery.run(journal, reported());
            assertThat(recoveryResult.voters()).isEqualTo(3);
        }
        assertThat(nodes.straight).doesNotContain("reset n3").containsSubsequence("join n1", "join n2", "clear n3");
    }

    @Test
    void interruptAfterReset_isDeferredUntilRecoveryEnds() throws Exception {
        nodes.interruptsCaller = "reset n3";
        nodes.caller = Thread.currentThread();

        perform(rehearsal(false));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(nodes.gated).endsWith("clear n1", "clear n2", "clear n3");
        assertThat(unfinished()).isFalse();
    }

    /**
     * A Muster process was killed after it had stopped one server, and the other's recovery timer has restored its data: the cluster has a quorum
     * without Muster.
     */
    @Test
    void recovery_isDroppedIfQuorumHasReturned() throws Exception {
        nodes.fails = "stop n2";
        nodes.failsToo = "drop n1";
        assertThatThrownBy(() -> perform(rehearsal(false))).isInstanceOf(ClusterException.class);
        nodes.majority = true;
        nodes.failsToo = "";

        try (RecoveryJournal journal = RecoveryJournal.unfinished(root, "home").orElseThrow()) {
            EtcdRecovery recovery = new EtcdRecovery(nodes);
            assertThat(recovery.superseded(journal)).isTrue();
            assertThat(new RecoveryRollback(nodes, journal).run(Set.of(), _ -> {}))
                    .isTrue();
        }
        assertThat(unfinished()).isFalse();
    }

    @Test
    void resetServer_doesNotCountAsReturnedQuorum() throws Exception {
        nodes.fails = "reset n3";
        nodes.resetBegan = true;
        assertThatThrownBy(() -> perform(rehearsal(false))).isInstanceOf(ClusterException.class);
        assertThat(nodes.straight).as("no old member starts").doesNotContain("drop n1", "drop n2");
        nodes.majority = true;

        try (RecoveryJournal journal = RecoveryJournal.unfinished(root, "home").orElseThrow()) {
            assertThat(new EtcdRecovery(nodes).superseded(journal)).isFalse();
        }
    }

    @Test
    void restore_usesDrillSnapshotAndReportsDiscardedKeys() throws Exception {
        // Some versions of K3s raise the revision when they restore.
        nodes.startsAt = 1_000_000_700;

        String output = perform(rehearsal(true));

        assertThat(output)
                .startsWith("n3 continued with the snapshot muster-drill-n3-1;")
                .contains("50 revisions are discarded, 701 to 750, which changed 1 keys (/registry/late)");
        assertThat(nodes.words).contains("reset /data/snapshots/muster-drill-n3-1");
    }

    @Test
    void missingSnapshot_stopsTheRestoreBeforeAnyChange() {
        nodes.fails = "saved n3";
        QuorumRecoveryAction rehearsal = rehearsal(true);

        assertThatThrownBy(() -> perform(rehearsal)).hasMessageContaining("n3: saved fails");

        assertThat(nodes.gated).isEmpty();
        assertThat(unfinished()).isFalse();
    }

    @Test
    void clusterWithQuorum_isNotReset() {
        nodes.majority = true;

        assertThatThrownBy(() -> perform(rehearsal(false)))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.QUORUM_EXISTS));

        assertThat(nodes.gated).isEmpty();
    }

    private static EtcdRecovery.RecoveryListener reported() {
        return new EtcdRecovery.RecoveryListener() {
            @Override
            public void begins(PlannedStep step) {}

            @Override
            public void done(PlannedStep step, String text) {}
        };
    }

    private static final class Quiet implements Procedure.ProgressListener {
        @Override
        public void begins(String word, String text) {}

        @Override
        public void done(String text) {}
    }

    /** Three fake servers, two of which have no data until they have joined. The first argument of a command selects the response. */
    private static final class Nodes implements ShellOnlyAccess {

        private final List<String> straight = Collections.synchronizedList(new ArrayList<>());
        private final List<String> gated = Collections.synchronizedList(new ArrayList<>());
        private final List<String> words = Collections.synchronizedList(new ArrayList<>());
        private final Set<String> joined = Collections.synchronizedSet(new TreeSet<>());
        private volatile String fails = "";
        private volatile String failsToo = "";
        private volatile String interrupts = "";
        private volatile String interruptsCaller = "";
        private volatile @Nullable Thread caller;
        private volatile boolean majority;
        private volatile boolean resetBegan;
        private volatile long startsAt = 750;

        @Override
        public Shell shell(String node) {
            return (command, limit) -> answer(command, straight);
        }

        Shell.Result through(String node, ShellCommand command, Duration limit) throws InterruptedException {
            return answer(command, gated);
        }

        private Shell.Result answer(ShellCommand command, List<String> log) throws InterruptedException {
            if (RecordedServer.answers(command)) {
                return RecordedServer.installed("-d", "/data").run(command, Duration.ZERO);
            }
            String verb = command.words().get(0);
            String node = command.words().get(1);
            String what = verb + " " + node;
            if (Thread.interrupted() || what.equals(interrupts)) {
                interrupts = "";
                throw new InterruptedException();
            }
            log.add(what);
            words.add(verb + " " + command.words().get(4));
            Thread waiting = caller;
            if (what.equals(interruptsCaller) && waiting != null) {
                waiting.interrupt();
            }
            if (what.equals(fails) || what.equals(failsToo)) {
                return new Shell.Result(1, "", "%s: %s fails".formatted(node, verb));
            }
            return new Shell.Result(resetBegan && what.equals("drop n3") ? 5 : 0, reply(verb, node), "");
        }

        private String reply(String verb, String node) {
            return switch (verb) {
                case "survey" -> account(node);
                case "keys" -> "650 L3JlZ2lzdHJ5L2Vhcmx5\n720 L3JlZ2lzdHJ5L2xhdGU=\n";
                case "read" -> Base64.getEncoder().encodeToString(SnapshotFileTest.snapshot(700));
                case "saved" -> "/data/snapshots/muster-drill-%s-1\n".formatted(node);
                case "start" -> {
                    joined.add(node);
                    yield "%s: etcd serves, at revision %d".formatted(node, startsAt);
                }
                case "join" -> {
                    joined.add(node);
                    yield node + ": is a voter";
                }
                default -> "%s: %s done".formatted(node, verb);
            };
        }

        private String account(String node) {
            String acknowledgement =
                    "unit active\nwal yes\ndatabase 1000\nterm 8\nindex 900\nrevision 750\nvoters 3\n" + ROOM;
            if (majority || joined.size() == SERVERS.size()) {
                return acknowledgement + "serves yes\n" + (resetBegan && node.equals("n3") ? "reset yes\n" : "");
            }
            return node.equals("n3") ? acknowledgement : "unit failed\n" + ROOM;
        }
    }
}
