package muster.telemetry.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.ServerLog;
import muster.engine.json.Json;
import muster.engine.report.SampleEvidence;
import muster.telemetry.timeline.EventTimeline.Item;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunTimelineTest {

    private static final long MILLI = 1_000_000;

    @Test
    void leaderKill_isShownFromFaultToRecovery() {
        List<String> reported = texts(RunTimeline.of(SampleEvidence.leaderKill(), List.of()));

        assertThat(reported)
                .containsSubsequence(
                        "m2: leads in term 4",
                        "muster: step 2 (inject): kill m2, the leader, for 15 s",
                        "m2: kill injected",
                        "m3: leads in term 5",
                        "m1: follower of m3, term 5",
                        "m2: kill recovered",
                        "muster: full redundancy: 3 of 3 voters, no lag",
                        "muster: run ends");
        assertThat(reported).anyMatch(text -> text.contains(": first acknowledged write after 1.0"));
    }

    /** Two logs with a known clock difference of an hour. */
    @Test
    void logs_areMergedByTheirClockOffsets() {
        List<ServerLog> logs = List.of(
                log(
                        "m3",
                        3_600_000,
                        line(3_605_990, "m3 became candidate at term 5"),
                        line(3_606_018, "m3 became leader at term 5")),
                log(
                        "m1",
                        0,
                        line(
                                6_005,
                                "m1 [logterm: 4, index: 9, vote: 0] cast MsgVote for m3 [logterm: 4, index: 9] at term 5"),
                        line(6_021, "raft.node: m1 elected leader m3 at term 5")));

        EventTimeline timeline = RunTimeline.of(SampleEvidence.leaderKill(), logs);

        assertThat(texts(timeline))
                .containsSubsequence(
                        "m3: became candidate at term 5",
                        "m1: votes for m3 at term 5",
                        "m3: became leader at term 5",
                        "m1: elected leader m3 at term 5",
                        "m2: kill recovered");
        assertThat(find(timeline, "m3: became leader at term 5").clockOffset())
                .isEqualTo(new Interval(3_599_999 * MILLI, 3_600_001 * MILLI));
    }

    /** According to its clock, the follower elected the leader before the fault. That cannot precede the start of the leader's term. */
    @Test
    void logWithAWrongClock_isOrderedByCausality() {
        List<ServerLog> logs = List.of(
                log("m3", 0, line(6_018, "m3 became leader at term 5")),
                log("m1", 0, line(1_000, "raft.node: m1 elected leader m3 at term 5")));

        EventTimeline timeline = RunTimeline.of(SampleEvidence.leaderKill(), logs);

        assertThat(texts(timeline))
                .containsSubsequence("m3: became leader at term 5", "m1: elected leader m3 at term 5");
        Item elected = find(timeline, "m1: elected leader m3 at term 5");
        assertThat(elected.clockOffset()).isNull();
        assertThat(elected.at().fromNanos()).isGreaterThanOrEqualTo(6_017 * MILLI);
    }

    @Test
    void unorderedEvents_areConcurrent() {
        Evidence evidence = EvidenceBuilder.members(3).ended(5_000).build();
        List<ServerLog> logs = List.of(
                log("m1", 0, line(1_000, "peer became inactive")),
                log("m2", 0, line(1_001, "peer became inactive"), line(1_001, "lost leader m3 at term 4")),
                log("m3", 0, line(2_000, "peer became active")));

        assertThat(RunTimeline.of(evidence, logs).events().stream().map(Item::concurrent))
                .containsExactly(false, false, true, false, false, false);
    }

    @Test
    void order_respectsCausality() {
        EventTimeline timeline = RunTimeline.of(SampleEvidence.leaderKill(), List.of());

        for (int i = 0; i < timeline.events().size(); i++) {
            assertThat(timeline.events().get(i).after())
                    .allMatch(cause -> cause >= 0)
                    .doesNotContain(i);
            int index = i;
            assertThat(timeline.events().get(i).after()).allMatch(cause -> cause < index);
        }
        assertThat(Json.read(EventTimeline.class, Json.write(timeline))).isEqualTo(timeline);
    }

    @Test
    void unreadableLog_isNamed() {
        ServerLog log = new ServerLog("m1", null, List.of(), "permission denied");

        assertThat(RunTimeline.of(SampleEvidence.leaderKill(), List.of(log)).missing())
                .containsExactly("the log of m1 could not be read: permission denied");
    }

    /** The rules of ShiViz: a host's own clock starts at 1 and increases by 1, and no clock contains a time that its host has not reached. */
    @Test
    void shivizLog_hasValidVectorClocks() {
        EventTimeline timeline = RunTimeline.of(SampleEvidence.leaderKill(), List.of());
        String[] parts = ShivizLog.of(timeline).split("\n\n", 2);

        assertThat(parts[0]).isEqualTo("(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})");
        // Java requires the brace to be escaped; JavaScript does not.
        Matcher events = Pattern.compile(parts[0].replace("{.*}", "\\{.*\\}")).matcher(parts[1]);
        Map<String, Long> reached = new TreeMap<>();
        int count = 0;
        while (events.find()) {
            count++;
            reached.merge(events.group("host"), 1L, Long::sum);
            Matcher clock = Pattern.compile("\"([^\"]+)\" ?: ?(\\d+)").matcher(events.group("clock"));
            Map<String, Long> times = new TreeMap<>();
            while (clock.find()) {
                times.put(clock.group(1), Long.parseLong(clock.group(2)));
            }
            assertThat(times).containsEntry(events.group("host"), reached.get(events.group("host")));
            times.forEach((host, time) -> assertThat(time).isLessThanOrEqualTo(reached.getOrDefault(host, 0L)));
        }
        assertThat(count).isEqualTo(timeline.events().size());
    }

    private static List<String> texts(EventTimeline timeline) {
        return timeline.events().stream()
                .map(event -> event.member() + ": " + event.text())
                .toList();
    }

    private static Item find(EventTimeline timeline, String text) {
        return timeline.events().get(texts(timeline).indexOf(text));
    }

    private static ServerLog log(String member, long aheadMillis, ServerLog.Line... lines) {
        @Nullable Interval offset = new Interval((aheadMillis - 1) * MILLI, (aheadMillis + 1) * MILLI);
        return new ServerLog(member, offset, List.of(lines), null);
    }

    private static ServerLog.Line line(long atMillis, String text) {
        return new ServerLog.Line(Instant.parse("2026-11-21T02:03:04Z").plusMillis(atMillis), text, 1);
    }
}
