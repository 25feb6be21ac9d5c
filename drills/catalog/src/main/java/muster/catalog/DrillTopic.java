package muster.catalog;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.drill.Drill;

/** What a reader wants to know, in the order of the list of drills. A drill's words under {@code teaches} choose its topic. */
public enum DrillTopic {
    CRASH("What happens when a server dies or hangs?"),
    NETWORK(
            "What happens when the network splits or slows down?",
            "network-partition",
            "split-brain",
            "packet-loss",
            "latency"),
    CONSISTENCY(
            "What do replicas and transactions promise?",
            "synchronous-replication",
            "replication-lag",
            "clocks",
            "transactions"),
    RECOVERY(
            "Can I recover from a lost quorum, lost data or a full disk?",
            "disaster-recovery",
            "recovery",
            "base-backup",
            "backups",
            "capacity"),
    MAINTENANCE("What does planned maintenance cost?", "maintenance"),
    APPLICATIONS("Do my applications stay up?", "applications", "data-plane"),
    MISTAKES("Which mistakes reach production, and what cures them?", "mistakes"),
    OWN_PROGRAM("Is my own program correct?", "own-program");

    /** The word under {@code teaches} that marks a drill as one of the first to try. */
    public static final String FIRST_STEPS = "first-steps";

    private final String question;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of returns immutable sets.
    private final Set<String> words;

    DrillTopic(String question, String... words) {
        this.question = question;
        this.words = Set.of(words);
    }

    public String question() {
        return question;
    }

    /** Returns the last topic of which the drill has a word, because later ones are narrower; the first if it has none. */
    public static DrillTopic of(Drill drill) {
        return Stream.of(values())
                .filter(topic -> !Collections.disjoint(topic.words, drill.teaches()))
                .reduce(CRASH, (_, later) -> later);
    }
}
