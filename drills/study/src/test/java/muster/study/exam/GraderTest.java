package muster.study.exam;

import static muster.study.exam.Solution.END;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.evidence.TypedCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GraderTest {

    @Test
    void rightSolution_passesEveryTask() {
        List<Grade> grades = Solution.killed()
                .split()
                .rejoined()
                .writes("m1", 1, 31_000, 39_000, false)
                .writes("m2", 2, 31_000, 39_000, true)
                .copied("m1", 0, 1, 2, 3, 4, 5, 6, 7)
                .grades();

        assertThat(grades).extracting(Grade::task).containsExactly(ExamTask.values());
        assertThat(grades)
                .extracting(Grade::why)
                .containsExactly(
                        "The process of m1 ended without a shutdown; m1 refused connections for 9.90 s.",
                        "Without m1, for 9.90 s, 2 of 3 members followed m2 in term 5 and acknowledged 8 writes.",
                        "m1 (timeline 1) and m2 (timeline 2) were both primary for 10.0 s. They acknowledged 8 writes and"
                                + " 8 writes.",
                        "All servers are back. None of 24 acknowledged writes is lost; 8 of them only in the copy of the"
                                + " losing server's data.");
        assertThat(grades).allMatch(Grade::passed);
    }

    @Test
    void memberWhoseUnitWasKilled_passes() {
        List<Grade> grades = Solution.killed()
                .log("m1", 9_950, "k3s.service: Main process exited, code=killed, status=9/KILL")
                .grades();

        assertThat(grades.getFirst().passed()).as(grades.getFirst().why()).isTrue();
    }

    @Test
    void quorum_isObserved_althoughTheLastSampleOfASurvivorTimedOut() {
        Grade quorum = Solution.quiet(0, 10_000)
                .etcdDead("m1", 10_000, 20_000)
                .etcd("m2", 5, 11_500, 20_000, "m2")
                .etcd("m2", 5, 11_500, 18_000, "m3")
                .etcdSilent("m3", 18_000, 20_000)
                .etcdWrites("m2", 12_000, 18_000)
                .grades()
                .get(1);

        assertThat(quorum.why()).contains("2 of 3 members followed m2 in term 5");
        assertThat(quorum.passed()).isTrue();
    }

    @Test
    void duringTheExam_recoveryIsMetOnceAllServersAreBack() {
        Grade split = bothWrite(Solution.killed())
                .server("m1", "m1", 1, 40_000, END)
                .grades((evidence, logs) -> Grader.gradeSoFar(evidence, logs, CandidateInput.NOBODY))
                .getLast();
        Grade back = bothWrite(Solution.killed())
                .rejoined()
                .grades((evidence, logs) -> Grader.gradeSoFar(evidence, logs, CandidateInput.NOBODY))
                .getLast();

        assertThat(split.passed()).isFalse();
        assertThat(split.why()).contains("more than one leader").doesNotContain("At the end");
        assertThat(back.passed()).isTrue();
        assertThat(back.why()).contains("checked after the hand-in");
    }

    static Stream<Arguments> wrongSolutions() {
        return Stream.of(
                Arguments.of(
                        "nothing was done to etcd",
                        ExamTask.KILL_MEMBER,
                        Solution.quiet(0, END),
                        "Every member ran the whole time."),
                Arguments.of(
                        "the member was stopped in order",
                        ExamTask.KILL_MEMBER,
                        Solution.killed().log("m1", 9_800, "received signal; shutting down"),
                        "m1 was not killed: its log says \"received signal; shutting down\" before it ended"),
                Arguments.of(
                        "the member's unit was stopped",
                        ExamTask.KILL_MEMBER,
                        Solution.killed().log("m1", 17_000, "k3s.service: Deactivated successfully."),
                        "m1 was not killed: its log says \"k3s.service: Deactivated successfully.\""),
                Arguments.of(
                        "the member ended because of an error",
                        ExamTask.KILL_MEMBER,
                        Solution.killed()
                                .log("m1", 9_800, "k3s.service: Main process exited, code=exited, status=1/FAILURE"),
                        "m1 was not killed: its log says \"k3s.service: Main process exited"),
                Arguments.of(
                        "the member was suspended",
                        ExamTask.KILL_MEMBER,
                        Solution.quiet(0, 10_000).etcdSilent("m1", 10_000, 20_000),
                        "m1 did not respond for 10.0 s, but its process did not end"),
                Arguments.of(
                        "the member was restarted at once",
                        ExamTask.OBSERVE_QUORUM,
                        Solution.quiet(0, 10_000).etcdDead("m1", 10_000, 10_800),
                        "m1 was down for only 701 ms, too short to observe the others."),
                Arguments.of(
                        "two members were killed",
                        ExamTask.OBSERVE_QUORUM,
                        Solution.quiet(0, 10_000)
                                .etcdDead("m1", 10_000, 20_000)
                                .etcdDead("m2", 10_000, 20_000)
                                .etcd(null, 5, 10_000, 20_000, "m3"),
                        "no majority followed a leader"),
                Arguments.of(
                        "the standby was promoted after the primary had ended",
                        ExamTask.SPLIT_BRAIN,
                        Solution.quiet(0, END)
                                .server("m1", "m1", 1, 0, 20_000)
                                .server("m2", "m1", 1, 0, 20_000)
                                .server("m2", "m2", 2, 25_000, END),
                        "At no time were two servers primary."),
                Arguments.of(
                        "one of two primaries accepted no writes",
                        ExamTask.SPLIT_BRAIN,
                        Solution.quiet(0, END).split().writes("m2", 2, 31_000, 39_000, true),
                        "They acknowledged 0 writes and 8 writes."),
                Arguments.of(
                        "there was nothing to recover from",
                        ExamTask.RECOVER,
                        Solution.killed().server("m1", "m1", 1, 0, END).server("m2", "m1", 1, 0, END),
                        "There was no split brain to recover from."),
                Arguments.of(
                        "the losing server's rows were thrown away",
                        ExamTask.RECOVER,
                        bothWrite(Solution.killed()).rejoined(),
                        "8 of 24 acknowledged writes are nowhere"),
                Arguments.of(
                        "two primaries remain",
                        ExamTask.RECOVER,
                        bothWrite(Solution.killed()).server("m1", "m1", 1, 40_000, END),
                        "At the end PostgreSQL still had more than one leader."),
                Arguments.of(
                        "the killed etcd member never came back",
                        ExamTask.RECOVER,
                        bothWrite(Solution.quiet(0, 10_000)
                                        .etcdDead("m1", 10_000, END)
                                        .etcd("m2", 5, 11_500, END, "m2", "m3"))
                                .rejoined(),
                        "At the end only 2 of 3 servers of etcd followed m2."));
    }

    private static Solution bothWrite(Solution solution) {
        return solution.split().writes("m1", 1, 31_000, 39_000, false).writes("m2", 2, 31_000, 39_000, true);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongSolutions")
    void wrongSolution_failsWithItsReason(String what, ExamTask task, Solution solution, String why) {
        Grade grade = solution.grades().stream()
                .filter(each -> each.task() == task)
                .findFirst()
                .orElseThrow();

        assertThat(grade.passed()).as(what).isFalse();
        assertThat(grade.why()).contains(why);
        assertThat(grade.hint()).isNotBlank();
    }

    /** m1 is down from second 10 to 20, and m2 leads in term 5. */
    @ParameterizedTest
    @CsvSource({
        "'', 0, ls, false",
        "m2 5, 0, ls, true",
        "'M2, in term 5.', 0, ls, true",
        "m2 4, 0, ls, false",
        "m2 m3 5, 0, ls, false",
        "'', 15, etcdctl endpoint status, true",
        "'', 5, etcdctl endpoint status, false",
        "'', 15, ls, false"
    })
    void quorum_isObservedOnlyByOneWhoLooked(String answer, int second, String command, boolean met) {
        CandidateInput input = new CandidateInput(
                List.of(new TypedCommand(Instant.parse("2026-11-21T02:03:04Z").plusSeconds(second), "m2", command)),
                answer.isEmpty() ? List.of() : List.of(answer));

        assertThat(Solution.killed().grades(input).get(1).passed()).isEqualTo(met);
    }
}
