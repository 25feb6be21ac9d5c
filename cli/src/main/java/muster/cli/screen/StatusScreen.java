package muster.cli.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.run.monitor.ClusterStatus;
import muster.sites.status.StatusDocument;

/** Shows the status of any site: what its nodes report, and then each store. */
public final class StatusScreen {

    private final Style style;
    private final boolean wide;

    /**
     * @param style the style of the text
     * @param wide true to show the etcd members' ids and addresses
     */
    public StatusScreen(Style style, boolean wide) {
        this.style = style;
        this.wide = wide;
    }

    /** Returns the text to print. */
    public String show(StatusDocument status) {
        List<StatusSection> sections = new ArrayList<>();
        NodesSection.of(status).ifPresent(sections::add);
        ClusterStatus etcd = status.etcd();
        if (etcd != null) {
            sections.add(EtcdSection.of(etcd, wide));
        }
        status.postgres().forEach(postgres -> sections.add(PostgresSection.of(postgres)));
        return sections.stream().map(section -> section.text(style)).collect(Collectors.joining("\n"));
    }
}
