package muster.engine.member;

/**
 * Computes the majority of a store's voters.
 *
 * @param voters the number of members with a vote
 * @param reachable the number of voters that count towards a majority now, because they answer and follow the agreed leader
 */
public record Quorum(int voters, int reachable) {

    /** The number of voters that make a majority. */
    public int needed() {
        return voters / 2 + 1;
    }

    /** The number of further voters that may fail before writes stop; negative if writes have stopped. */
    public int tolerates() {
        return reachable - needed();
    }

    /** True if a majority follows the leader. */
    public boolean held() {
        return tolerates() >= 0;
    }

    /** True if every voter follows the leader. */
    public boolean full() {
        return reachable == voters;
    }

    /** Describes the fault tolerance, such as "degraded, tolerates 0 more". */
    public String describe() {
        if (!held()) {
            return "no quorum: %d of %d, needs %d".formatted(reachable, voters, needed());
        }
        return "%s, tolerates %d more".formatted(full() ? "healthy" : "degraded", tolerates());
    }
}
