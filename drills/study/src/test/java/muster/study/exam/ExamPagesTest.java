package muster.study.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.evidence.TypedCommand;
import muster.engine.json.Json;
import muster.engine.report.SampleEvidence;
import muster.pages.Dom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExamPagesTest {

    private static final Instant ENDED = Instant.parse("2026-12-20T12:00:00Z");

    @TempDir
    private Path state;

    private static ExamRecord exam() {
        return new ExamRecord(
                ExamRecord.SCHEMA,
                ENDED,
                1,
                List.of(
                        new Grade(ExamTask.KILL_MEMBER, true, "m1 <ended>.", "exam/1"),
                        new Grade(
                                ExamTask.RECOVER,
                                false,
                                "2 writes are nowhere.",
                                "exam/1",
                                "Keep a copy.\ncp -a old new")),
                Duration.ofMinutes(10),
                List.of(new TypedCommand(ENDED.minusSeconds(65), "m1", "kill -9 97 | tee *x*")),
                null);
    }

    @Test
    void pages_showGradesAndCommands() throws IOException {
        Path page = ExamPages.write(exam(), SampleEvidence.report(), state.resolve("exams"));

        String web = Files.readString(page);
        assertThat(Dom.parse(web).getDocumentElement().getTextContent())
                .contains("1 of 2 tasks passed", "10:00", "m1 <ended>.", "2 writes are nowhere.", "8:55")
                .contains("kill -9 97 | tee *x*", "Keep a copy.", "muster exam --unattended", "leader, term");
        assertThat(Files.readString(state.resolve("exams/2026-12-20T12-00-00Z.md")))
                .contains(
                        "# Exam: 1 of 2 tasks passed",
                        "](../runs/exam/1/report.html)",
                        "8:55",
                        "Keep a copy.",
                        "\n    cp -a old new\n")
                .containsPattern("\n    m[123]  L+-+\\??f+\n");
        assertThat(Json.read(ExamRecord.class, Files.readString(state.resolve("exams/2026-12-20T12-00-00Z.json"))))
                .isEqualTo(exam());
    }

    @Test
    void examWithoutGrades_hasNoPage() throws IOException {
        ExamRecord interrupted = new ExamRecord(ExamRecord.SCHEMA, ENDED, 143, List.of(), null, null, null);

        assertThat(ExamPages.write(interrupted, SampleEvidence.report(), state.resolve("exams")))
                .hasFileName("2026-12-20T12-00-00Z.json");
    }
}
