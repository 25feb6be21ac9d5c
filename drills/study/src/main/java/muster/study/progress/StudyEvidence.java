package muster.study.progress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.member.StoreKind;
import muster.study.exam.ExamRecord;
import muster.study.exam.Exercise;
import muster.study.exam.ExerciseResult;
import muster.study.history.HistoryFiles;
import muster.study.history.PastRun;
import muster.study.history.RunHistory;

/**
 * All that can complete an item of the study plan.
 *
 * @param runs the runs whose checks were decided, the oldest first
 * @param builds when the person passed the build part of the exit test; the reference solution does not count
 * @param exercises the passed essays and whiteboard exercises, the oldest first
 * @param rings when the person's own hash rings passed, the oldest first
 * @param pages the pages that the person has written
 */
public record StudyEvidence(
        List<PastRun> runs,
        List<Instant> builds,
        List<ExerciseResult> exercises,
        List<Instant> rings,
        StudyPages pages) {

    private static final int LAST_DECIDED_EXIT = 1;

    /**
     * Reads the state directory and the person's own folders.
     *
     * @param notCounted receives a sentence for each file of Muster that cannot be understood
     */
    public static StudyEvidence read(StateFolder state, List<Path> notes, Consumer<String> notCounted)
            throws IOException {
        RunHistory history = HistoryFiles.read(state, Instant.now());
        List<Instant> builds = new ArrayList<>();
        for (ExamRecord exam : history.exams()) {
            if (exam.exit() == 0 && !exam.marks().isEmpty() && !unattended(state, exam)) {
                builds.add(exam.ended());
            }
        }
        return new StudyEvidence(
                history.drills().stream()
                        .flatMap(drill -> drill.runs().stream())
                        .filter(run -> run.exit() <= LAST_DECIDED_EXIT && run.excluded() == null)
                        .sorted(Comparator.comparing(PastRun::started))
                        .toList(),
                builds.stream().sorted().toList(),
                ExerciseResult.readAll(state.exams(), notCounted).stream()
                        .filter(ExerciseResult::passed)
                        .toList(),
                StoredRings.passed(state, notCounted),
                StudyPages.in(
                        Stream.concat(
                                        Stream.of(
                                                state.logs(), state.decisions(), state.runbooks(), state.comparisons()),
                                        notes.stream())
                                .toList(),
                        notCounted));
    }

    private static boolean unattended(StateFolder state, ExamRecord exam) throws IOException {
        Path command =
                new RunFolder(state.runs().resolve(exam.marks().getFirst().run())).command();
        return Files.exists(command) && Files.readString(command).contains("--unattended");
    }

    /** Describes the runs of some drills, each with its date. */
    List<String> runsOf(List<String> drills) {
        return runs.stream()
                .filter(run -> drills.contains(run.drill()))
                .map(run -> dated(run.drill(), run.started()))
                .distinct()
                .toList();
    }

    /** Describes the runs of a drill in which the person's own program passed every check. */
    List<String> passedByOwnProgram(String drill) {
        return runs.stream()
                .filter(run -> run.drill().equals(drill)
                        && run.exit() == 0
                        && !run.servers().contains(StoreKind.REFERENCE))
                .map(run -> dated(run.drill(), run.started()))
                .distinct()
                .toList();
    }

    /** Describes the passed runs of the person's own hash ring. */
    List<String> passedRings() {
        return rings.stream().map(ended -> dated("node ring", ended)).distinct().toList();
    }

    /** Describes the newest passed build part. */
    Optional<String> build() {
        return builds.reversed().stream().findFirst().map(ended -> dated("build", ended));
    }

    /** If all of some exercises are passed, describes them by a name and the date of the newest result. */
    Optional<String> passed(String name, List<Exercise> needed) {
        List<String> ids = needed.stream().map(Exercise::id).toList();
        return exercises.stream().map(ExerciseResult::exercise).toList().containsAll(ids)
                ? exercises.reversed().stream()
                        .filter(result -> ids.contains(result.exercise()))
                        .findFirst()
                        .map(result -> dated(name, result.ended()))
                : Optional.empty();
    }

    private static String dated(String what, Instant when) {
        return "%s, %s".formatted(what, LocalDate.ofInstant(when, ZoneOffset.UTC));
    }
}
