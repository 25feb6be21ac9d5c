package muster.sites.recovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import muster.engine.cluster.Shell;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.postgres.connection.ConnectionString;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.salvage.TrialServer;
import muster.postgres.reconcile.standby.DiskSpace;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.standby.StandbySource;
import muster.postgres.reconcile.standby.StandbyState;
import muster.sites.error.SiteError;
import muster.sites.hosts.HostServerScript;
import muster.sites.hosts.UpstreamLogin;
import muster.sites.registry.PlainHosts;

/** Runs the operations on a losing server that an operator installed on a plain host. */
final class HostServerNode implements LosingNode {

    /** How long a starting server may go without progress in its recovery. */
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final int REFUSED = 9;

    private final HostServerScript script;
    private final PostgresAccess access;
    private final Map<Member, PlainHosts.Server> places;
    private final Member loser;
    private final Member winner;
    private final StandbySource source;
    private final Map<Member, UpstreamLogin> logins = new HashMap<>();
    private final Map<Member, ConnectionString> superusers = new HashMap<>();

    /**
     * @param script runs the steps
     * @param access the credentials of a superuser
     * @param places the addresses of all servers
     */
    HostServerNode(
            HostServerScript script,
            PostgresAccess access,
            Map<Member, PlainHosts.Server> places,
            String loser,
            String winner) {
        this.script = script;
        this.access = access;
        this.places = places;
        this.loser = named(loser);
        this.winner = named(winner);
        this.source = new StandbySource(this.winner, access);
    }

