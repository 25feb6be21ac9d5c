package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.junit.jupiter.api.Test;

/**
 * Compares the diagnosis of random clusters with what is true of them. Each member is a voter or a learner, and in one of several states. The test
 * knows all states; the diagnosis knows only what the asked members answer.
 */
final class EtcdDiagnosisTest {

    private static final int ROUNDS = 5_000;

    private enum State {
        UP,
        ISOLATED,
        SILENT,
        REFUSING,
        NEVER_STARTED,
        OTHER_CLUSTER
    }

    private record Simulated(int number, boolean voter, State state, boolean asked) {

        boolean helps() {
            return voter && state == State.UP;
        }

        long id() {
            return 0xa0L + number;
        }

        Member address() {
            return new Member(
                    "10.0.0.%d:2379".formatted(number), "", URI.create("http://10.0.0.%d:2379".formatted(number)));
        }

        ListedEtcdMember entry() {
            boolean started = state != State.NEVER_STARTED;
            return new ListedEtcdMember(
                    Long.toHexString(id()),
                    started ? "m" + number : "",
                    !voter,
                    started ? List.of(address().client().toString()) : List.of(),
                    List.of("http://10.0.0.%d:2380".formatted(number)));
        }
    }

    private record World(List<Simulated> members) {

        long voters() {
            return members.stream().filter(Simulated::voter).count();
        }

        long alive() {
            return members.stream().filter(Simulated::helps).count();
        }

        boolean majority() {
            return alive() >= voters() / 2 + 1;
        }

        List<Simulated> asked() {
            return members.stream().filter(Simulated::asked).toList();
        }

        private long leader() {
            return majority()
                    ? members.stream()
                            .filter(Simulated::helps)
                            .findFirst()
                            .orElseThrow()
                            .id()
                    : 0;
        }

        MemberAnswer answer(Simulated member) {
            Member address = member.address();
            return switch (member.state()) {
                case SILENT -> MemberAnswer.failed(address, new StatusSample.TimedOut("silent"), 1);
                case REFUSING, NEVER_STARTED ->
                    MemberAnswer.failed(address, new StatusSample.ConnectionRefused("refused"), 1);
                case OTHER_CLUSTER -> answer(member, 99, 7, member.id(), List.of(member.entry()));
                case UP -> answer(member, 1, 5, leader(), entries());
                case ISOLATED -> answer(member, 1, 6, 0, entries());
            };
        }

        private List<ListedEtcdMember> entries() {
            return members.stream().map(Simulated::entry).toList();
        }

        private MemberAnswer answer(
                Simulated member, long cluster, long term, long leader, List<ListedEtcdMember> entries) {
            boolean learner = !member.voter() && cluster == 1;
            EtcdMemberStatus status = new EtcdMemberStatus(
                    cluster, member.id(), leader, term, 40, 40, 30, "3.4.23", 1, learner, List.of());
            Outcome read = leader != 0 && !learner
                    ? new Outcome.Acked(null, new LogPosition("m", term, 30))
                    : new Outcome.Unknown("no leader");
            MemberList list = learner
                    ? MemberList.UNANSWERED
                    : new MemberList(Long.toHexString(cluster), Long.toHexString(member.id()), entries);
            return new MemberAnswer(member.address(), new StatusReply.Reported(status), list, read, 1, true);
        }
    }

    private static World random(Random random) {
        int size = 1 + random.nextInt(7);
        int calm = random.nextInt(4);
        return new World(IntStream.rangeClosed(1, size)
                .mapToObj(number -> new Simulated(
                        number,
                        number == 1 || random.nextInt(5) > 0,
                        random.nextInt(4) < calm ? State.UP : State.values()[random.nextInt(State.values().length)],
                        number == 1 || random.nextInt(5) > 0))
                .toList());
    }

    @Test
    void randomClusters_areJudgedByWhatIsTrueOfThem() {
        Random random = new Random(20_261_220);
        int healthy = 0;
        int lost = 0;
        for (int round = 0; round < ROUNDS; round++) {
            World world = random(random);
            List<MemberAnswer> answers =
                    new ArrayList<>(world.asked().stream().map(world::answer).toList());
            Membership membership = Membership.of(answers);
            RaftView raft = RaftView.of(membership.members());
            MemberNames names = new MemberNames();
            List<EtcdFinding> findings =
                    EtcdDiagnosis.of(membership, raft, ProbedMembers.NONE, new TestCommands(), names);
            boolean harmful =
                    findings.stream().anyMatch(finding -> finding.kind().harmful());
            boolean noQuorum = findings.stream().anyMatch(finding -> finding.kind() == EtcdFinding.Kind.NO_QUORUM);
            boolean allAsked = world.asked().size() == world.members().size();
            boolean voterAnswers = world.asked().stream()
                    .anyMatch(member ->
                            member.voter() && (member.state() == State.UP || member.state() == State.ISOLATED));
            if (!voterAnswers) {
                continue;
            }

            String what = "round %d: %s".formatted(round, world);
            assertThat((long) raft.quorum().voters()).as(what).isEqualTo(world.voters());
            if (raft.serving()) {
                assertThat(world.majority()).as(what).isTrue();
                assertThat((long) raft.quorum().tolerates())
                        .as("stop any of them, and a write succeeds; " + what)
                        .isLessThanOrEqualTo(world.alive() - (world.voters() / 2 + 1));
            }
            if (noQuorum) {
                lost++;
                assertThat(world.majority()).as(what).isFalse();
            }
            if (allAsked) {
                boolean whole = world.members().stream().allMatch(member -> member.state() == State.UP);
                assertThat(harmful).as(what).isEqualTo(!whole);
                assertThat(raft.serving()).as(what).isEqualTo(world.majority());
                boolean silent = world.members().stream().anyMatch(member -> member.state() == State.SILENT);
                assertThat(noQuorum || silent).as(what).isEqualTo(!world.majority() || silent);
                if (world.majority()) {
                    assertThat((long) raft.quorum().reachable()).as(what).isEqualTo(world.alive());
                }
                healthy += whole ? 1 : 0;
            }
        }
        assertThat(healthy).isGreaterThan(100);
        assertThat(lost).isGreaterThan(100);
    }
}
