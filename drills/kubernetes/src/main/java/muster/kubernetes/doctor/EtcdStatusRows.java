package muster.kubernetes.doctor;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.command.Suggestion;
import muster.engine.run.monitor.ClusterStatus;

/** Passes the findings of etcd's status on to {@code doctor}, so that both commands advise the same. */
record EtcdStatusRows(ClusterStatus etcd) {

    /** The findings that the rows on members, learners and alarms report. */
    private static final Set<String> IN_OTHER_ROWS = Set.of(
            "no-quorum",
            "not-serving",
            "member-down",
            "no-leader",
            "catching-up",
            "never-started",
            "other-cluster",
            "database-full",
            "corrupt",
            "error",
            "learner",
            "reads-denied");

    /** Returns the command that shows the steps, with their conditions and costs. */
    Suggestion status() {
        return Suggestion.of("muster status --site %s", etcd.site());
    }

    List<SiteFinding> others() {
        return etcd.findings().stream()
                .filter(finding -> !IN_OTHER_ROWS.contains(finding.code()))
                .map(finding -> new SiteFinding(
                        "etcd",
                        finding.code().replace('-', ' '),
                        !finding.harmful(),
                        finding.message(),
                        Objects.requireNonNullElse(finding.next(), status().text())))
                .toList();
    }
}
