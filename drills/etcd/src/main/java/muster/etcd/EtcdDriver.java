package muster.etcd;

import java.util.List;
import java.util.Set;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.cluster.StoreDriver;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;

/** Opens the lab's etcd, which has no TLS. */
public final class EtcdDriver implements StoreDriver {
    @Override
    public Set<StoreKind> kinds() {
        return Set.of(StoreKind.ETCD);
    }

    @Override
    public Store open(StoreKind kind, Site lab) {
        return new EtcdStore(lab.members(), EtcdAccess.plaintext());
    }

    @Override
    public void requireReady(Store store, List<Member> members) throws InterruptedException {
        VoterCheck.require((EtcdStore) store, members, Suggestion.of("muster status"));
    }
}
