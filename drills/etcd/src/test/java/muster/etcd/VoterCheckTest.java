package muster.etcd;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests on real etcd servers that members are compared by their IDs, never by their number. */
@Tag("servers")
final class VoterCheckTest {

    private static final Suggestion NEXT = Suggestion.of("muster status --site prod");

    private static EtcdServers cluster;
    private static EtcdServers other;

    @BeforeAll
    static void start() throws Exception {
        cluster = EtcdServers.start(3, "http");
        other = EtcdServers.start(1, "http");
        for (EtcdServers servers : List.of(cluster, other)) {
            try (EtcdStore store = new EtcdStore(servers.members(), EtcdAccess.plaintext())) {
                servers.awaitLeader(store);
            }
        }
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
        other.close();
    }

    private static void require(List<Member> members) throws InterruptedException {
        try (EtcdStore store = new EtcdStore(members, EtcdAccess.plaintext())) {
            VoterCheck.require(store, members, NEXT);
        }
    }

    private static List<Member> lastIs(Member last) {
        List<Member> members = new ArrayList<>(cluster.members().subList(0, 2));
        members.add(new Member("m3", "n3", last.client()));
        return members;
    }

    @Test
    void require_acceptsMembersOfOneCluster() throws Exception {
        require(cluster.members());
    }

    @Test
    void require_refusesMemberOfAnotherCluster() {
        assertThatThrownBy(() -> require(lastIs(other.member("m1"))))
                .isInstanceOf(UserException.class)
                .satisfies(error(EtcdError.CLUSTER_UNHEALTHY).containing("reason", "m3 belongs to another cluster"));
    }

    @Test
    void require_refusesTwoNamesForOneMember() {
        assertThatThrownBy(() -> require(lastIs(cluster.member("m1"))))
                .isInstanceOf(UserException.class)
                .satisfies(error(EtcdError.CLUSTER_UNHEALTHY).containing("reason", "m1 and m3 are one member"));
    }
}
