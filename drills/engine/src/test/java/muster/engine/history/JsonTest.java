package muster.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.application.ApplicationEvent;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.RecoveredWrite;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.fault.Ledger;
import muster.engine.json.Json;
import muster.engine.member.StatusSample;
import org.junit.jupiter.api.Test;

class JsonTest {

    /** One event of each kind. Add a line to {@code events-1.jsonl} for each new kind; never change its existing lines. */
    private static List<Event> events() {
        return List.of(
                new Event.RunStarted(EvidenceBuilder.members(3).build().facts()),
                new Event.OfApplications(new ApplicationEvent.ProbeStarted("wiki", "http://wiki.test/")),
                new Event.StepStarted("2.1", "inject", "kill m2"),
                new Event.StepEnded("2.1", "done"),
                new Event.FaultIntended(1, "kill", "m2", "n2", "echo \"heal\"\n"),
                new Event.LockTaken("5f", "n1, n2"),
                new Event.LockReleased("released"),
                new Event.FaultArmed(1, Duration.ofSeconds(42), "heals by itself in 41 s at the latest"),
                new Event.FaultInjected(1, new Interval(1, 2)),
                new Event.FaultEndedEarly(1, "it runs"),
                new Event.FaultDisarmed(1, "disarmed"),
                new Event.FaultClosed(1),
                new Event.FaultVerified(1, new Interval(2, 3), "refused"),
                new Event.FaultIneffective(1, "it runs"),
                new Event.RecoveryStarted(1),
                new Event.FaultRecovered(1, new Interval(4, 5)),
                new Event.RecoveryVerified(1, "it runs"),
                new Event.RecoveryFailed(1, "a rule", "nft delete table inet muster"),
                new Event.ActionStarted("2.1", "promote", "p2", "promote p2"),
                new Event.ActionCompleted("2.1", new Interval(5, 6), "p2 is a primary"),
                new Event.ActionFailed("2.1", "p2 is a standby"),
                new Event.ActionIncomplete(
                        "2.1", "recover m3 has not come to its end", "muster recover etcd --site home"),
                new Event.RedundancyReached(new Interval(6, 7), "3 of 3"),
                new Event.RedundancyMissed("m2"),
                new Event.PausesMeasured(10, 3, List.of(new Event.Pause(5, 7))),
                new Event.OwnCost(Duration.ofSeconds(27), Duration.ofMillis(3_100), 180_000_000, null),
                new Event.LoadShed(3),
                new Event.ReadBack(12, "by id"),
                new Event.Salvaged(
                        "p1", List.of(new RecoveredWrite(7, "v7", 1, new LogPosition("p1", 1, 42))), "salvage/p1.sql"),
                new Event.WorkloadRemoved(12, 0),
                new Event.SecondaryStarted("etcd", "3.6.4", List.of(), null, List.of()),
                new Event.SecondaryReadBack("etcd", 7, 0),
                new Event.SecondaryRemoved("etcd", 7, 0),
                new Event.ClusterStateChanged("node n1", "Ready", "NotReady", new Interval(1, 2)),
                new Event.Interrupted("INT"),
                new Event.RunFailed("no"),
                new Event.RunEnded());
    }

    @Test
    void everyEvent_survivesRoundTrip() {
        List<Event> events = events();
        assertThat(events.stream().map(Event::getClass).distinct())
                .as("every kind of event is tried")
                .containsExactlyInAnyOrder(kinds());
        for (Event event : events) {
            assertThat(Json.read(Event.class, Json.write(event))).isEqualTo(event);
            assertThat(Json.read(Event.class, Json.writeIndented(event))).isEqualTo(event);
            assertThat(Json.write(event)).doesNotContain("\n");
        }
    }

    @Test
    void everyEvent_isReadFromVersion1File() throws IOException {
        assertThat(recorded("events-1.jsonl").map(line -> Json.read(Event.class, line)))
                .containsExactlyElementsOf(events());
    }

    @Test
    void newerFormat_isRefused() {
        assertThatThrownBy(() -> Json.read(Ledger.Line.class, "{\"is\":\"intent\",\"format\":2}"))
                .hasMessageContaining("format 2, written by a newer Muster");
    }

