package muster.study.exam;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ServerLog;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.pages.runbook.SiteKind;

/** Grades an exam from the evidence of its run. A pure function: the same evidence always yields the same grades. */
public final class Grader {

    private Grader() {}

    /**
     * Grades every task.
     *
     * @param evidence the evidence of a run on PostgreSQL that also observed etcd
     * @param logs the servers' log messages during the run
     * @return one grade for each task, in order
     * @throws IllegalArgumentException if the run did not observe etcd
     */
    public static List<Grade> grade(Evidence evidence, List<ServerLog> logs, CandidateInput input) {
        return grade(evidence, logs, input, true);
    }

    /** Like {@link #grade}, for an exam that goes on. The recovery counts once all servers are back, because no write is read back yet. */
    public static List<Grade> gradeSoFar(Evidence evidence, List<ServerLog> logs, CandidateInput input) {
        return grade(evidence, logs, input, false);
    }

    /** Returns the members whose logs the grades depend on: those of etcd whose process has ended. */
    public static List<String> logsNeeded(Evidence evidence) {
        return evidence.secondary().stream()
                .flatMap(etcd -> MemberOutage.of(etcd, StatusSample.ConnectionRefused.class).stream())
                .map(MemberOutage::member)
                .distinct()
                .toList();
    }

    private static List<Grade> grade(Evidence evidence, List<ServerLog> logs, CandidateInput input, boolean ended) {
        Evidence etcd = evidence.secondary().stream()
                .filter(secondary -> secondary.facts().kind() == StoreKind.ETCD)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s did not observe etcd".formatted(evidence.facts().run())));
        EtcdTasks members = new EtcdTasks(etcd, logs);
        PostgresTasks servers = new PostgresTasks(evidence);
        return Stream.of(ExamTask.values())
                .map(task -> {
                    TaskFinding finding = switch (task) {
                        case KILL_MEMBER -> members.kill();
                        case OBSERVE_QUORUM -> members.quorum(input);
                        case SPLIT_BRAIN -> servers.split();
                        case RECOVER -> ended ? servers.recovery(etcd) : servers.recoverySoFar(etcd);
                    };
                    return new Grade(
                            task,
                            finding.passed(),
                            finding.why(),
                            evidence.facts().run(),
                            finding.passed()
                                    ? null
                                    : task.hint(evidence.facts().site().equals(SiteKind.lab.name())));
                })
                .toList();
    }
}