    private Member named(String name) {
        return places.keySet().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Also checks all that a later step needs, on the loser and on the standbys that must follow the winner too. */
    @Override
    public String reach() throws InterruptedException {
        check(loser);
        for (Member other : others()) {
            if (strays(other)) {
                check(other);
            }
        }
        return "%s accepts %s for pg_rewind, and %s for replication"
                .formatted(winner.name(), superuser(loser), login(loser).replication());
    }

    private void check(Member server) throws InterruptedException {
        requireSame(winner);
        requireSame(server);
        int port = place(winner).port();
        script.done(server, "check", String.valueOf(place(server).port()), script.fact(winner, port, "bytes"));
        superuser(server);
        login(server);
    }

    /** Requires that ssh and the server's address lead to the same server, if it answers. */
    private void requireSame(Member server) throws InterruptedException {
        Optional<StandbyState> state = StandbyState.ask(server, access);
        if (state.isPresent()
                && !state.get()
                        .process()
                        .equals(script.fact(server, place(server).port(), "process"))) {
            throw new UserException(
                    SiteError.SSH_REACHES_ANOTHER_SERVER.with(
                            server.node(), place(server).url()),
                    Suggestion.of(
                            "correct the entry Host %s in the ssh configuration",
                            SharedHostAccess.host(server.node())));
        }
    }

    private PlainHosts.Server place(Member server) {
        return Objects.requireNonNull(places.get(server));
    }

    private UpstreamLogin login(Member server) throws InterruptedException {
        UpstreamLogin known = logins.get(server);
        if (known == null) {
            known = search().from(server);
            logins.put(server, known);
        }
        return known;
    }

    private ConnectionString superuser(Member server) throws InterruptedException {
        ConnectionString known = superusers.get(server);
        if (known == null) {
            known = search().superuser(server);
            superusers.put(server, known);
        }
        return known;
    }

    private UpstreamLogin.Search search() {
        return new UpstreamLogin.Search(script, access, winner, place(winner), List.copyOf(places.keySet()));
    }

    private List<Member> others() {
        return places.keySet().stream()
                .filter(member -> !member.equals(loser) && !member.equals(winner))
                .toList();
    }

    /** Returns whether a standby answers and does not stream the winner's timeline. */
    private boolean strays(Member other) {
        return StandbyState.ask(other, access)
                .filter(state -> state.recovering() && state.timeline() != source.timeline())
                .isPresent();
    }

    @Override
    public List<DiskSpace> space() throws InterruptedException {
        List<DiskSpace> spaces = new ArrayList<>();
        for (Member member : List.of(loser, winner)) {
            spaces.add(DiskSpace.parse(
                    member.name(),
                    script.done(member, "space", String.valueOf(place(member).port()))));
        }
        return spaces;
    }

    @Override
    public CopySpace copySpace() throws InterruptedException {
        int port = place(loser).port();
        return new CopySpace(
                Long.parseLong(script.fact(loser, port, "bytes")), Long.parseLong(script.fact(loser, port, "free")));
    }

    @Override
    public String stop() throws InterruptedException {
        return script.done(loser, "end");
    }

    @Override
    public String keep(String name) throws InterruptedException {
        return script.done(loser, "keep-as", name);
    }

    @Override
    public String hold() throws InterruptedException {
        String held = script.done(loser, "hold");
        await(loser, StandbyState::recovering);
        return held;
    }

    @Override
    public Attempt rewind(boolean dryRun) throws InterruptedException {
        return rewind(loser, dryRun);
    }

    private Attempt rewind(Member server, boolean dryRun) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(dryRun ? "dry-run" : "run"));
        arguments.addAll(superuser(server).variables());
        Shell.Result result = script.run(server, "rewind-to", arguments);
        if (!result.ok() && result.exit() != REFUSED) {
            throw new ClusterException(SiteError.SCRIPT_FAILED.with(result.errorText()));
        }
        return new Attempt(result.ok(), result.describe());
    }

    @Override
    public String reseed() throws InterruptedException {
        return reseed(loser);
    }

    private String reseed(Member server) throws InterruptedException {
        UpstreamLogin login = login(server);
        source.createSlot(login.slot());
        List<String> arguments = new ArrayList<>(List.of(login.slot()));
        arguments.addAll(login.replication().variables());
        return script.done(server, "copy-of", arguments);
    }

    /** The copy is made from the winner, because standbys often accept no connection for replication. */
    @Override
    public TrialServer trial() {
        return new ServerTrial((verb, arguments) -> {
            List<String> all = new ArrayList<>(arguments);
            if (verb.equals("trial-begin")) {
                check(loser);
                all.add(superuser(loser).get("user"));
                all.addAll(login(loser).replication().variables());
            }
            Shell.Result result = script.run(loser, verb, all);
            if (verb.equals("trial-end")) {
                script.done(loser, "forget");
            }
            return result;
        });
    }

    @Override
    public String follow() throws InterruptedException {
        String kept = script.recorded(loser, "kept");
        StringBuilder text = new StringBuilder(stream(loser));
        for (Member other : others()) {
            text.append("; ").append(rejoin(other, kept.substring(kept.lastIndexOf('/') + 1)));
        }
        script.done(loser, "forget");
        return text.toString();
    }

    private String stream(Member server) throws InterruptedException {
        int timeline = source.timeline();
        if (StandbyState.ask(server, access)
                .filter(state -> state.timeline() == timeline)
                .isPresent()) {
            return "%s streams from %s".formatted(server.name(), winner.name());
        }
        UpstreamLogin login = login(server);
        source.createSlot(login.slot());
        source.checkpoint();
        String started = script.done(server, "standby-of", login.settings());
        await(server, state -> state.timeline() == timeline);
        return "%s, and streams from %s with slot %s".formatted(started, login.replication(), login.slot());
    }

    /**
     * Makes another standby follow the winner. It may have WAL of the loser's branch, but no rows that the loser did not have. A standby
     * whose data is copied already was interrupted in this method.
     */
    private String rejoin(Member other, String kept) throws InterruptedException {
        try {
            if (!strays(other) && script.recorded(other, "kept").isEmpty()) {
                return StandbyState.ask(other, access).isPresent()
                        ? "%s follows %s".formatted(other.name(), winner.name())
                        : "%s does not answer and was not changed".formatted(other.name());
            }
        } catch (ClusterException e) {
            return "%s cannot be reached and was not changed: %s".formatted(other.name(), e.getMessage());
        }
        check(other);
        script.done(other, "end");
        script.done(other, "keep-as", kept);
        if (!rewind(other, false).done()) {
            reseed(other);
        }
        String streams = stream(other);
        script.done(other, "forget");
        return streams;
    }

    /** Waits until a server that was started reaches a state. Fails if it ends, or if its recovery makes no progress. */
    private void await(Member server, Predicate<StandbyState> wanted) throws InterruptedException {
        String progress = "";
        long giveUp = System.nanoTime() + WAIT_LIMIT.toNanos();
        while (true) {
            Optional<StandbyState> state = StandbyState.ask(server, access);
            if (state.filter(wanted).isPresent()) {
                return;
            }
            String now = script.done(server, "runs");
            if (!now.equals(progress)) {
                progress = now;
                giveUp = System.nanoTime() + WAIT_LIMIT.toNanos();
            }
            if (System.nanoTime() > giveUp) {
                throw new ClusterException(SiteError.SERVER_NOT_STARTED.with(
                        server.name(), progress.isEmpty() ? "it does not answer" : progress));
            }
            Thread.sleep(PAUSE);
        }
    }
}
