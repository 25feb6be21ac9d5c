package muster.cli.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.cli.context.CliContext;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.lab.Lab;
import muster.lab.LabProcess;
import muster.pages.runbook.PageCommand;

/** Runs commands of a runbook page for the lab, each on the server that the page names. */
public final class PageCommandRunner {

    private static final Duration DEADLINE = Duration.ofSeconds(15);

    /** An etcd member without a quorum takes half a minute to stop. */
    private static final Duration CHANGE_DEADLINE = Duration.ofSeconds(60);

    private static final Pattern MEMBER = Pattern.compile("\\b(?:[mp][123]\\b|198\\.18\\.1\\.[123](?=:2379/))");

    private static final Pattern POSTGRES = Pattern.compile("psql|pg_|\\bp[12]\\b");

    private static final int KILLED = 124;

    private final CliContext context;
    private final Lab lab;
    private final String setup;

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param lab the lab
     * @param page all commands of the page, of which those that set variables precede every other one
     */
    public PageCommandRunner(CliContext context, Lab lab, List<PageCommand> page) {
        this.context = context;
        this.lab = lab;
        this.setup = PageCommand.setup(page);
    }

    /**
     * Runs a command.
     *
     * @param command the command
     * @param roles the servers that have the roles of m1, m2, p1 and p2 on the page at this moment
     * @return its exit code and output; exit code 124 if it was killed after 15 s, or after 60 s if it changes the cluster
     */
    public Shell.Result run(PageCommand command, Map<String, String> roles) throws InterruptedException {
        String text = text(command, roles);
        ShellCommand script =
                ShellCommand.of("env", "MUSTER_STATE_HOME=" + context.state().path(), "sh", "-c", setup + text);
        List<Shell.Result> results = new ArrayList<>();
        for (String node : nodes(command)) {
            results.add(run(roles.getOrDefault(node, node), script, command.changes() ? CHANGE_DEADLINE : DEADLINE));
        }
        return results.size() == 1
                ? results.getFirst()
                : new Shell.Result(
                        results.stream().mapToInt(Shell.Result::exit).max().orElseThrow(),
                        results.stream().map(Shell.Result::out).collect(Collectors.joining()),
                        results.stream().map(Shell.Result::err).collect(Collectors.joining()));
    }

    /** Returns the command with the servers that have the page's roles. */
    static String text(PageCommand command, Map<String, String> roles) {
        return MEMBER.matcher(command.text())
                .replaceAll(name -> name.group().startsWith("198")
                        ? "198.18.1." + roles.getOrDefault("m1", "m1").substring(1)
                        : roles.getOrDefault(name.group(), name.group()));
    }

    private Shell.Result run(String member, ShellCommand script, Duration deadline) throws InterruptedException {
        LabProcess.Result result = LabProcess.run(lab.shell(member, script), deadline);
        return result.inTime()
                ? result.shell()
                : new Shell.Result(KILLED, result.shell().out(), result.shell().err());
    }

    private static List<String> nodes(PageCommand command) {
        boolean postgres = POSTGRES.matcher(command.text()).find();
        return switch (command.where()) {
            case PRIMARY -> List.of("p1");
            case STANDBY -> List.of("p2");
            case MEMBER -> List.of(postgres ? "p1" : "m1");
            case EACH -> postgres ? List.of("p1", "p2") : List.of("m1");
            case ANY -> List.of("m2");
        };
    }
}
