package muster.kubernetes.site;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.kubernetes.error.KubernetesError;

/**
 * Promotes a standby on a plain host. First, every other server confirms that it is down or a standby. From then on, a former primary does not start
 * as a primary again before it has looked for the new one. So Muster can be killed at any time.
 */
final class HostPromotion implements Procedure {

    private static final Duration CONFIRMS = Duration.ofSeconds(5);
    private static final Duration PROMOTES = Duration.ofSeconds(30);

    private static final String ALLOW = "allow-promotion";

    private final Member standby;
    private final List<Member> others;
    private final BiFunction<String, Member, ShellCommand> commands;

    /** @param commands creates the command for a verb of {@code host-postgres.sh} on a server */
    HostPromotion(Member standby, List<Member> others, BiFunction<String, Member, ShellCommand> commands) {
        this.standby = standby;
        this.others = List.copyOf(others);
        this.commands = commands;
    }

    @Override
    public String script() {
        return Stream.concat(others.stream().map(other -> line(ALLOW, other)), Stream.of(line("promote", standby)))
                .collect(Collectors.joining("\n"));
    }

    private String line(String verb, Member member) {
        return "%s: %s".formatted(member.node(), commands.apply(verb, member));
    }

    @Override
    public String perform(Guards session, ProgressListener listener) throws InterruptedException {
        for (Member other : others) {
            step(ALLOW, other, CONFIRMS, session, listener);
        }
        return step("promote", standby, PROMOTES, session, listener);
    }

    private String step(String verb, Member member, Duration limit, Guards session, ProgressListener listener)
            throws InterruptedException {
        listener.begins(verb, member.name());
        Shell.Result result = session.run(member.node(), commands.apply(verb, member), limit);
        if (!result.ok()) {
            throw new ClusterException(KubernetesError.SCRIPT_FAILED.with(result.errorText()));
        }
        listener.done(result.describe());
        return result.describe();
    }

    @Override
    public Optional<String> left() {
        return Optional.empty();
    }
}
