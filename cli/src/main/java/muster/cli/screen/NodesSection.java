package muster.cli.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.engine.check.Quantities;
import muster.kubernetes.status.SiteStatus;
import muster.sites.status.StatusDocument;
import org.jspecify.annotations.Nullable;

/** Describes the nodes of a site, and what concerns more than one store. */
final class NodesSection {

    /** Ages of at least two minutes are shown in minutes. Hours and days work in the same way. */
    private static final long SHORT = 120;

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    private NodesSection() {}

    /** Returns an empty value if only the stores were asked. */
    static Optional<StatusSection> of(StatusDocument status) {
        StatusDocument.K3s k3s = status.k3s();
        boolean empty = status.nodes().isEmpty()
                && status.findings().isEmpty()
                && status.missed().isEmpty();
        if (k3s == null && empty) {
            return Optional.empty();
        }
        StatusSection section = k3s == null ? hosts(status) : cluster(status, k3s);
        status.findings().forEach(section::problem);
        status.warnings().forEach(section::warning);
        status.missed().forEach(section::notChecked);
        status.next().forEach(section::next);
        section.table(k3s == null ? units(status.nodes()) : nodes(status.nodes()));
        if (k3s != null) {
            section.table(leases(k3s.leases()));
            section.detail(
                    "API",
                    k3s.server() == null
                            ? "context %s; no server answers".formatted(k3s.context())
                            : "context %s, answered by %s".formatted(k3s.context(), k3s.server()));
            section.detail("datastore", k3s.datastore().description());
            section.detail("tolerates", k3s.tolerance());
        }
        status.sharedNodes().forEach(text -> section.detail("shared node", text));
        section.notExamined(status.notExamined());
        return Optional.of(section);
    }

    private static StatusSection cluster(StatusDocument status, StatusDocument.K3s k3s) {
        String name = "%s · %s · %s · %s"
                .formatted(
                        status.site(),
                        k3s.version() == null ? "K3s" : product(k3s.version()),
                        Quantities.count(status.nodes().size(), "node"),
                        k3s.datastore().title());
        return new StatusSection(name, k3s.summary(), status.exit());
    }

    /** Returns the product's name and version. K3s adds its own name to the version of Kubernetes. */
    private static String product(String version) {
        return (version.contains("+k3s") ? "K3s " : "Kubernetes ") + version;
    }

    private static StatusSection hosts(StatusDocument status) {
        String name = status.site() + " · plain hosts";
        if (!status.findings().isEmpty()) {
            return new StatusSection(name, Quantities.count(status.findings().size(), "problem"), 1);
        }
        return status.missed().isEmpty()
                ? new StatusSection(name, "every unit is active", 0)
                : new StatusSection(name, "not all checked", 2);
    }

    private static List<String> units(List<StatusDocument.Node> nodes) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        TextTable table =
                new TextTable(false, false, false, true, true).row("host", "unit", "state", "process", "restarts");
        for (StatusDocument.Node row : nodes) {
            table.row(
                    row.node(),
                    row.unit(),
                    Objects.requireNonNullElse(row.state(), "?"),
                    row.process() == null ? "–" : Long.toString(row.process()),
                    row.restarts() == null ? "" : Long.toString(row.restarts()));
        }
        return table.lines();
    }

    private static List<String> nodes(List<StatusDocument.Node> nodes) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        TextTable table = new TextTable(false, false, false, true, false, true, false, false)
                .row("node", "role", "ready", "heard", "k3s", "restarts", "etcd member", "voter, reported");
        for (StatusDocument.Node row : nodes) {
            boolean server = row.unit().equals(StatusDocument.Node.SERVER);
            table.row(
                    row.node(),
                    server ? "server" : "agent",
                    ready(row.ready()),
                    row.heartbeatSeconds() == null ? "?" : age(row.heartbeatSeconds()),
                    server ? Objects.requireNonNullElse(row.state(), "?") : "",
                    row.restarts() == null ? "" : Long.toString(row.restarts()),
                    Objects.requireNonNullElse(row.member(), server ? "–" : ""),
                    voter(row.voter()));
        }
        return table.lines();
    }

    private static String ready(@Nullable String status) {
        return switch (status) {
            case "True" -> "yes";
            case "False" -> "NO";
            case null -> "?";
            default -> "UNKNOWN";
        };
    }

    /** Describes the membership that the node last reported, and when. This does not show that the member is alive. */
    private static String voter(SiteStatus.@Nullable VoterRow voter) {
        if (voter == null) {
            return "";
        }
        String acknowledgement = voter.ageSeconds() == null ? "some time ago" : age(voter.ageSeconds()) + " ago";
        return "%s, %s".formatted(voter.status().equals("True") ? "yes" : "no", acknowledgement);
    }

    private static List<String> leases(List<SiteStatus.LeaseRow> leases) {
        TextTable table = new TextTable(false, false, true, true, true)
                .row("lease", "holder", "renewed", "held for", "transitions");
        List<SiteStatus.LeaseRow> servers = new ArrayList<>();
        for (SiteStatus.LeaseRow row : leases) {
            if (row.lease().startsWith("apiserver-")) {
                servers.add(row);
                continue;
            }
            table.row(
                    row.lease(),
                    Objects.requireNonNullElse(row.node(), "nobody"),
                    row.renewedSeconds() == null ? "?" : age(row.renewedSeconds()),
                    row.heldSeconds() == null ? "?" : age(row.heldSeconds()),
                    Integer.toString(row.transitions()));
        }
        if (!servers.isEmpty()) {
            long alive = servers.stream().filter(row -> !row.expired()).count();
            table.row("apiserver-…", "%d of %d in time".formatted(alive, servers.size()));
        }
        return leases.isEmpty() ? List.of() : table.lines();
    }

    private static String age(long seconds) {
        if (seconds < SHORT) {
            return seconds + " s";
        }
        if (seconds < 2 * HOUR) {
            return seconds / MINUTE + " min";
        }
        return seconds < 2 * DAY ? seconds / HOUR + " h" : seconds / DAY + " d";
    }
}