    private static Stream<String> recorded(String name) throws IOException {
        try (InputStream lines = Objects.requireNonNull(JsonTest.class.getResourceAsStream(name))) {
            return new String(lines.readAllBytes(), StandardCharsets.UTF_8).lines();
        }
    }

    @SuppressWarnings("unchecked")
    private static Class<? extends Event>[] kinds() {
        return (Class<? extends Event>[]) Event.class.getPermittedSubclasses();
    }

    private static List<StatusSample.Response> samples() {
        return List.of(
                EvidenceBuilder.state("m1", null, 4),
                EvidenceBuilder.state("m1", "m1", 4),
                new StatusSample.ConnectionRefused("refused"),
                new StatusSample.TimedOut("1 s"),
                new StatusSample.InvalidResponse("HTTP/1.1 400"));
    }

    @Test
    void everySampleKind_isReadFromVersion1File() throws IOException {
        assertThat(recorded("samples-1.jsonl").map(line -> Json.read(StatusSample.class, line)))
                .extracting(StatusSample::response)
                .containsExactlyElementsOf(samples());
    }

    @Test
    void everySampleKind_survivesRoundTrip() {
        for (StatusSample.Response response : samples()) {
            StatusSample sample = new StatusSample("m1", 5, 6, response);
            assertThat(Json.read(StatusSample.class, Json.write(sample))).isEqualTo(sample);
        }
    }

    @Test
    void invalidValue_isRefusedWithReason() {
        refused("{\"fromNanos\":1}", "Interval.toNanos is missing");
        refused("{\"fromNanos\":1,\"toNanos\":2,\"more\":3}", "Interval.more is an unknown field");
        refused("{\"fromNanos\":1,\"toNanos\":\"2\"}", "Interval.toNanos is not a valid long");
        refused("{\"fromNanos\":2,\"toNanos\":1}", "a span from 2 to 1");
        refused("{\"fromNanos\":1,\"toNanos\":2.5}", "Interval.toNanos is not a valid long");
        refused("{\"fromNanos\":1,\"toNanos\":null}", "Interval.toNanos is missing");
        refused("[1]", "Interval is not an object");
        refused("{\"fromNanos\":", "invalid JSON");
        refused("", "the text is empty");
    }

    @Test
    void read_neverQuotesInvalidInput() {
        for (String json :
                List.of("{\n\"fromNanos\":secret}", "{\"fromNanos\":\"secret\",\"toNanos\":2}", "[\"secret\"]")) {
            assertThatThrownBy(() -> Json.read(Interval.class, json))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageMatching(
                            "invalid JSON at line 2, column .*|Interval.fromNanos is not a valid long|Interval is not an object")
                    .hasNoCause();
        }
    }

    @Test
    void errorInList_namesTheElement() {
        String pauses = Json.write(new Event.PausesMeasured(10, 3, List.of(new Event.Pause(5, 7))));

        assertThatThrownBy(() -> Json.read(Event.class, pauses.replace("[", "[null,")))
                .hasMessageMatching("Event\\.\\w+\\[0] is missing");
        assertThatThrownBy(() -> Json.read(Event.class, pauses.replace(":7", ":true")))
                .hasMessageMatching("Event\\.\\w+\\[0]\\.\\w+ is not a valid long");
    }

    @Test
    void variant_keepsItsNameWhereTheTypeIsErased() {
        String ended = Json.write(new Event.RunEnded());

        assertThat(ended).startsWith("{\"is\":");
        assertThat(Json.write(List.of(new Event.RunEnded()))).isEqualTo("[" + ended + "]");
        assertThat(Json.read(Event.RunEnded.class, ended)).isEqualTo(new Event.RunEnded());
    }

    @Test
    void unknownNames_areReportedOnOneLine() {
        for (String json :
                List.of("{\"is\":\"a\\nb\"}", Json.write(new Event.RunEnded()).replace("}", ",\"a\\nb\":1}"))) {
            assertThatThrownBy(() -> Json.read(Event.class, json))
                    .hasMessageContaining("unknown")
                    .hasMessageNotContaining("\n");
        }
    }

    @Test
    void unknownVariant_isRefused() {
        assertThatThrownBy(() -> Json.read(Event.class, "{\"is\":\"exploded\"}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Event is of the unknown kind exploded");
    }

    private static void refused(String json, String text) {
        assertThatThrownBy(() -> Json.read(Interval.class, json))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(text);
    }
}
