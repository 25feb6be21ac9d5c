package muster.study.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExerciseResultTest {

    private static ExerciseResult essay(Exercise exercise, int minutes, long words, int points) {
        return ExerciseResult.of(
                exercise,
                Instant.EPOCH,
                Duration.ofMinutes(minutes),
                words,
                exercise.checklist().subList(0, points));
    }

    @Test
    void emptyEssay_earnsNoPoints() {
        ExerciseResult result = essay(Essays.BILLING, 1, 0, 10);

        assertThat(result.points()).isZero();
        assertThat(result.passed()).isFalse();
    }

    @Test
    void essay_needsItsWordsAndPointsInTime() {
        assertThat(essay(Essays.BILLING, 90, 1_350, 8).passed()).isTrue();
        assertThat(essay(Essays.BILLING, 90, 1_349, 8).shortfalls()).containsExactly("it needs at least 1350 words");
        assertThat(essay(Essays.BILLING, 90, 1_500, 7).shortfalls()).containsExactly("it needs 8 points");
        assertThat(essay(Essays.BILLING, 100, 1_500, 8).shortfalls()).containsExactly("the limit is 90 minutes");
        // The plan sets no time for this one.
        assertThat(essay(Essays.EXACTLY_ONCE, 300, 1_500, 8).passed()).isTrue();
    }

    @Test
    void halfAnHourAtTheWhiteboard_mustLastThatLong() {
        Exercise cap = Drawings.CAP_IN_DEPTH;

        assertThat(ExerciseResult.of(cap, Instant.EPOCH, Duration.ofMinutes(5), null, cap.checklist())
                        .passed())
                .isFalse();
        assertThat(ExerciseResult.of(cap, Instant.EPOCH, Duration.ofMinutes(40), null, cap.checklist())
                        .passed())
                .isTrue();
    }

    @Test
    void numbersOfTasks_stay() {
        assertThat(Essays.ALL)
                .extracting(Exercise::title)
                .startsWith("Two stores, one decision", "After the split brain");
        assertThat(Drawings.EXIT_TEST)
                .extracting(drawing -> drawing.length().toMinutes())
                .containsExactly(10L, 5L, 5L);
    }

    @Test
    void damagedResult_isNamedAndHidesNoOther(@TempDir Path exams) throws IOException {
        ExerciseResult result = essay(Essays.BILLING, 90, 1_500, 9);
        result.write(exams);
        Files.writeString(exams.resolve("exercises/torn.json"), "{\"schema\"");
        List<String> notCounted = new ArrayList<>();

        assertThat(ExerciseResult.readAll(exams, notCounted::add)).containsExactly(result);
        assertThat(notCounted).singleElement().asString().contains("torn.json");
    }
}
