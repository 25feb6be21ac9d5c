package muster.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.member.LeadershipView;
import muster.engine.member.StoreKind;
import org.junit.jupiter.api.Test;

class ClusterHealthTest {

    @Test
    void leader_isRequiredOnlyOfAStoreThatHasOne() {
        LeadershipView view = new LeadershipView(List.of(Sights.alone("m1"), Sights.alone("m2")));

        assertThat(ClusterHealth.problem(view, StoreKind.ETCD)).contains("no leader: no leader");
        assertThat(ClusterHealth.problem(view, StoreKind.NODES)).isEmpty();
    }

    @Test
    void absentMember_ofAStoreWithoutALeader_isNamedWithoutAQuorum() {
        LeadershipView view = new LeadershipView(List.of(Sights.alone("m1"), Sights.dead("m2")));

        assertThat(ClusterHealth.problem(view, StoreKind.NODES)).contains("m2 does not answer");
        assertThat(ClusterHealth.problem(
                        new LeadershipView(List.of(Sights.dead("m1"), Sights.dead("m2"))), StoreKind.NODES))
                .contains("m1, m2 do not answer");
    }
}
