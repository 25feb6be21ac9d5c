package muster.postgres.reconcile.standby;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import muster.checker.verdict.VerdictKind;

/**
 * Whether the former loser is now a complete standby of the winner.
 *
 * @param proofs the individual checks
 */
public record StandbyVerification(List<Proof> proofs) {

    public StandbyVerification {
        proofs = List.copyOf(proofs);
    }

    /**
     * One check.
     *
     * @param name the condition that must hold
     * @param result whether the condition holds
     * @param finding what the check found
     */
    public record Proof(
            String name,
            VerdictKind result,
            @JsonProperty("words") String finding) {}

    /** True if every check holds. */
    public boolean holds() {
        return proofs.stream().allMatch(proof -> proof.result() == VerdictKind.HOLDS);
    }

    /** True if at least one check failed. */
    public boolean broken() {
        return proofs.stream().anyMatch(proof -> proof.result() == VerdictKind.BROKEN);
    }
}
