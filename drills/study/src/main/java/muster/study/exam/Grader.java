package muster.study.exam;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.history.Evidence;
import muster.engine.history.ServerLog;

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
    public static List<Grade> grade(Evidence evidence, List<ServerLog> logs) {
        Evidence etcd = evidence.secondary().stream()
                .filter(secondary -> secondary.facts().store().equals("etcd"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s did not observe etcd".formatted(evidence.facts().run())));
        EtcdTasks members = new EtcdTasks(etcd, logs);
        PostgresTasks servers = new PostgresTasks(evidence);
        return Stream.of(ExamTask.values())
                .map(task -> {
                    TaskFinding finding = switch (task) {
                        case KILL_MEMBER -> members.kill();
                        case OBSERVE_QUORUM -> members.quorum();
                        case SPLIT_BRAIN -> servers.split();
                        case RECOVER -> servers.recovery(etcd);
                    };
                    return new Grade(
                            task,
                            finding.passed(),
                            finding.why(),
                            evidence.facts().run());
                })
                .toList();
    }
}
