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
import muster.engine.history.Codec;
import muster.engine.run.ClusterStatus;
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
            return print(looks(), false);
        }
        try (StatusPage page = metrics == null ? null : new StatusPage(context, metrics)) {
            return format != StatusFormat.json
                            && context.terminal().outStyle().on()
                            && context.terminal().answers()
                    ? redraw(page)
                    : repeat(page);
        }
    }

    private List<StatusDocument> looks() throws InterruptedException {
        List<StatusDocument> looks = new ArrayList<>();
        for (StatusSource source : sources) {
            looks.add(source.look(deadline));
        }
        return looks;
    }

    private int repeat(@Nullable StatusPage page) throws InterruptedException {
        while (true) {
            List<StatusDocument> looks = looks();
            print(looks, true);
            publish(page, looks);
            Thread.sleep(PERIOD);
        }
    }

    /** Redraws the screen in place. When the user ends it, the last status remains on the terminal. */
    private int redraw(@Nullable StatusPage page) throws InterruptedException {
        RoleHistory history = new RoleHistory();
        List<StatusDocument> looks;
        try (LiveDisplay screen = LiveDisplay.open(context.terminal().out())) {
            do {
                looks = looks();
                history.add(roles(looks), LocalTime.now(ZoneId.systemDefault()));
                publish(page, looks);
                screen.show(screens(looks) + "\n" + history.show());
            } while (!screen.ended(PERIOD));
        }
        return print(looks, false);
    }

    private static void publish(@Nullable StatusPage page, List<StatusDocument> looks) {
        if (page != null) {
            page.show(
                    looks.stream()
                            .map(StatusDocument::etcd)
                            .filter(Objects::nonNull)
                            .toList(),
                    looks.stream().flatMap(StatusWatch::servers).toList());
        }
    }

    private static Stream<PostgresStatus> servers(StatusDocument look) {
        return look.postgres().stream().map(StatusDocument.Postgres::servers).filter(Objects::nonNull);
    }

    /** Returns the role of each member and server. With several clusters, a name begins with that of its cluster. */
    private static Map<String, String> roles(List<StatusDocument> looks) {
        Map<String, String> roles = new LinkedHashMap<>();
        long clusters = looks.stream()
                .mapToLong(look -> servers(look).count() + (look.etcd() == null ? 0 : 1))
                .sum();
        for (StatusDocument look : looks) {
            ClusterStatus etcd = look.etcd();
            if (etcd != null) {
                etcd.members().forEach(row -> roles.put(name(clusters, etcd.site(), row.member()), row.role()));
            }
            servers(look)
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

    private String screens(List<StatusDocument> looks) {
        StatusScreen screen = new StatusScreen(context.terminal().outStyle(), format.wide());
        return looks.stream().map(screen::show).collect(Collectors.joining("\n"));
    }

    private int print(List<StatusDocument> looks, boolean repeatedly) {
        Terminal terminal = context.terminal();
        if (format == StatusFormat.json) {
            Object data = looks.size() == 1 ? looks.getFirst() : looks;
            terminal.out().println(repeatedly ? Codec.write(data) : Codec.writeIndented(data));
        } else {
            terminal.out().print(screens(looks) + (repeatedly ? "\n" : ""));
        }
        terminal.out().flush();
        return looks.stream().map(StatusDocument::exit).reduce(0, StoreStatuses::worse);
    }
}
