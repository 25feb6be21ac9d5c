package muster.study.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.drill.RunbookStep;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.pages.runbook.PageCommand;
import muster.sites.OpenCluster;
import muster.study.error.StudyError;

/** The nodes of a site that the operator has added, for the commands of a page. They run as root. */
public final class SitePageServers implements PageServers {

    private static final int SECONDS = 15;

    /** A block of Verify waits up to three minutes for a server, and then says which one is missing. */
    private static final int VERIFY_SECONDS = 240;

    /** As for ssh, which an operator would use. */
    private static final int UNREACHABLE = 255;

    private static final Pattern ROLES =
            Pattern.compile("(?m)^export (MEMBER|SURVIVOR|(?:OLD_|NEW_)?PRIMARY|STANDBY|WINNER|LOSER)=(?= )");

    private final OpenCluster cluster;
    private final List<PageCommand> page;

    /**
     * @param cluster the site with its store
     * @param page all commands of the page
     * @throws UserException if the page has words that only the operator can replace
     */
    public SitePageServers(OpenCluster cluster, List<PageCommand> page) {
        this.cluster = cluster;
        this.page = page;
        for (PageCommand command : page) {
            if (!command.changes() && command.hasExample()) {
                throw new UserException(
                        StudyError.PAGE_NEEDS_VALUES.with(command.text()),
                        "follow that page by hand; muster runbook DRILL --site NAME prints it");
            }
        }
    }

    /**
     * Runs the commands that verify a recovery before any fault: on every node, or on the one with the role that the page names.
     *
     * @throws UserException if one fails, because then its output during a fault would prove nothing
     */
    public void requireWorking() throws InterruptedException {
        List<String> nodes = order(leader());
        for (PageCommand command : PageCommand.reading(page, true)) {
            for (String node : command.where() == RunbookStep.Where.ANY ? nodes : places(command, nodes)) {
                Shell.Result result = run(node, command);
                if (!result.ok()) {
                    throw new UserException(
                            StudyError.PAGE_COMMAND_FAILS.with(node, command.text(), result.errorText()),
                            Suggestion.of(
                                    "muster status --site %s", cluster.site().name()));
                }
            }
        }
    }

    /** Returns the name of the leader or primary; empty if there is none, or more than one. */
    public List<String> leader() throws InterruptedException {
        LeadershipView view = cluster.status();
        return view.leadership() instanceof LeadershipView.AgreedLeader agreed ? List.of(agreed.leader()) : List.of();
    }

    /** Returns all nodes, beginning with those of these members. */
    private List<String> order(List<String> first) {
        List<Member> members = cluster.site().members();
        return Stream.concat(
                        members.stream().filter(member -> first.contains(member.name())),
                        members.stream().filter(member -> !first.contains(member.name())))
                .map(Member::node)
                .toList();
    }

    @Override
    public PageShell during(List<String> members) {
        return shell(members);
    }

    @Override
    public PageShell healthy() throws InterruptedException {
        return shell(leader());
    }

    /** Returns a shell for which these members are those in question. */
    private PageShell shell(List<String> first) {
        List<String> nodes = order(first);
        return command -> {
            List<Shell.Result> results = new ArrayList<>();
            List<String> places = places(command, nodes);
            for (String node : places) {
                Shell.Result result = run(node, command);
                results.add(
                        places.size() == 1
                                ? result
                                : new Shell.Result(
                                        result.exit(), "%s:\n%s".formatted(node, result.out()), result.err()));
            }
            return new Shell.Result(
                    results.stream().mapToInt(Shell.Result::exit).max().orElseThrow(),
                    results.stream().map(Shell.Result::out).collect(Collectors.joining()),
                    results.stream().map(Shell.Result::err).collect(Collectors.joining()));
        };
    }

    private static List<String> places(PageCommand command, List<String> nodes) {
        List<String> first = List.of(nodes.getFirst());
        List<String> second = List.of(nodes.get(Math.min(1, nodes.size() - 1)));
        return switch (command.where()) {
            case MEMBER, PRIMARY -> first;
            case STANDBY -> second;
            // After the recovery, the nodes begin with the server that was promoted.
            case OLD_PRIMARY, LOSER -> command.verifies() ? second : first;
            case NEW_PRIMARY, WINNER -> command.verifies() ? first : second;
            case EACH -> nodes.stream().sorted().toList();
            case OTHERS -> nodes.subList(0, nodes.size() - 1);
            case ANY, SURVIVOR -> List.of(nodes.getLast());
        };
    }

    private Shell.Result run(String node, PageCommand command) throws InterruptedException {
        // The node was chosen by the role that the block names, so it is the value of that role's variable.
        String setup = ROLES.matcher(PageCommand.setup(page)).replaceAll("export $1=\"\\$(hostname)\"");
        String text = setup + command.text();
        int seconds = command.verifies() ? VERIFY_SECONDS : SECONDS;
        try {
            return cluster.site()
                    .shell(node)
                    .run(
                            ShellCommand.of("timeout", Integer.toString(seconds), "sh", "-c", text),
                            Duration.ofSeconds(seconds + 5L));
        } catch (ClusterException e) {
            // A fault can cut off access to its node. The operator sees the same.
            return new Shell.Result(UNREACHABLE, "", e.getMessage() + "\n");
        }
    }
}
