package muster.study.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.evidence.StateFolder;
import muster.lab.Lab;
import muster.lab.LabProcess;
import muster.pages.runbook.PageCommand;

/** Runs commands of a runbook page for the lab, each on the server that the page names. */
public final class PageCommandRunner {

    private static final Duration DEADLINE = Duration.ofSeconds(15);

    /** Longer than the longest wait in a block. */
    private static final Duration CHANGE_DEADLINE = Duration.ofMinutes(6);

    /** The name of a server, or its address. The list of all endpoints stays as it is. */
    private static final Pattern MEMBER =
            Pattern.compile("\\b(?:[mp][123]\\b|198\\.18\\.1\\.(2?)([123])(?=:2379/|\\s))");

    private static final Pattern POSTGRES = Pattern.compile("psql|\\bpg_|\\bp[12]\\b");

    private static final int KILLED = 124;

    private final StateFolder state;
    private final Lab lab;
    private final String setup;
    private final boolean postgres;

    /**
     * @param state the state folder, for the page's calls of Muster
     * @param lab the lab
     * @param page all commands of the page, of which those that set variables precede every other one
     */
    public PageCommandRunner(StateFolder state, Lab lab, List<PageCommand> page) {
        this.state = state;
        this.lab = lab;
        this.setup = PageCommand.setup(page);
        this.postgres = page.stream()
                .anyMatch(command -> POSTGRES.matcher(command.text()).find());
    }

    /**
     * Runs a command.
     *
     * @param command the command
     * @param roles the servers that have the roles of m1, m2, p1 and p2 on the page at this moment
     * @return its exit code and output; exit code 124 if it was killed after 15 s, or after 6 minutes if it writes or verifies
     */
    public Shell.Result run(PageCommand command, Map<String, String> roles) throws InterruptedException {
        Map<String, String> servers = servers(command, roles);
        ShellCommand script = ShellCommand.of(
                "env", "MUSTER_STATE_HOME=" + state.path(), "sh", "-c", rename(setup + command.text(), servers));
        List<Shell.Result> results = new ArrayList<>();
        for (String node : nodes(command)) {
            results.add(run(
                    servers.getOrDefault(node, node),
                    script,
                    command.changes() || command.verifies() ? CHANGE_DEADLINE : DEADLINE));
        }
        return results.size() == 1
                ? results.getFirst()
                : new Shell.Result(
                        results.stream().mapToInt(Shell.Result::exit).max().orElseThrow(),
                        results.stream().map(Shell.Result::out).collect(Collectors.joining()),
                        results.stream().map(Shell.Result::err).collect(Collectors.joining()));
    }

    /** Returns the command with the servers that have the page's roles. */
    public String text(PageCommand command, Map<String, String> roles) {
        return rename(command.text(), servers(command, roles));
    }

    /** Returns the variables of the page, without its functions, with the servers that have the page's roles. */
    public List<String> variables(Map<String, String> roles) {
        return rename(setup, roles)
                .lines()
                .filter(line -> line.startsWith("export ") && line.contains("="))
                .toList();
    }

    /** On a page that promotes p2, p2 is the primary when the recovery is verified. */
    private Map<String, String> servers(PageCommand command, Map<String, String> roles) {
        boolean promoted =
                command.verifies() && (setup.contains("export NEW_PRIMARY=") || setup.contains("export WINNER="));
        return promoted ? Map.of("p1", roles.getOrDefault("p2", "p2"), "p2", roles.getOrDefault("p1", "p1")) : roles;
    }

    private static String rename(String text, Map<String, String> roles) {
        return MEMBER.matcher(text).replaceAll(found -> {
            if (found.group(2) == null) {
                return roles.getOrDefault(found.group(), found.group());
            }
            String name = (found.group(1).isEmpty() ? "m" : "p") + found.group(2);
            return "198.18.1." + found.group(1) + roles.getOrDefault(name, name).substring(1);
        });
    }

    private Shell.Result run(String member, ShellCommand script, Duration deadline) throws InterruptedException {
        LabProcess.Result result = LabProcess.run(lab.shell(member, script), deadline);
        return result.inTime()
                ? result.shell()
                : new Shell.Result(KILLED, result.shell().out(), result.shell().err());
    }

    private List<String> nodes(PageCommand command) {
        return switch (command.where()) {
            case PRIMARY, OLD_PRIMARY, LOSER -> List.of("p1");
            case STANDBY, NEW_PRIMARY, WINNER -> List.of("p2");
            case MEMBER -> List.of(postgres ? "p1" : "m1");
            case EACH -> postgres ? List.of("p1", "p2") : List.of("m1", "m2", "m3");
            case OTHERS -> List.of("m1", "m3");
            case ANY, SURVIVOR -> List.of(postgres ? "p2" : "m2");
        };
    }
}
