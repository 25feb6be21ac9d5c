package muster.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.RunFacts;
import org.junit.jupiter.api.Test;

class StoreKindTest {
    @Test
    void everyKind_isFoundByItsName() {
        assertThat(StoreKind.values())
                .allSatisfy(kind -> assertThat(StoreKind.of(kind.id())).isEqualTo(kind));
    }

    @Test
    void otherName_isNotTakenForEtcd() {
        assertThat(StoreKind.of("zookeeper")).isEqualTo(StoreKind.UNKNOWN);
        assertThat(Terminology.product("zookeeper")).isEqualTo("zookeeper");
    }

    @Test
    void programs_haveNeitherReadBackNorPrediction() {
        assertThat(Stream.of(StoreKind.values()).filter(StoreKind::program))
                .containsExactly(StoreKind.NODES, StoreKind.RAFT_NODES)
                .noneMatch(
                        kind -> kind.has(StoreKind.Capability.READ_BACK) || kind.has(StoreKind.Capability.PREDICTION));
    }

    @Test
    void program_isNamedWithoutItsStore() {
        RunFacts etcd = EvidenceBuilder.members(1).build().facts();
        RunFacts nodes = new RunFacts(
                etcd.run(),
                etcd.drill(),
                etcd.title(),
                etcd.site(),
                StoreKind.NODES.id(),
                "./ring",
                etcd.musterVersion(),
                etcd.started(),
                etcd.members(),
                etcd.timers(),
                etcd.prediction(),
                etcd.arithmetic(),
                etcd.instrument(),
                etcd.latencyCaveat());

        assertThat(etcd.servers()).isEqualTo("etcd 3.4.23");
        assertThat(nodes.servers()).isEqualTo("./ring");
    }
}
