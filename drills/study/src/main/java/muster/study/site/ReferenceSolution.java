package muster.study.site;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.evidence.TypedCommand;
import muster.lab.Lab;
import muster.lab.LabProcess;
import muster.study.error.StudyError;

/** Solves the exam in the lab with the commands that a person could type there. */
public final class ReferenceSolution {

    private static final Duration BETWEEN_TASKS = Duration.ofSeconds(3);
    private static final Duration MEMBER_DOWN = Duration.ofSeconds(8);
    private static final Duration SPLIT_BRAIN = Duration.ofSeconds(6);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Lab lab;
    private final Consumer<TypedCommand> typing;
    private final List<TypedCommand> typed = new ArrayList<>();

    /**
     * @param lab a lab with three etcd members and two PostgreSQL servers
     * @param typing receives each command before it runs
     */
    public ReferenceSolution(Lab lab, Consumer<TypedCommand> typing) {
        this.lab = lab;
        this.typing = typing;
    }

    /**
     * Performs all tasks, which takes about half a minute.
     *
     * @return the commands
     * @throws UserException if one of them fails
     * @throws InterruptedException if this thread is interrupted; the lab then stays as it is
     */
    public List<TypedCommand> perform() throws InterruptedException {
        Thread.sleep(BETWEEN_TASKS);
        // The brackets keep pkill from finding the shell that runs it.
        type("m1", "pkill -KILL -f 'etcd --name=[m]1 '");
        Thread.sleep(MEMBER_DOWN);
        type("m1", "sh \"$SERVER_SCRIPT\" start m1");
        Thread.sleep(BETWEEN_TASKS);

        String primary = isStandby("p1") ? "p2" : "p1";
        type(primary.equals("p1") ? "p2" : "p1", "psql -c 'SELECT pg_promote()'");
        Thread.sleep(SPLIT_BRAIN);
        // It stops the server, keeps a copy of its data, and rewinds it.
        type(primary, "sh \"$SERVER_SCRIPT\" rejoin " + primary);
        Thread.sleep(BETWEEN_TASKS);
        return List.copyOf(typed);
    }

    private boolean isStandby(String server) throws InterruptedException {
        return type(server, "psql -XAtc 'SELECT pg_is_in_recovery()'").equals("t");
    }

    /** Returns what the command prints. */
    private String type(String member, String line) throws InterruptedException {
        announce(member, line);
        LabProcess.Result result = LabProcess.run(lab.shell(member, ShellCommand.of("sh", "-c", line)), LIMIT);
        if (!result.ok()) {
            throw new UserException(
                    StudyError.SOLUTION_COMMAND_FAILED.with(member, line, result.describe()),
                    Suggestion.of("muster lab logs %s", member));
        }
        return result.shell().out().strip();
    }

    private void announce(String place, String line) {
        TypedCommand command = new TypedCommand(Instant.now(), place, line);
        typed.add(command);
        typing.accept(command);
    }
}
