package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.engine.member.Member;
import muster.engine.run.monitor.ClusterStatus;
import muster.engine.storage.ByteSize;
import muster.etcd.EtcdFinding.Kind;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice about the members' databases. */
@Tag("servers")
final class DataAdviceTest extends AdviceCases {

    private static final String QUOTA = "--quota-backend-bytes=2000000";
    private static final String LARGE = "x".repeat(100_000);

    private ClusterStatus fill(EtcdServers servers) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    try {
                        servers.etcdctl("put", "key", LARGE);
                        return false;
                    } catch (IllegalStateException refused) {
                        return String.valueOf(refused.getMessage()).contains("space exceeded");
                    }
                });
        return await(Kind.DATABASE_FULL);
    }

    @Test
    @FollowsAdvice(Kind.DATABASE_FULL)
    void fullDatabase_isFreedOnEveryMember_thoughOnlyOneWasAsked() throws Exception {
        EtcdServers servers = cluster(3, QUOTA, "--backend-batch-limit=1");
        asked = servers.members().subList(2, 3);

        ClusterStatus status = fill(servers);

        assertThat(status.summary()).isEqualTo("writes are refused: database full");
        type(status.next().getFirst());
        asked = servers.members();
        assertThat(awaitHealthy().members())
                .allSatisfy(row -> assertThat(row.databaseBytes()).isLessThan(1_000_000));
        servers.etcdctl("put", "key", LARGE);
    }

    @Test
    @FollowsAdvice(Kind.DATABASE_FULL)
    void fullDatabase_isFreedAlsoIfItWasCompactedAlready() throws Exception {
        EtcdServers servers = cluster(1, QUOTA, "--backend-batch-limit=1");
        String chain = fill(servers).next().getFirst();
        type(chain.substring(0, chain.indexOf(';')));

        assertThat(type(chain)).contains("has been compacted");

        awaitHealthy();
        servers.etcdctl("put", "key", LARGE);
    }

    @Test
    @FollowsAdvice(Kind.NEAR_QUOTA)
    void databaseNearItsQuota_losesItsHistoryOnlyAsTheLastResort() throws Exception {
        EtcdServers servers = cluster(1, QUOTA, "--backend-batch-limit=1");
        ClusterStatus status = Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> {
                            servers.etcdctl("put", "key", "x".repeat(50_000));
                            return status();
                        },
                        seen -> !seen.lastResorts().isEmpty());

        assertThat(status.exit()).isZero();
        assertThat(finding(status, Kind.NEAR_QUOTA).message()).contains(ByteSize.describe(2_000_000));
        type(status.next().getFirst());
        servers.etcdctl("get", "key", "--rev=2", "--keys-only");
        type(status.lastResorts().getFirst().command());
        awaitGone(Kind.NEAR_QUOTA);
    }

    /** Starts all members from a snapshot, and m2 from another. */
    private void restore(EtcdServers servers, Path common, Path odd) throws Exception {
        for (Member member : servers.members()) {
            servers.kill(member.name());
        }
        for (Member member : servers.members()) {
            servers.restore(member, member.name().equals("m2") ? odd : common);
        }
    }

    @Test
    @FollowsAdvice(Kind.DIFFERENT_DATA)
    void memberWithOtherData_isSavedBeforeItIsRemoved() throws Exception {
        EtcdServers servers = cluster(3);
        servers.etcdctl("put", "key", "1");
        servers.etcdctl("snapshot", "save", folder.resolve("early").toString());
        servers.etcdctl("put", "key", "only on m2");
        servers.etcdctl("snapshot", "save", folder.resolve("late").toString());
        restore(servers, folder.resolve("early"), folder.resolve("late"));
        for (Member member : servers.members()) {
            servers.start(member);
        }

        ClusterStatus status = await(seen -> leads(seen, Kind.DIFFERENT_DATA)
                && seen.findings().getFirst().message().contains("m1, m3 have"));

        assertThat(status.summary()).isEqualTo("different data");
        assertThat(status.findings().getFirst().message()).contains("m2 has revision 3");
        type(status.next().getFirst());
        assertThat(type("grep -c 'only on m2' etcd-*.db")).isNotBlank();
        type(status.lastResorts().getFirst().command());
        assertThat(awaitGone(Kind.DIFFERENT_DATA).quorum().voters()).isEqualTo(2);
    }

    @Test
    @FollowsAdvice(Kind.CORRUPT)
    void corruptMember_isToldByItsHashBeforeItIsRemoved() throws Exception {
        for (String value : new String[] {"right", "wrong"}) {
            EtcdServers source = cluster(1);
            source.etcdctl("put", "key", value);
            source.etcdctl("snapshot", "save", folder.resolve(value).toString());
            source.kill("m1");
        }
        EtcdServers servers = cluster(3, "--experimental-corrupt-check-time=3s");
        restore(servers, folder.resolve("right"), folder.resolve("wrong"));
        // The leader must have the right data, or the alarm names the others.
        servers.start(servers.member("m1"));
        servers.start(servers.member("m3"));
        await(ClusterStatus::serving);
        servers.start(servers.member("m2"));

        ClusterStatus status =
                await(seen -> leads(seen, Kind.CORRUPT) && seen.quorum().full());

        assertThat(status.findings().getFirst().message()).endsWith("on m1, m3 differs from that on m2");
        assertThat(status.next().toString()).doesNotContain("disarm", "remove");
        asked = servers.members().subList(0, 1);
        String hashes = type(await(Kind.CORRUPT).next().getFirst());
        assertThat(hashes.lines().map(line -> line.split(", ", -1)[1]).distinct())
                .hasSize(2);
        type(status.next().getFirst());
        type(status.lastResorts().getFirst().command());
        asked = List.of(servers.member("m1"), servers.member("m3"));
        type(await(seen -> seen.next().toString().contains("disarm")).next().getFirst());
        assertThat(awaitGone(Kind.CORRUPT).quorum().voters()).isEqualTo(2);
        assertThat(type("etcdctl --endpoints=%s get key"
                        .formatted(asked.getFirst().client())))
                .contains("right");
    }
}
