package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import muster.engine.command.Advice;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.engine.run.monitor.ClusterStatus;
import muster.etcd.EtcdFinding.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice about members and the quorum. */
@Tag("servers")
final class MemberAdviceTest extends AdviceCases {

    @Test
    @FollowsAdvice(Kind.MEMBER_DOWN)
    void stoppedMember_isStarted() throws Exception {
        EtcdServers servers = cluster(3);
        servers.kill("m2");

        ClusterStatus status =
                await(seen -> seen.serving() && seen.next().toString().contains("start etcd at"));

        assertThat(status.lastResorts()).isEmpty();
        servers.start(addressed(servers, status.next().getFirst()));
        assertThat(awaitHealthy().notExamined()).containsExactly("free space");
    }

    @Test
    @FollowsAdvice({Kind.MEMBER_DOWN, Kind.NOT_SERVING})
    void pausedMembers_areNeitherStartedNorGivenUp() throws Exception {
        EtcdServers servers = cluster(3);
        servers.signal("m2", "STOP");
        servers.signal("m3", "STOP");

        ClusterStatus status = await(Kind.NOT_SERVING);

        assertThat(finding(status, Kind.MEMBER_DOWN).message()).startsWith("m2").contains("it runs");
        assertThat(status.next().getFirst()).startsWith("read the log");
        assertThat(status.lastResorts()).isEmpty();
        servers.signal(addressed(servers, status.next().getFirst()).name(), "CONT");
        awaitGone(Kind.NOT_SERVING);
        servers.signal("m3", "CONT");
        awaitHealthy();
    }

    @Test
    @FollowsAdvice({Kind.NO_QUORUM, Kind.UNKNOWN_ADDRESS})
    void lostMajority_goesOnFromTheSurvivor_andAnotherJoinsAgain() throws Exception {
        EtcdServers servers = cluster(3);
        servers.etcdctl("put", "key", "kept");
        awaitHealthy();
        servers.kill("m1");
        servers.kill("m3");

        ClusterStatus status = await(seen -> !seen.lastResorts().isEmpty());

        assertThat(status.next().getFirst()).startsWith("start etcd at");
        Advice.LastResort alone = status.lastResorts().getFirst();
        assertThat(alone.condition()).isEqualTo("m1 and m3 are gone for good");
        assertThat(alone.command()).contains("directory of m2", "--force-new-cluster");
        servers.kill("m2");
        Member survivor = servers.member("m2");
        servers.start(survivor, "m2=http://127.0.0.1:1", "--force-new-cluster");
        assertThat(await(Kind.UNKNOWN_ADDRESS).quorum()).isEqualTo(new Quorum(1, 1));
        assertThat(type("etcdctl --endpoints=%s get key".formatted(survivor.client())))
                .contains("kept");

        // The members of this test share a host, so that the new one needs another address for the same peer port.
        String client = "http://127.0.1.9:" + EtcdServers.freePorts(1).getFirst();
        asked = List.of(survivor, new Member("m3", "m3", URI.create(client)));
        status = await(Kind.UNKNOWN_ADDRESS);
        assertThat(type(status.next().getFirst())).contains("m2").doesNotContain("m3");
        String settings = type(command(status.lastResorts().getFirst().command()));
        background("sh", "-c", """
                set -a
                %s
                ETCD_LISTEN_PEER_URLS=$ETCD_INITIAL_ADVERTISE_PEER_URLS
                exec etcd --listen-client-urls %s --advertise-client-urls %s
                """.formatted(settings.substring(settings.indexOf("ETCD_NAME")), client, client));
        await(seen -> seen.exit() == 0 && has(seen, Kind.LEARNER));
    }

    @Test
    @FollowsAdvice(Kind.LEARNER)
    void learner_sendsToAVoter_whichPromotesIt() throws Exception {
        EtcdServers servers = cluster(3);
        Member third = servers.member("m3");
        type("etcdctl --endpoints=%s member remove %s"
                .formatted(
                        asked.getFirst().client(),
                        awaitHealthy().members().getLast().id()));
        servers.kill("m3");
        servers.join(third, "--learner");

        asked = List.of(third);
        ClusterStatus alone = await(Kind.LEARNER);

        assertThat(alone.exit()).isEqualTo(2);
        assertThat(alone.votersKnown()).isFalse();
        assertThat(alone.summary()).isEqualTo("only a learner answers, voters unknown");
        assertThat(alone.next()).singleElement().asString().startsWith("ask a voter");
        asked = servers.members().subList(0, 2);
        assertThat(await(Kind.LEARNER).next().getFirst()).contains("member promote");
        asked = servers.members();
        type(await(Kind.LEARNER).next().getFirst());
        assertThat(awaitGone(Kind.LEARNER).quorum().voters()).isEqualTo(3);
    }

