package muster.study.log;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import muster.engine.error.UserException;
import muster.study.error.StudyError;
import muster.study.history.PastRun;
import muster.study.history.PastRuns;
import muster.study.history.RunHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {

    @TempDir
    private Path state;

    private Path write(List<PastRun> runs) throws IOException {
        return LogFile.write(
                RunHistory.of(PastRuns.NOW, runs, List.of(), List.of()),
                LocalDate.ofInstant(PastRuns.FIRST, ZoneOffset.UTC),
                ZoneOffset.UTC,
                state.resolve("log"),
                state.resolve("runs"));
    }

    @Test
    void log_listsTheRunsOfTheWeekAndWhatTheyCost() throws IOException {
        PastRun run = PastRuns.runs(1_300).getFirst();
        String log = Files.readString(write(List.of(run)));

        assertThat(log)
                .startsWith("---\nweek: ")
                .contains("](../runs/%s/report.html)".formatted(run.run()))
                .contains("availability in 1 of 1 runs: no write was acknowledged, at worst 1.30 s");
    }

    @Test
    void textOfAPerson_staysWhenTheLogIsWrittenAgain() throws IOException {
        Path file = write(List.of());
        assertThat(Files.readString(file)).contains("Nothing yet.");
        Files.writeString(file, Files.readString(file).replace("## What I learned\n", "## What I learned\n\nA lot.\n"));

        write(List.of(PastRuns.runs(1_300).getFirst()));

        assertThat(Files.readString(file))
                .contains("## What I learned\n\nA lot.\n", "report.html")
                .doesNotContain("Nothing yet.");
    }

    @Test
    void fileWithoutMarkers_isNotChanged() throws IOException {
        Path file = write(List.of());
        Files.writeString(file, "my own notes");

        assertThatThrownBy(() -> write(List.of()))
                .isInstanceOf(UserException.class)
                .satisfies(error(StudyError.FOREIGN_FILE));
        assertThat(file).hasContent("my own notes");
    }

    @Test
    void linkToAReport_worksWithSpacesInThePath() throws IOException {
        Path log = LogFile.write(
                RunHistory.of(PastRuns.NOW, PastRuns.runs(1_300), List.of(), List.of()),
                LocalDate.ofInstant(PastRuns.FIRST, ZoneOffset.UTC),
                ZoneOffset.UTC,
                state.resolve("log"),
                state.resolve("my runs (old)"));

        assertThat(log).content().contains("](../my%20runs%20%28old%29/");
    }
}
