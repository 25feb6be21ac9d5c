package muster.cli.screen;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.storage.ByteSize;
import muster.kubernetes.postgres.PostgresPod;
import muster.postgres.status.PostgresFinding;
import muster.postgres.status.PostgresStatus;
import muster.postgres.status.Reachability;
import muster.sites.status.StatusDocument;
import org.jspecify.annotations.Nullable;

/** Describes a PostgreSQL cluster: what its servers report, and what Kubernetes and a manager report about its pods. */
final class PostgresSection {

    private PostgresSection() {}

    static StatusSection of(StatusDocument.Postgres cluster) {
        PostgresStatus servers = cluster.servers();
        StatusSection section = servers == null
                ? new StatusSection(cluster.name() + " · PostgreSQL", "its servers were not queried", 2)
                : new StatusSection(
                        name(servers), servers.summary(), cluster.findings().isEmpty() ? servers.exit() : 1);
        cluster.findings().forEach(section::problem);
        if (servers != null) {
            findings(section, servers.findings());
        }
        cluster.notChecked().forEach(section::notChecked);
        if (servers != null) {
            section.table(table(servers));
        }
        section.table(pods(cluster.pods()));
        if (servers != null) {
            details(section, servers);
        }
        if (cluster.manager() != null) {
            section.detail(
                    "manager",
                    cluster.primary() == null
                            ? cluster.manager()
                            : "%s names %s as the primary".formatted(cluster.manager(), cluster.primary()));
        }
        cluster.notes().forEach(text -> section.detail("manager", text));
        return section;
    }

    private static String name(PostgresStatus status) {
        long servers = status.servers().stream()
                .filter(row -> row.sameAs() == null && row.contact() != Reachability.POOLER)
                .count();
        return "%s · PostgreSQL %s · %d %s"
                .formatted(status.site(), status.version(), servers, servers == 1 ? "server" : "servers");
    }

    /** Adds each finding with its step. Findings with the same step share it. */
    private static void findings(StatusSection section, List<PostgresFinding> findings) {
        for (int i = 0; i < findings.size(); i++) {
            PostgresFinding finding = findings.get(i);
            switch (finding.kind().severity()) {
                case PROBLEM -> section.problem(finding.message());
                case NOT_CHECKED -> section.notChecked(finding.message());
                case WARNING -> section.warning(finding.message());
                case NOTE -> section.detail("note", finding.message());
            }
            String next = finding.next();
            boolean shared = i + 1 < findings.size()
                    && Objects.equals(next, findings.get(i + 1).next());
            if (next != null && (!shared || finding.lastResort() != null)) {
                section.next(next);
            }
            if (finding.lastResort() != null) {
                section.lastResort(finding.lastResort());
            }
        }
    }

    private static void details(StatusSection section, PostgresStatus status) {
        if (status.fork() != null) {
            section.detail("fork", status.fork());
        }
        status.servers().stream()
                .filter(row -> !row.answers() && row.ageNanos() != null)
                .forEach(row -> section.detail(
                        row.server(), "last heard %.1f s ago".formatted(Objects.requireNonNull(row.ageNanos()) / 1e9)));
        section.detail("streams", status.streams());
        section.detail("commits", status.commits());
        section.detail("tolerates", status.tolerates());
        String slots = status.servers().stream()
                .filter(row -> !row.slots().isEmpty())
                .map(row -> "at %s: %s".formatted(row.server(), String.join(", ", row.slots())))
                .collect(Collectors.joining("; "));
        section.detail("slots", slots.isEmpty() ? "none" : slots);
        List<String> systems = status.servers().stream()
                .map(PostgresStatus.Row::systemIdentifier)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        section.detail("system", systems.isEmpty() ? "unknown" : String.join(", ", systems));
        section.notExamined(status.notExamined());
    }

    /** Returns the table. If the names are long, leaves out the last columns, so that it fits the width of all output. */
    private static List<String> table(PostgresStatus status) {
        return Stream.of(8, 7)
                .map(columns -> table(status, columns))
                .filter(lines -> lines.stream().allMatch(line -> line.length() <= Paragraph.COLUMNS))
                .findFirst()
                .orElseGet(() -> table(status, 6));
    }

    private static List<String> table(PostgresStatus status, int columns) {
        boolean split = status.fork() != null;
        TextTable table = new TextTable(
                Arrays.copyOf(new boolean[] {false, false, true, true, true, false, true, true}, columns));
        String distance = split ? "past the fork" : "lag";
        row(table, columns, "server", "role", "timeline", "LSN", distance, "sync", "clients", "asked");
        for (PostgresStatus.Row row : status.servers()) {
            row(
                    table,
                    columns,
                    row.server(),
                    row.answers() ? row.state() : row.contact().describe(),
                    row.timeline() == null ? "" : Integer.toString(row.timeline()),
                    Objects.requireNonNullElse(row.lsn(), ""),
                    split ? bytes(row.pastForkBytes()) : lag(row),
                    Objects.requireNonNullElse(row.sync(), row.answers() ? "–" : ""),
                    row.clients() == null ? "" : Integer.toString(row.clients()),
                    "%.1f ms".formatted(row.askedNanos() / 1e6));
        }
        return table.lines();
    }

    private static void row(TextTable table, int columns, String... cells) {
        table.row(Arrays.copyOf(cells, columns));
    }

    private static String lag(PostgresStatus.Row row) {
        if (!row.answers()) {
            return "";
        }
        if (row.state().equals("primary")) {
            return "–";
        }
        if (row.lagBytes() == null) {
            return "?";
        }
        String bytes = bytes(row.lagBytes());
        return row.lagSeconds() == null ? bytes : "%s, %.1f s".formatted(bytes, row.lagSeconds());
    }

    private static String bytes(@Nullable Long bytes) {
        return bytes == null ? "–" : ByteSize.describe(bytes);
    }

    private static List<String> pods(List<PostgresPod> pods) {
        if (pods.isEmpty()) {
            return List.of();
        }
        TextTable table = new TextTable(false, false, false, false, true, false)
                .row("pod", "node", "ready", "phase", "restarts", "label");
        for (PostgresPod pod : pods) {
            table.row(
                    pod.name(),
                    Objects.requireNonNullElse(pod.node(), "none"),
                    pod.ready() ? "yes" : "no",
                    pod.phase(),
                    Integer.toString(pod.restarts()),
                    Objects.requireNonNullElse(pod.role(), "–"));
        }
        return table.lines();
    }
}
