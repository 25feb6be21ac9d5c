package muster.telemetry.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.engine.check.Quantities;
import muster.engine.command.ForeignText;
import muster.engine.json.Json;

/**
 * Converts a timeline to the log format of ShiViz: a regular expression for the lines, an empty line, and two lines for each event. The
 * first of these has the event's text, and the second one its host and vector clock.
 */
public final class ShivizLog {

    private static final String EXPRESSION = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

    private ShivizLog() {}

    /** Returns the text of the whole file. */
    public static String of(EventTimeline timeline) {
        StringBuilder log = new StringBuilder(EXPRESSION).append("\n\n");
        List<Map<String, Long>> clocks = new ArrayList<>();
        Map<String, Map<String, Long>> latest = new HashMap<>();
        for (EventTimeline.Item event : timeline.events()) {
            String host = event.member().replaceAll("\\s+", "-");
            Map<String, Long> clock = new TreeMap<>(latest.getOrDefault(host, Map.of()));
            event.after()
                    .forEach(cause -> clocks.get(cause).forEach((other, time) -> clock.merge(other, time, Math::max)));
            clock.merge(host, 1L, Long::sum);
            clocks.add(clock);
            latest.put(host, clock);
            long at = event.at().toNanos() - timeline.zeroNanos();
            log.append("%s %s\n%s %s\n"
                    .formatted(Quantities.moment(at), ForeignText.line(event.text()), host, Json.write(clock)));
        }
        return log.toString();
    }
}