    @Test
    @FollowsAdvice(Kind.NEVER_STARTED)
    void neverStartedMember_countsAsVoterUntilItIsRemoved() throws Exception {
        cluster(3);
        type("etcdctl --endpoints=%s member add m4 --peer-urls=http://127.0.1.9:2380"
                .formatted(asked.getLast().client()));

        ClusterStatus status = await(Kind.NEVER_STARTED);

        assertThat(status.quorum()).isEqualTo(new Quorum(4, 3));
        assertThat(status.summary()).isEqualTo("degraded, tolerates 0 more");
        assertThat(status.findings().getFirst().message()).contains("it holds no data");
        type(status.next().getFirst());
        awaitHealthy();
    }

    @Test
    @FollowsAdvice(Kind.OTHER_CLUSTER)
    void memberOfAnotherCluster_isRemovedOnlyAsTheLastResort() throws Exception {
        EtcdServers servers = cluster(3);
        servers.kill("m2");
        servers.startAlone(servers.member("m2"));

        ClusterStatus status = await(seen -> leads(seen, Kind.OTHER_CLUSTER) && seen.serving());

        assertThat(addressed(servers, status.next().getFirst()).name()).isEqualTo("m2");
        assertThat(status.next().getFirst()).doesNotContain("remove");
        type(status.lastResorts().getFirst().command());
        servers.kill("m2");
        servers.join(servers.member("m2"));
        assertThat(awaitHealthy().quorum()).isEqualTo(new Quorum(3, 3));
    }

    /** Lets m1 start anew, with the ids that it had, while m2 goes on with the old data. */
    private EtcdServers startedAnew(int oldWrites, int newWrites) throws Exception {
        EtcdServers servers = cluster(2);
        Member first = servers.member("m1");
        servers.kill("m1");
        servers.kill("m2");
        servers.startAlone(first);
        servers.join(servers.member("m2"));
        awaitHealthy();
        servers.write(oldWrites);
        servers.kill("m1");
        // As a leader or as a candidate, m2 could make the empty m1 its follower before that leads by itself.
        await(status -> status.members().stream().anyMatch(member -> "no leader".equals(member.role())));
        servers.signal("m2", "STOP");
        servers.startAlone(first);
        await(ClusterStatus::serving);
        servers.signal("m2", "CONT");
        servers.write(newWrites);
        return servers;
    }

    @Test
    @FollowsAdvice(Kind.TWO_CLUSTERS)
    void twoClusters_endWhenOneIsStopped() throws Exception {
        EtcdServers servers = startedAnew(50, 0);

        ClusterStatus status = await(Kind.TWO_CLUSTERS);

        assertThat(status.next().getFirst())
                .contains("stop etcd", asked.getFirst().client().toString());
        assertThat(status.lastResorts()).isEmpty();
        servers.kill("m1");
        assertThat(await(Kind.NO_QUORUM).lastResorts().getFirst().command()).contains("directory of m2");
    }

    @Test
    @FollowsAdvice(Kind.REMOVED)
    void formerMember_isStoppedAndKeepsItsData() throws Exception {
        EtcdServers servers = startedAnew(0, 50);

        ClusterStatus status = await(Kind.REMOVED);

        assertThat(status.next().getFirst()).startsWith("stop etcd").doesNotContain("directory");
        servers.kill(addressed(servers, status.next().getFirst()).name());
        awaitGone(Kind.REMOVED);
    }

    @Test
    @FollowsAdvice({Kind.SAME_MEMBER, Kind.READS_DENIED})
    void remarksOnTheCommandLine_goWithIt() throws Exception {
        EtcdServers servers = cluster(1);
        Member only = servers.member("m1");
        asked = List.of(
                only,
                new Member(
                        "again",
                        "",
                        URI.create("http://localhost:" + only.client().getPort())));
        assertThat(await(Kind.SAME_MEMBER).exit()).isZero();
        asked = List.of(only);
        servers.etcdctl("user", "add", "root:pw");
        servers.etcdctl("user", "grant-role", "root", "root");
        servers.etcdctl("auth", "enable");

        assertThat(await(Kind.READS_DENIED).findings().getFirst().message()).contains("--user");

        access = new EtcdAccess(null, null, null, new EtcdLogin("root", "pw"));
        awaitGone(Kind.READS_DENIED);
    }
}
