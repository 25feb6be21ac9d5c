package muster.sites.recovery;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.Ledger;
import muster.sites.error.SiteError;

/** Describes the faults that an earlier run left open. */
public final class OpenFaults {

    private OpenFaults() {}

    /** Returns the error that prevents new faults. */
    public static UserException refusal(List<Ledger.Intent> left) {
        String faults = left.stream()
                .map(intent ->
                        "%s of %s on %s (%s)".formatted(intent.fault(), intent.member(), intent.site(), intent.run()))
                .collect(Collectors.joining("\n"));
        return UserException.unrecovered(SiteError.OPEN_FAULTS.with(faults), "muster heal", null);
    }

    /**
     * Requires that the ledger has no open fault.
     *
     * @throws UserException if it has one
     */
    public static void requireNone(StateFolder state) {
        List<Ledger.Intent> left = Ledger.openIn(state.ledger());
        if (!left.isEmpty()) {
            throw refusal(left);
        }
    }
}
