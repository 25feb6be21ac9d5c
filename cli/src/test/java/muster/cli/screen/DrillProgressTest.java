package muster.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import org.junit.jupiter.api.Test;

class DrillProgressTest {

    private static String printed(Event.StepEnded ended) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (LiveLine line = new LiveLine(new PrintStream(out, true, StandardCharsets.UTF_8), false, 80)) {
            DrillProgress progress = new DrillProgress(line, new Style(false));
            progress.accept(new JournalEntry(0, 0, Instant.EPOCH, new Event.StepStarted("1", "steady", "5 s")));
            progress.accept(new JournalEntry(1, 5_000_000_000L, Instant.EPOCH, ended));
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void steadyStep_isTickedOnlyWhenItWasSteady() {
        assertThat(printed(new Event.StepEnded("1", "500 writes, 480 reads, 0 failed")))
                .contains("✓ steady")
                .contains("0 failed");
        assertThat(printed(new Event.StepEnded("1", "50 writes, 40 reads, 900 failed", "not steady")))
                .contains("✗ steady")
                .contains("not steady: 50 writes")
                .doesNotContain("✓");
    }

    @Test
    void failedCalls_haveNoTickEvenIfTheyAreFewOrExpected() {
        assertThat(printed(new Event.StepEnded("1", "500 writes, 480 reads, 3 failed", null, 3L, null)))
                .contains("! steady")
                .doesNotContain("✓");
    }

    @Test
    void longLine_isWrappedAtTheTerminalsWidth() {
        assertThat(printed(new Event.StepEnded("1", "n1: no connection on port 5432, 51 packets dropped; ".repeat(4))))
                .contains("\n" + " ".repeat(25))
                .satisfies(text -> assertThat(text.lines())
                        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(Paragraph.COLUMNS)));
    }
}
