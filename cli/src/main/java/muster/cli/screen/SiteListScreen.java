package muster.cli.screen;

import java.util.List;
import java.util.Objects;
import muster.kubernetes.status.KnownNode;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;

/** Shows the sites that the operator has added. */
public final class SiteListScreen {

    private static final int COLUMN = 13;

    private final Style style;

    /** @param style the style of the text */
    public SiteListScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print for all sites. */
    public String list(List<SiteEntry> sites) {
        if (sites.isEmpty()) {
            return "No site is registered yet: muster site add NAME --kubeconfig FILE --context NAME\n";
        }
        TextTable table = new TextTable(false, false, false, false).row("site", "what", "access", "faults allowed");
        for (SiteEntry site : sites) {
            table.row(
                    site.name(),
                    what(site),
                    site.accessKind(),
                    site.allowance() == null
                            ? "nothing"
                            : Objects.requireNonNull(site.allowance()).describe());
        }
        return String.join("\n", table.lines()) + "\n";
    }

    /** Returns the text to print for one site. */
    public String show(SiteEntry site, List<KnownNode> nodes) {
        StringBuilder screen = new StringBuilder(style.strong(site.name())).append("\n\n");
        PlainHosts hosts = site.hosts();
        if (hosts == null) {
            line(screen, "kubeconfig", Objects.requireNonNullElse(site.kubeconfig(), ""));
            line(screen, "context", Objects.requireNonNullElse(site.context(), ""));
        }
        line(screen, "access", accessKind(site));
        line(
                screen,
                "allowed",
                site.allowance() == null
                        ? "no faults allowed (muster site allow %s)".formatted(site.name())
                        : Objects.requireNonNull(site.allowance()).describe());
        site.keptProbes()
                .forEach(probe -> line(
                        screen, "probe", probe + (probe.application() == null ? "" : " for " + probe.application())));
        if (hosts != null) {
            screen.append('\n');
            hosts(hosts).forEach(row -> screen.append(row).append('\n'));
        }
        if (!nodes.isEmpty()) {
            screen.append('\n');
            TextTable table = new TextTable(false, false, false, false).row("node", "role", "address", "etcd member");
            nodes.forEach(node -> table.row(
                    node.name(),
                    node.server() ? "server" : "agent",
                    Objects.requireNonNullElse(node.address(), ""),
                    Objects.requireNonNullElse(node.member(), "")));
            table.lines().forEach(row -> screen.append(row).append('\n'));
        }
        return screen.toString();
    }

    private static String what(SiteEntry site) {
        PlainHosts hosts = site.hosts();
        return hosts == null ? "context " + site.context() : hosts.describe();
    }

    private static List<String> hosts(PlainHosts hosts) {
        TextTable table = new TextTable(false, false, false).row("host", "unit", "client address");
        hosts.etcd().forEach(each -> table.row(each.node(), hosts.etcdUnit(), route(each)));
        hosts.postgres().forEach(each -> table.row(each.node(), hosts.postgresUnit(), each.url()));
        return table.lines();
    }

    private static String route(PlainHosts.Server server) {
        return server.inner() == null ? server.url() : server.url() + " (ssh tunnel)";
    }

    private static String accessKind(SiteEntry site) {
        return switch (site.accessKind()) {
            case "ssh" -> "ssh -F %s NODE".formatted(site.ssh());
            case "agent" -> "the node agent, through the API";
            default -> "no access to its nodes";
        };
    }

    private static void line(StringBuilder screen, String label, String text) {
        screen.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }
}
