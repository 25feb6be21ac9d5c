package muster.postgres.reconcile;

import java.util.List;
import muster.postgres.reconcile.survey.Unsalvageable;

/** Asks an operator to accept the loss of committed changes. */
@FunctionalInterface
public interface DataLossConsent {

    /**
     * Requires consent before the losing server's data is replaced. A full copy of that data is kept, unless the list says that there is no
     * room for it.
     *
     * @param lost the changes that were committed on that server and could not be salvaged; not empty
     * @throws UserException unless an operator accepts the loss
     */
    void require(List<Unsalvageable> lost);
}
