package muster.cli.status;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.screen.LiveDisplay;
import muster.cli.screen.RoleHistory;
import muster.cli.screen.StatusScreen;
import muster.engine.json.Json;
import muster.engine.run.monitor.ClusterStatus;
import muster.postgres.status.PostgresStatus;
import muster.sites.status.StatusDocument;
import muster.sites.status.StatusSource;
import muster.sites.status.StoreStatuses;
import org.jspecify.annotations.Nullable;

/**
 * Prints the status of one or more sites, once or every second.
 *
 * @param sources the sites
 * @param deadline how long a member may take for each response
 * @param metrics the address on which the status is served as metrics; null if it is not
 */
public record StatusWatch(
        CliContext context,
        StatusFormat format,
        List<StatusSource> sources,
        Duration deadline,
        @Nullable InetSocketAddress metrics) {

    private static final Duration PERIOD = Duration.ofSeconds(1);

    /**
     * Prints the status.
     *
     * @param repeatedly true to print it every second until the user ends it
     * @return the exit code of the last status
     * @throws InterruptedException if this thread is interrupted
     */
    public int show(boolean repeatedly) throws InterruptedException {
        if (!repeatedly) {
            return print(documents(), false);
        }
        try (StatusPage page = metrics == null ? null : new StatusPage(context, metrics)) {
            return format != StatusFormat.json
                            && context.terminal().outStyle().on()
                            && context.terminal().answers()
                    ? redraw(page)
                    : repeat(page);
        }
    }

    private List<StatusDocument> documents() throws InterruptedException {
        List<StatusDocument> documents = new ArrayList<>();
        for (StatusSource source : sources) {
            documents.add(source.read(deadline));
        }
        return documents;
    }

    private int repeat(@Nullable StatusPage page) throws InterruptedException {
        while (true) {
            List<StatusDocument> documents = documents();
            print(documents, true);
            publish(page, documents);
            Thread.sleep(PERIOD);
        }
    }

    /** Redraws the screen in place. When the user ends it, the last status remains on the terminal. */
    private int redraw(@Nullable StatusPage page) throws InterruptedException {
        RoleHistory history = new RoleHistory();
        List<StatusDocument> documents;
        try (LiveDisplay screen = LiveDisplay.open(context.terminal().out())) {
            do {
                documents = documents();
                history.add(roles(documents), LocalTime.now(ZoneId.systemDefault()));
                publish(page, documents);
                screen.show(screens(documents) + "\n" + history.show());
            } while (!screen.ended(PERIOD));
        }
        return print(documents, false);
    }

    private static void publish(@Nullable StatusPage page, List<StatusDocument> documents) {
        if (page != null) {
            page.show(
                    documents.stream()
                            .map(StatusDocument::etcd)
                            .filter(Objects::nonNull)
                            .toList(),
                    documents.stream().flatMap(StatusWatch::servers).toList());
        }
    }

    private static Stream<PostgresStatus> servers(StatusDocument document) {
        return document.postgres().stream()
                .map(StatusDocument.Postgres::servers)
                .filter(Objects::nonNull);
    }

    /** Returns the role of each member and server. With several clusters, a name begins with that of its cluster. */
    private static Map<String, String> roles(List<StatusDocument> documents) {
        Map<String, String> roles = new LinkedHashMap<>();
        long clusters = documents.stream()
                .mapToLong(document -> servers(document).count() + (document.etcd() == null ? 0 : 1))
                .sum();
        for (StatusDocument document : documents) {
            ClusterStatus etcd = document.etcd();
            if (etcd != null) {
                etcd.members().forEach(row -> roles.put(name(clusters, etcd.site(), row.member()), row.role()));
            }
            servers(document)
                    .forEach(postgres -> postgres.servers()
                            .forEach(row -> roles.put(
                                    name(clusters, postgres.site(), row.server()),
                                    row.answers() ? row.state() : "no answer")));
        }
        return roles;
    }

    private static String name(long clusters, String site, String member) {
        return clusters > 1 ? "%s %s".formatted(site, member) : member;
    }

    private String screens(List<StatusDocument> documents) {
        StatusScreen screen = new StatusScreen(context.terminal().outStyle(), format.wide());
        return documents.stream().map(screen::show).collect(Collectors.joining("\n"));
    }

    private int print(List<StatusDocument> documents, boolean repeatedly) {
        Terminal terminal = context.terminal();
        if (format == StatusFormat.json) {
            Object data = documents.size() == 1 ? documents.getFirst() : documents;
            terminal.out().println(repeatedly ? Json.write(data) : Json.writeIndented(data));
        } else {
            terminal.out().print(screens(documents) + (repeatedly ? "\n" : ""));
        }
        return documents.stream().map(StatusDocument::exit).reduce(0, StoreStatuses::worse);
    }
}
