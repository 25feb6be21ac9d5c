package muster.engine.evidence;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.Map;
import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * What the relay of one node saw its program do. All relays run on Muster's machine and read its monotonic clock, so times are nanoseconds
 * since the run's time zero; they are negative while the nodes start.
 */
public sealed interface NodeEvent {
    String node();

    long atNanos();

    /** What a message says about an election. */
    enum Meaning {
        /** Its sender leads in its term. */
        LEADS,
        /** Its sender is a candidate in its term. */
        ASKS_VOTE,
        /** Its sender votes for its receiver. */
        GRANTS_VOTE
    }

    /**
     * A process of the program starts.
     *
     * @param files true if its folder has files, which an earlier process wrote
     */
    @JsonTypeName("started")
    record Started(String node, long atNanos, boolean files) implements NodeEvent {}

    /**
     * The program wrote a message to a node or a service. Its node and its time identify it.
     *
     * @param type empty if it has none
     * @param id its {@code msg_id}
     * @param replyTo its {@code in_reply_to}
     * @param clock its {@code clock}: a vector by node, or one integer under the empty name
     */
    @JsonTypeName("sent")
    record Sent(
            String node,
            long atNanos,
            String to,
            String type,
            @Nullable Long term,
            @Nullable Meaning meaning,
            @Nullable Long id,
            @Nullable Long replyTo,
            @Nullable Map<String, Long> clock)
            implements NodeEvent {}

    /**
     * The relay wrote another node's message to the program's standard input.
     *
     * @param sentNanos the time of its {@link Sent}
     */
    @JsonTypeName("received")
    record Received(String node, long atNanos, String from, long sentNanos) implements NodeEvent {}

    /** The program wrote {@code muster: leader term=N} to standard error. */
    @JsonTypeName("announced")
    record Announced(String node, long atNanos, long term) implements NodeEvent {}

    /**
     * The program ended by itself, or broke the protocol.
     *
     * @param what a clause that begins with the node's name
     * @param advice what to do about it
     * @param log its last lines on standard error
     */
    @JsonTypeName("failed")
    record Failed(String node, long atNanos, String what, String advice, List<String> log) implements NodeEvent {
        public Failed {
            what = ForeignText.line(what);
            log = log.stream().map(ForeignText::line).toList();
        }
    }

    /**
     * A service did what its consistency allows, and a program may not expect.
     *
     * @param service such as {@code seq-kv}
     * @param key the key's JSON, shortened
     */
    @JsonTypeName("served")
    record Served(String node, long atNanos, String service, String key, Hazard hazard) implements NodeEvent {
        public Served {
            key = ForeignText.line(key);
        }
    }

    /** What a service did to a node's request. */
    enum Hazard {
        /** It answered from an old state, in which the key had another value. */
        STALE_ANSWER,
        /** It let a write replace a value that another node had written since this one read the key. */
        OVERWRITE
    }

    /** The limit of recorded messages was reached; later ones were delivered, but are not known. */
    @JsonTypeName("truncated")
    record Truncated(String node, long atNanos) implements NodeEvent {}
}
