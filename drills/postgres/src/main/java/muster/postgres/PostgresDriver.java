package muster.postgres;

import java.util.Set;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.cluster.StoreDriver;
import muster.engine.member.StoreKind;
import muster.postgres.connection.PostgresAccess;

/** Opens the lab's PostgreSQL servers. */
public final class PostgresDriver implements StoreDriver {
    @Override
    public Set<StoreKind> kinds() {
        return Set.of(StoreKind.POSTGRES);
    }

    @Override
    public Store open(StoreKind kind, Site lab) {
        return new PostgresStore(lab.members(), PostgresAccess.lab());
    }
}
