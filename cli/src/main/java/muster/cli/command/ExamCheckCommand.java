package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.study.exam.CandidateInput;
import muster.study.exam.ExamRecord;
import muster.study.exam.Grade;
import muster.study.exam.Grader;
import muster.telemetry.timeline.ServerLogs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code muster exam check}. */
@Command(
        name = "check",
        description = "Grade an exam again, and compare with its result file. Read-only.",
        footer = {"", "Exit: 0 the result matches the evidence, 1 it differs.", "", "  muster exam check"})
public final class ExamCheckCommand extends MusterCommand {

    private static final int DIFFERS = 1;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Result file (default: the newest).")
    private @Nullable Path file;

    @Override
    public Integer call() throws IOException {
        Path result = file == null ? newest() : file;
        ExamRecord exam = read(result);
        List<Grade> found = exam.marks().isEmpty() ? List.of() : regrade(exam);
        if (withoutHints(found).equals(withoutHints(exam.marks()))) {
            stdout().println("%s matches the evidence: %d of %d tasks passed"
                    .formatted(context().shorten(result), exam.passed(), found.size()));
            return Exit.OK;
        }
        for (Grade grade : found) {
            if (!withoutHints(exam.marks()).contains(grade.withoutHint())) {
                stdout().println("%s: the evidence shows: %s. %s"
                        .formatted(grade.task().asks(), grade.passed() ? "passed" : "not passed", grade.why()));
            }
        }
        notice("muster: %s differs from the evidence".formatted(context().shorten(result)));
        return DIFFERS;
    }

    private static List<Grade> withoutHints(List<Grade> grades) {
        return grades.stream().map(Grade::withoutHint).toList();
    }

    private Path newest() throws IOException {
        Path exams = state().exams();
        try (Stream<Path> files = Files.exists(exams) ? Files.list(exams) : Stream.of()) {
            return files.filter(each -> each.toString().endsWith(".json"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new UserException(CliError.NO_EXAM.with(), "muster exam"));
        }
    }

    private static ExamRecord read(Path result) {
        try {
            return Json.read(ExamRecord.class, Files.readString(result));
        } catch (IOException e) {
            throw UserException.usage(CliError.EXAM_UNREADABLE.with(result), Suggestion.of("ls -l %s", result));
        } catch (IllegalArgumentException e) {
            throw UserException.usage(CliError.NOT_AN_EXAM_RESULT.with(result, e.getMessage()), "muster exam check");
        }
    }

    private List<Grade> regrade(ExamRecord exam) throws IOException {
        RunFolder run = state().find(exam.marks().getFirst().run());
        try {
            return Grader.grade(
                    run.evidence(),
                    ServerLogs.read(run.serverLogs()),
                    new CandidateInput(Objects.requireNonNullElse(exam.commands(), List.of()), exam.answers()));
        } catch (IllegalArgumentException e) {
            throw new UserException(CliError.EXAM_EVIDENCE_MISSING.with(e.getMessage()), "muster exam", e);
        }
    }
}
