package muster.telemetry.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ServerLog;
import muster.engine.member.StatusSample;
import muster.telemetry.timeline.EventTimeline.Source;
import org.jspecify.annotations.Nullable;

/**
 * Events from the servers' logs. The order within each log is reliable. In addition, a member votes for or follows another member only
 * after that one became a candidate or the leader.
 */
final class LogEvents {

    /** The resolution of times in logs, which are truncated to milliseconds. */
    private static final long RESOLUTION_NANOS = 1_000_000;

    private static final Pattern MEMBER = Pattern.compile("\\b[0-9a-f]{13,16}\\b");
    private static final Pattern BECAME = Pattern.compile("became (candidate|leader|follower) at term (\\d+)");
    private static final String VOTES_FOR = "votes for ";
    private static final Pattern VOTED = Pattern.compile(VOTES_FOR + "(\\S+) at term (\\d+)");
    private static final Pattern ELECTED = Pattern.compile("elected leader (\\S+) at term (\\d+)");
    private static final Pattern PROMOTED = Pattern.compile("selected new timeline ID: (\\d+)");
    private static final Pattern RAFT_DETAIL = Pattern.compile("^(?:raft\\.node: )?(\\S+) (?:\\[[^\\]]*\\] )?");
    private static final Pattern VOTE = Pattern.compile("^cast MsgVote for (\\S+) \\[[^\\]]*\\]");

    private final Evidence evidence;
    private final LeaderEvents leaders;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, List<EventNode>> candidates = new HashMap<>();
    private final List<EventNode> events = new ArrayList<>();

    private LogEvents(Evidence evidence, LeaderEvents leaders) {
        this.evidence = evidence;
        this.leaders = leaders;
        for (StatusSample sample : evidence.statusSamples()) {
            StatusSample.MemberState answer = sample.state();
            if (answer != null) {
                names.put(answer.id(), sample.member());
            }
        }
    }

    /** Returns all log events during the run. */
    static List<EventNode> of(Evidence evidence, List<ServerLog> logs, LeaderEvents leaders) {
        LogEvents all = new LogEvents(evidence, leaders);
        logs.forEach(all::read);
        all.relate();
        return all.events;
    }

    private void read(ServerLog log) {
        EventNode last = null;
        for (ServerLog.Line line : log.lines()) {
            Interval at = at(line, log.clockOffset());
            if (at.toNanos() < 0
                    || at.fromNanos() > evidence.journal().getLast().atNanos()) {
                continue;
            }
            EventNode event = new EventNode(Source.LOG, log.member(), text(line, log.member()), at, log.clockOffset());
            event.after(last);
            last = event;
            events.add(event);
        }
    }

    private Interval at(ServerLog.Line line, @Nullable Interval offset) {
        if (offset == null) {
            return new Interval(0, evidence.journal().getLast().atNanos());
        }
        long nanos = Duration.between(evidence.wallTime(0), line.at()).toNanos();
        return new Interval(nanos - offset.toNanos(), nanos - offset.fromNanos() + RESOLUTION_NANOS);
    }

    private String text(ServerLog.Line line, String member) {
        String named = MEMBER.matcher(line.text())
                .replaceAll(id -> Matcher.quoteReplacement(names.getOrDefault(id.group(), id.group())));
        Matcher subject = RAFT_DETAIL.matcher(named);
        String own = subject.lookingAt() && subject.group(1).equals(member) ? named.substring(subject.end()) : named;
        String brief = VOTE.matcher(own).replaceFirst(VOTES_FOR + "$1");
        return line.times() == 1 ? brief : "%s (%d times)".formatted(brief, line.times());
    }

    /** Relates the events to each other. Leaders are processed first, so that their followers can be related to them. */
    private void relate() {
        for (EventNode event : events) {
            Matcher became = BECAME.matcher(event.text());
            Matcher promoted = PROMOTED.matcher(event.text());
            if (became.matches() && became.group(1).equals("candidate")) {
                candidates
                        .computeIfAbsent(became.group(2), term -> new ArrayList<>())
                        .add(event);
            } else if (became.matches() && became.group(1).equals("leader")) {
                leaders.named(event, event.member(), Long.parseLong(became.group(2)), true);
            } else if (promoted.matches()) {
                leaders.named(event, event.member(), Long.parseLong(promoted.group(1)), true);
            }
        }
        for (EventNode event : events) {
            Matcher became = BECAME.matcher(event.text());
            Matcher voted = VOTED.matcher(event.text());
            Matcher elected = ELECTED.matcher(event.text());
            if (became.matches() && became.group(1).equals("follower")) {
                campaign(became.group(2), null).ifPresent(event::after);
            } else if (voted.matches()) {
                campaign(voted.group(2), voted.group(1)).ifPresent(event::after);
            } else if (elected.matches()) {
                leaders.named(event, elected.group(1), Long.parseLong(elected.group(2)), false);
            }
        }
    }

    /**
     * Returns the event in which a member became a candidate in a term; empty if there is not exactly one.
     *
     * @param term the term
     * @param candidate the candidate's name; null if the log does not have it
     */
    private Optional<EventNode> campaign(String term, @Nullable String candidate) {
        List<EventNode> all = candidates.getOrDefault(term, List.of()).stream()
                .filter(event -> candidate == null || event.member().equals(candidate))
                .toList();
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }
}
