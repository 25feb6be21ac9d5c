package muster.engine.member;

/**
 * The terms of one store, so that the report does not mention votes for a store without elections.
 *
 * @param member one server: "member", "server"
 * @param voters several servers, after a number: "voters", "servers"
 * @param leader the server that accepts writes: "leader", "primary"
 * @param follower a server that replicates from the leader: "follower", "standby"
 * @param alone the state of a responding server without a leader: "no leader", "not streaming"
 * @param term the number that increases with each new leader: "term", "timeline"
 * @param leads the verb of the leader, before the term: "leads in", "is the primary on"
 * @param behind the unit of replication lag: "entries", "bytes"
 * @param leaderLost the name of the phase that ends when no member reports the old leader any more
 * @param agreed the name of the phase that ends when the members agree on the new leader
 * @param leaderChangesTitle the heading of the section about leader changes: "Elections and terms"
 * @param stopped the consequence of the write outage: "nothing could be written"
 * @param leaderOrigin how a new leader got its role, with a placeholder for its name: "The members elected %s by themselves"
 */
public record Terminology(
        String member,
        String voters,
        String leader,
        String follower,
        String alone,
        String term,
        String leads,
        String behind,
        String leaderLost,
        String agreed,
        String leaderChangesTitle,
        String stopped,
        String leaderOrigin) {

    static final Terminology RAFT = new Terminology(
            "member",
            "voters",
            "leader",
            "follower",
            "no leader",
            "term",
            "leads in",
            "entries",
            "old leader lost",
            "new leader agreed",
            "Elections and terms",
            "nothing could be written",
            "The members elected %s by themselves");

    static final Terminology STANDBYS = new Terminology(
            "server",
            "servers",
            "primary",
            "standby",
            "not streaming",
            "timeline",
            "is the primary on",
            "bytes",
            "old primary gone",
            "new primary accepts",
            "Primaries and timelines",
            "nothing could be written",
            "There is no automatic failover: %s was promoted by a command");

    static final Terminology SCHEDULER = new Terminology(
            "server",
            "servers",
            "holder of the scheduler's lease",
            "other server",
            "no holder",
            "tenure",
            "holds the scheduler's lease in",
            "entries",
            "old holder gone",
            "new holder named",
            "Holders of the scheduler's lease",
            "no pod was scheduled",
            "%s took the lease that its holder no longer renewed");

    static final Terminology CONTROLLERS = new Terminology(
            "server",
            "servers",
            "holder of the controllers' lease",
            "other server",
            "no holder",
            "tenure",
            "holds the controllers' lease in",
            "entries",
            "old holder gone",
            "new holder named",
            "Holders of the controllers' lease",
            "no controller made progress",
            "%s took the lease that its holder no longer renewed");

    static final Terminology RAFT_NODES = ofNodes("no leader");

    static final Terminology PEERS = ofNodes("running");

    private static Terminology ofNodes(String alone) {
        return new Terminology(
                "node",
                "nodes",
                RAFT.leader,
                RAFT.follower,
                alone,
                RAFT.term,
                RAFT.leads,
                RAFT.behind,
                RAFT.leaderLost,
                RAFT.agreed,
                RAFT.leaderChangesTitle,
                RAFT.stopped,
                "The nodes elected %s by themselves");
    }

    /**
     * Returns the terms of a store.
     *
     * @param store its name in a drill file
     */
    public static Terminology of(String store) {
        return StoreKind.of(store).terms();
    }

    /** Describes the leader: "m2 leads in term 4", "p1 is the primary on timeline 1". */
    public String leaderTerm(String name, long number) {
        return "%s %s %s %d".formatted(name, leads, term, number);
    }

    /** Describes how a new leader got its role. */
    public String leaderOrigin(String name) {
        return leaderOrigin.formatted(name);
    }

    /** Returns the store's term for a role. */
    public String role(StatusSample.Role role) {
        return switch (role) {
            case LEADER -> leader;
            case FOLLOWER -> follower;
            case LEARNER -> "learner";
            case NO_LEADER -> alone;
        };
    }

    /** Returns the product name of a store, such as "PostgreSQL" for {@code postgres}. */
    public static String product(String store) {
        StoreKind kind = StoreKind.of(store);
        return kind == StoreKind.UNKNOWN ? store : kind.product();
    }
}
