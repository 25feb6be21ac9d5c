package muster.cli.screen;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import muster.engine.check.Quantities;
import muster.engine.member.Timers;
import muster.engine.run.monitor.ClusterStatus;
import org.jspecify.annotations.Nullable;

/** Describes an etcd cluster. */
final class EtcdSection {

    private EtcdSection() {}

    /** @param wide true to show the members' ids and addresses instead of their progress */
    static StatusSection of(ClusterStatus status, boolean wide) {
        String summary = status.quorumLost() ? withLoudHeadline(status.summary()) : status.summary();
        StatusSection section = new StatusSection(name(status), summary, status.exit());
        status.findings().stream()
                .filter(ClusterStatus.Finding::harmful)
                .forEach(finding -> section.problem(finding.message()));
        status.findings().stream()
                .filter(finding -> !finding.harmful() && finding.next() != null)
                .forEach(finding -> section.warning(finding.message()));
        status.missed().forEach(section::notChecked);
        status.next().forEach(section::next);
        status.lastResorts().forEach(section::lastResort);
        section.table(wide ? addresses(status) : progress(status));
        section.detail("raft", status.raft());
        section.detail("served", status.served());
        status.localReads().forEach(text -> section.detail("reads", text));
        status.findings().stream()
                .filter(finding -> !finding.harmful() && finding.next() == null)
                .forEach(finding -> section.detail("note", finding.message()));
        section.notExamined(status.notExamined());
        return section;
    }

    /** Capitalizes what stands before the colon, if there is one. */
    private static String withLoudHeadline(String summary) {
        int end = summary.indexOf(':') + 1;
        return summary.substring(0, end).toUpperCase(Locale.ROOT) + summary.substring(end);
    }

    private static String name(ClusterStatus status) {
        return "%s · %s %s%s%s"
                .formatted(
                        status.site(),
                        status.store(),
                        status.version(),
                        status.votersKnown()
                                ? " · " + Quantities.count(status.quorum().voters(), "voter")
                                : "",
                        timers(status.timers()));
    }

    private static String timers(@Nullable Timers timers) {
        return timers == null
                ? ""
                : " · %d/%d ms"
                        .formatted(
                                timers.heartbeat().toMillis(), timers.election().toMillis());
    }

    private static List<String> progress(ClusterStatus status) {
        TextTable table = new TextTable(false, false, true, true, true, true, true, true)
                .row("member", "role", "term", "index", "lag", "database", "asked", "age");
        for (ClusterStatus.Row row : status.members()) {
            table.row(
                    row.member(),
                    row.role(),
                    row.term() == null ? "" : Long.toString(row.term()),
                    row.index() == null ? "" : grouped(row.index()),
                    lag(row, status),
                    row.databaseBytes() == null ? "" : "%.1f MB".formatted(row.databaseBytes() / 1e6),
                    row.askedNanos() == null ? "" : "%.1f ms".formatted(row.askedNanos() / 1e6),
                    row.ageNanos() == null ? "" : "%.1f s".formatted(row.ageNanos() / 1e9));
        }
        return table.lines();
    }

    private static List<String> addresses(ClusterStatus status) {
        TextTable table =
                new TextTable(false, false, false, false, false).row("member", "role", "version", "id", "address");
        for (ClusterStatus.Row row : status.members()) {
            table.row(
                    row.member(),
                    row.role(),
                    Objects.requireNonNullElse(row.version(), ""),
                    Objects.requireNonNullElse(row.id(), ""),
                    row.endpoint());
        }
        return table.lines();
    }

    private static String lag(ClusterStatus.Row row, ClusterStatus status) {
        if (row.answers() && row.member().equals(status.leader())) {
            return "–";
        }
        @Nullable Long lag = row.lag();
        return lag == null ? (row.answers() ? "?" : "") : grouped(lag);
    }

    private static String grouped(long number) {
        return "%,d".formatted(number).replace(',', ' ');
    }
}
