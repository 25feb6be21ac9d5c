package muster.sites.hosts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.HostFailoverDrill;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.site.HostPreparation;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.ServerManager;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;

/** Checks whether a drill can inject its faults into the PostgreSQL servers of plain hosts, and prepares these hosts for it. */
public final class PostgresFaultHosts implements HostPreparation {

    /** A slow disk copies this much in a second. The data is copied twice: to keep it, and from the new primary. */
    private static final long BYTES_A_SECOND = 20L << 20;

    private final Drill drill;
    private final String site;
    private final Map<Member, PlainHosts.Server> places = new LinkedHashMap<>();
    private final PostgresAccess access;

    /**
     * Contacts no server yet.
     *
     * @param drill a drill with faults
     * @param site the site's name
     * @param members the servers
     * @param hosts their addresses, in the same order
     * @param access the credentials of a superuser
     */
    public PostgresFaultHosts(
            Drill drill, String site, List<Member> members, List<PlainHosts.Server> hosts, PostgresAccess access) {
        this.drill = drill;
        this.site = site;
        this.access = access;
        for (int i = 0; i < hosts.size(); i++) {
            places.put(members.get(i), hosts.get(i));
        }
    }

    /**
     * Checks whether PostgreSQL servers on plain hosts can run a drill. Contacts no server.
     *
     * @param servers the number of servers
     * @throws UserException if they cannot
     */
    public static void requirePossible(Drill drill, String site, int servers) {
        Optional<String> obstacle = HostFailoverDrill.promotes(drill) && servers != 2
                ? Optional.of("promotes a standby; on plain hosts, that needs exactly 2 PostgreSQL servers, not %d"
                        .formatted(servers))
                : HostFailoverDrill.obstacle(drill);
        obstacle.ifPresent(why -> {
            throw new UserException(
                    SiteError.NO_HOST_FOR_FAULT.with(drill.name(), why),
                    Suggestion.of("muster drills --site %s, or in the lab: muster run %s", site, drill.name()));
        });
    }

    /**
     * Checks all servers. Read-only.
     *
     * @param hosts a site with the servers
     * @return how long it may take to replace the data of a former primary; zero if the drill promotes no standby
     * @throws UserException if something else manages a server, or if systemd could not start it again
     */
    public Duration require(Site hosts) throws InterruptedException {
        long most = 0;
        for (Map.Entry<Member, PlainHosts.Server> each : places.entrySet()) {
            Member server = each.getKey();
            Optional<ServerManager> manager = HostManagers.find(
                    hosts.shell(server.node()), server, each.getValue().port(), access);
            if (manager.isPresent()) {
                throw refusal(HostManagers.describe(server, manager.get()));
            }
            Shell.Result suits = script(hosts).run(each.getKey(), "supports-faults", List.of(port(each.getValue())));
            if (!suits.ok()) {
                throw refusal(suits.errorText());
            }
            String text = suits.out().strip();
            most = Math.max(most, Long.parseLong(text.substring(text.lastIndexOf(' ') + 1)));
        }
        return HostFailoverDrill.promotes(drill) ? Duration.ofSeconds(2 * most / BYTES_A_SECOND) : Duration.ZERO;
    }

    private UserException refusal(String why) {
        return new UserException(
                SiteError.HOST_REFUSES_FAULT.with(why),
                Suggestion.of("muster observe --store postgres --site %s, which injects no fault", site));
    }

    /**
     * {@inheritDoc}
     *
     * <p>Records the login of the server at every other one, so that its host can find a new primary without Muster.
     */
    @Override
    public void prepare(Site hosts, String node) throws InterruptedException {
        for (Member server : places.keySet()) {
            if (server.node().equals(node)) {
                prepare(script(hosts), server);
            }
        }
    }

    private void prepare(HostServerScript script, Member server) throws InterruptedException {
        script.done(server, "remember", port(place(server)));
        for (Member other : places.keySet()) {
            if (other.equals(server)) {
                continue;
            }
            if (HostFailoverDrill.promotes(drill)) {
                script.done(
                        server,
                        "check",
                        port(place(server)),
                        script.fact(other, place(other).port(), "bytes"));
            }
            UpstreamLogin login = new UpstreamLogin.Search(
                            script, access, other, place(other), List.copyOf(places.keySet()))
                    .from(server);
            List<String> words =
                    new ArrayList<>(List.of(other.name(), login.slot(), String.join("\n", login.settings())));
            words.addAll(login.replication().variables());
            script.done(server, "peer", words);
        }
    }

    private HostServerScript script(Site hosts) {
        return new HostServerScript(hosts, ShellCommand.of("muster", "run", drill.name(), "--site", site));
    }

    private PlainHosts.Server place(Member server) {
        return Objects.requireNonNull(places.get(server));
    }

    private static String port(PlainHosts.Server server) {
        return String.valueOf(server.port());
    }
}
