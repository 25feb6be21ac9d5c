package muster.study.exam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A failure that somebody on call must find and repair.
 *
 * @param delay the time from the start until it happens
 * @param member the affected member
 * @param kind what happens to it
 */
public record Incident(Duration delay, String member, Kind kind) {

    private static final int SHORTEST_SECONDS = 15;
    private static final int LONGEST_SECONDS = 75;
    private static final List<String> ETCD = List.of("m1", "m2", "m3");
    private static final List<String> POSTGRES = List.of("p1", "p2");

    /** What happens to a member. */
    public enum Kind {
        /** Its process ends. */
        ENDED("its process ended", 1),
        /** Its process is suspended: it keeps its connections and answers nothing. */
        SUSPENDED("its process is suspended", 2),
        /** A standby of PostgreSQL receives the log but does not apply it, or much later. */
        REPLAY_PAUSED("it has paused WAL replay", 2),
        /** A standby of PostgreSQL becomes a second primary. */
        SECOND_PRIMARY("it became a second primary", 3),
        /** A member of etcd answers clients, but exchanges nothing with the other members. */
        CUT_OFF("it is cut off from the other members", 3);

        private final String text;
        private final int level;

        Kind(String text, int level) {
            this.text = text;
            this.level = level;
        }

        /** Describes it, to follow the member's name. */
        public String text() {
            return text;
        }

        /** True if it can happen at this level of difficulty. */
        public boolean within(int highest) {
            return level <= highest;
        }
    }

    /** Something that can happen to a member. */
    public record Candidate(String member, Kind kind) {}

    /**
     * Chooses an incident in the lab.
     *
     * @param level the difficulty, from 1 to 3; a higher level includes the lower ones
     * @param seed the same seed always chooses the same incident
     * @param standby the PostgreSQL server that is a standby
     */
    public static Incident choose(int level, long seed, String standby) {
        List<Candidate> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (kind.within(level)) {
                members(kind, standby).forEach(member -> all.add(new Candidate(member, kind)));
            }
        }
        return choose(seed, all);
    }

    /**
     * Chooses an incident.
     *
     * @param seed the same seed always chooses the same incident from the same list
     * @param all what can happen, at least one
     */
    public static Incident choose(long seed, List<Candidate> all) {
        SplittableRandom random = new SplittableRandom(seed);
        Duration delay = Duration.ofSeconds(random.nextInt(SHORTEST_SECONDS, LONGEST_SECONDS));
        Candidate chosen = all.get(random.nextInt(all.size()));
        return new Incident(delay, chosen.member(), chosen.kind());
    }

    private static List<String> members(Kind kind, String standby) {
        return switch (kind) {
            case ENDED, SUSPENDED -> {
                List<String> members = new ArrayList<>(ETCD);
                members.addAll(POSTGRES);
                yield members;
            }
            case REPLAY_PAUSED, SECOND_PRIMARY -> List.of(standby);
            case CUT_OFF -> ETCD;
        };
    }

    /** Returns every member of the lab that can be affected. */
    public static List<String> members() {
        return members(Kind.ENDED, "");
    }
}
