package muster.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;
import muster.engine.evidence.NodeEvent;
import muster.nodes.program.NodeMessage;
import org.jspecify.annotations.Nullable;

/** Finds the term, the clock and the part in an election in a program's own messages. Names are compared without case and punctuation. */
final class MessageMeanings {
    private static final Set<String> GRANTED = Set.of("votegranted", "granted", "grant", "vote");
    private static final int TYPE_LENGTH = 60;
    private static final int CLOCK_ENTRIES = 64;

    private final Set<String> leaderTypes;

    /** @param leaderTypes the types that only a leader sends; empty for the usual ones */
    MessageMeanings(List<String> leaderTypes) {
        this.leaderTypes = (leaderTypes.isEmpty()
                        ? List.of("append_entries", "append_entries_request", "heartbeat")
                        : leaderTypes)
                .stream().map(MessageMeanings::plain).collect(Collectors.toSet());
    }

    NodeEvent.Sent read(String node, long atNanos, NodeMessage message) {
        String type = plain(message.type());
        Long term = null;
        boolean granted = false;
        boolean preVote = type.contains("prevote");
        Map<String, Long> clock = null;
        for (Map.Entry<String, JsonNode> field : message.body().properties()) {
            String name = plain(field.getKey());
            JsonNode value = field.getValue();
            if (name.equals("term")) {
                term = message.number(field.getKey());
            } else if (name.equals("clock")) {
                clock = clock(value);
            }
            granted |= GRANTED.contains(name) && value.booleanValue();
            preVote |= name.endsWith("prevote") && value.booleanValue();
        }
        Long replyTo = message.number("in_reply_to");
        // A pre-vote names a term that nobody has entered.
        term = preVote ? null : term;
        NodeEvent.Meaning meaning = term == null ? null : meaning(type, granted, replyTo != null && replyTo != 0);
        String shown = ForeignText.line(
                message.type().substring(0, Math.min(TYPE_LENGTH, message.type().length())));
        return new NodeEvent.Sent(
                node, atNanos, message.destination(), shown, term, meaning, message.number("msg_id"), replyTo, clock);
    }

    private NodeEvent.@Nullable Meaning meaning(String type, boolean granted, boolean reply) {
        if (granted) {
            return NodeEvent.Meaning.GRANTS_VOTE;
        }
        if (reply) {
            return null;
        }
        if (leaderTypes.contains(type)) {
            return NodeEvent.Meaning.LEADS;
        }
        return type.matches("requestvotes?(req|request|args)?|voterequest|votereq")
                ? NodeEvent.Meaning.ASKS_VOTE
                : null;
    }

    private static @Nullable Map<String, Long> clock(JsonNode value) {
        if (value.canConvertToExactIntegral()) {
            return Map.of("", value.asLong());
        }
        if (!value.isContainerNode()
                || value.size() > CLOCK_ENTRIES
                || !value.valueStream().allMatch(JsonNode::canConvertToExactIntegral)) {
            return null;
        }
        Map<String, Long> vector = new TreeMap<>();
        value.properties()
                .forEach(entry -> vector.put(
                        ForeignText.line(entry.getKey()), entry.getValue().asLong()));
        for (int index = 0; value.isArray() && index < value.size(); index++) {
            vector.put("n" + index, value.get(index).asLong());
        }
        return Collections.unmodifiableMap(vector);
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }
}
