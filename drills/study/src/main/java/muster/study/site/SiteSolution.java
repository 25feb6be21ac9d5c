package muster.study.site;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.evidence.TypedCommand;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.sites.OpenCluster;
import muster.study.error.StudyError;

/** Solves the exam on a K3s site with the commands that a person could type on its nodes and in its pods. */
public final class SiteSolution {

    private static final Duration BETWEEN_TASKS = Duration.ofSeconds(3);
    private static final Duration MEMBER_DOWN = Duration.ofSeconds(8);
    private static final Duration SPLIT_BRAIN = Duration.ofSeconds(6);

    /** A rejoining server copies and rewinds its data. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(2);

    private static final Duration HEALTHY_WITHIN = Duration.ofMinutes(2);

    private static final ShellCommand KILL =
            ShellCommand.script("kill -KILL \"$(systemctl show --property=MainPID --value k3s)\"");
    private static final ShellCommand STAY_DOWN = ShellCommand.of("systemctl", "stop", "k3s");
    private static final ShellCommand START = ShellCommand.of("systemctl", "start", "--no-block", "k3s");

    private final ExamSite site;
    private final Consumer<TypedCommand> typing;

    /**
     * @param site the site
     * @param typing receives each command before it runs
     */
    public SiteSolution(ExamSite site, Consumer<TypedCommand> typing) {
        this.site = site;
        this.typing = typing;
    }

    /**
     * Performs all tasks, which takes about a minute.
     *
     * @throws UserException if one of them fails
     * @throws ClusterException if a node cannot be reached
     * @throws InterruptedException if this thread is interrupted; the site then stays as it is
     */
    public void perform() throws InterruptedException {
        Thread.sleep(BETWEEN_TASKS);
        Member follower = find(site.etcd(), StatusSample.Role.FOLLOWER);
        type(follower, KILL);
        type(follower, STAY_DOWN);
        Thread.sleep(MEMBER_DOWN);
        type(follower, START);
        awaitHealthy();
        Thread.sleep(BETWEEN_TASKS);

        Member primary = find(site.postgres(), StatusSample.Role.LEADER);
        Member standby = find(site.postgres(), StatusSample.Role.FOLLOWER);
        order(standby, "promote", new ResolvedAction.Promote(standby));
        Thread.sleep(SPLIT_BRAIN);
        order(primary, "rejoin", new ResolvedAction.Rejoin(primary));
        awaitHealthy();
        Thread.sleep(BETWEEN_TASKS);
    }

    private static Member find(OpenCluster cluster, StatusSample.Role role) throws InterruptedException {
        String name = cluster.status().states().entrySet().stream()
                .filter(state -> state.getValue().role() == role)
                .map(state -> state.getKey())
                .findFirst()
                .orElseThrow(() -> new ClusterException(
                        StudyError.NO_TARGET.with(cluster.store().name(), role)));
        return cluster.site().members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Runs a command on a member's node. */
    private void type(Member member, ShellCommand command) throws InterruptedException {
        typing.accept(new TypedCommand(Instant.now(), member.name(), command.text()));
        run(site.etcd(), member, command);
    }

    /** Runs a verb of the server's own script in its container. */
    private void order(Member server, String verb, ResolvedAction action) throws InterruptedException {
        typing.accept(new TypedCommand(
                Instant.now(), server.name(), "sh /muster/server.sh %s %s".formatted(verb, server.name())));
        run(site.postgres(), server, site.postgres().site().script(action));
    }

    private static void run(OpenCluster cluster, Member member, ShellCommand command) throws InterruptedException {
        Shell.Result result = cluster.site().shell(member.node()).run(command, COMMAND_LIMIT);
        if (!result.ok()) {
            throw new UserException(
                    StudyError.COMMAND_FAILED.with(member.name(), result.describe()),
                    Suggestion.of("muster status --site %s", cluster.site().name()));
        }
    }

    private void awaitHealthy() throws InterruptedException {
        Optional<ExamSite.Problem> problem = site.awaitHealthy(HEALTHY_WITHIN);
        if (problem.isPresent()) {
            throw new UserException(
                    StudyError.SERVERS_NOT_RECOVERED.with(problem.get().text()),
                    problem.get().next());
        }
    }
}
