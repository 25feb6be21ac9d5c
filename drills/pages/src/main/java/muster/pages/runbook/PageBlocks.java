package muster.pages.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import muster.engine.member.StoreKind;

/**
 * The code blocks of a drill's page for one kind of site.
 *
 * <p>Each block of Mitigate and Verify, and each one that writes, is a subshell that begins with a guard. A guard or a command that fails ends the
 * block, and leaves the reader's shell open. The blocks of the first five minutes only read and have no guard: they find out which server has
 * which role.
 */
public final class PageBlocks {

    /** A part of a page that has commands. Recordings use these names. */
    public enum Part {
        first,
        mitigate,
        verify
    }

    private static final String NO_COMMAND = "no command";

    private static final Pattern IN_POD =
            Pattern.compile("\\$POD\\b|\\b(?:run_sql|is_primary|is_standby|is_streaming|require_unmanaged)\\b");

    private final Runbook runbook;
    private final boolean postgres;
    private final boolean pods;
    private final SiteCommands commands;

    /** The PostgreSQL server that is the primary when the incident is over. */
    private final Where source;

    /** The PostgreSQL server that follows the source when the incident is over. */
    private final Where joiner;

    public PageBlocks(Drill drill, SiteKind kind) {
        runbook = drill.runbook();
        postgres = drill.kind().service() == StoreKind.Service.POSTGRES;
        pods = postgres && kind == SiteKind.k3s;
        commands = new SiteCommands(pods ? List.of("k3s", "pods") : List.of(kind.name()));
        List<Where> named = runbook.mitigate().stream().map(RunbookStep::where).toList();
        if (named.contains(Where.WINNER) || named.contains(Where.LOSER)) {
            source = Where.WINNER;
            joiner = Where.LOSER;
        } else if (named.contains(Where.NEW_PRIMARY)
                || named.contains(Where.OLD_PRIMARY)
                || runbook.mitigate().stream().anyMatch(step -> step.command().contains("pg_promote"))) {
            source = Where.NEW_PRIMARY;
            joiner = Where.OLD_PRIMARY;
        } else {
            source = Where.PRIMARY;
            joiner = Where.STANDBY;
        }
    }

    /** Returns the block that sets the variables and functions of all others; empty if they need none. */
    String setup() {
        String used = Stream.of(Part.values())
                .flatMap(part -> steps(part).stream().map(step -> block(part, step)))
                .collect(Collectors.joining("\n"));
        String definitions = commands.definitions(used, names());
        return definitions.isEmpty() ? "" : PageCommand.SETUP + "\n" + definitions;
    }

    List<RunbookStep> steps(Part part) {
        return switch (part) {
            case first -> runbook.first();
            case mitigate -> runbook.mitigate();
            case verify -> runbook.verify();
        };
    }

    /** Returns the sentence that stands in place of a block, if this kind of site has no command for the step. */
    Optional<String> excuse(RunbookStep step) {
        return commands.effect(step.command())
                .filter(NO_COMMAND::equals)
                .map(_ -> commands.fill(step.command(), Map.of()));
    }

    /** Returns the command of a step without heading and guard; empty if it has none. */
    public String command(Part part, RunbookStep step) {
        return excuse(step).isPresent()
                ? ""
                : commands.fill(step.command(), names()).strip();
    }

    /** Returns the block of a step; empty if it has no command. */
    String block(Part part, RunbookStep step) {
        String command = command(part, step);
        if (command.isEmpty()) {
            return "";
        }
        Where role = role(part, step.where());
        boolean inPod = pods && IN_POD.matcher(command).find();
        boolean everyPod = inPod && (role == Where.EACH || role == Where.ANY);
        if (everyPod) {
            command = "for POD in \"%s\" \"%s\"; do\n%s\ndone".formatted(variable(joiner), variable(source), command);
        }
        if (part == Part.first && !step.changes()) {
            return "# %s\n%s%s"
                    .formatted(
                            everyPod ? PageCommand.place(Where.ANY) : PageCommand.place(step.where()),
                            inPod && !everyPod ? "POD=%s\n".formatted(variable(role)) : "",
                            command);
        }
        String effect =
                commands.effect(step.command()).orElse(step.changes() ? PageCommand.CHANGES : PageCommand.READS);
        Guard guard = pods ? podGuard(role, inPod && !everyPod, command) : hostGuard(role);
        List<String> lines = new ArrayList<>(List.of("# %s; %s".formatted(effect, guard.place()), "( set -e"));
        lines.add(guard.text());
        for (Where other : List.of(source, joiner)) {
            if (postgres && command.contains(variable(other)) && !guard.text().contains(required(other))) {
                lines.add(": " + required(other));
            }
        }
        lines.addAll(List.of(command, ")"));
        return String.join("\n", lines);
    }

    /** Where a block runs, in words, and the lines that make sure of it. */
    private record Guard(String place, String text) {}

    private Guard hostGuard(Where role) {
        String all = postgres ? required(joiner) + " " + required(source) : "${SERVERS:?}";
        return switch (role) {
            case ANY, EACH -> new Guard(PageCommand.place(role), "only_on " + all);
            case OTHERS ->
                new Guard(
                        PageCommand.place(role),
                        "only_on %s\n! is_here \"${SURVIVOR:?}\" || refuse \"wrong server: this is the survivor\""
                                .formatted(all));
            // Several servers can be affected. this_server finds a server only by its entry in SERVERS.
            case MEMBER -> new Guard("on $MEMBER", "only_on ${MEMBER:?}\nonly_on " + all);
            case SURVIVOR -> new Guard("on $SURVIVOR", "only_on %s\nonly_on %s".formatted(required(role), all));
            default -> new Guard("on " + variable(role), "only_on " + required(role));
        };
    }

    private static Guard podGuard(Where role, boolean inPod, String command) {
        if (inPod) {
            return new Guard("with kubectl, in the pod " + variable(role), "use_pod " + required(role));
        }
        return role == Where.ANY || command.startsWith("kubectl ")
                ? new Guard("with kubectl", "kubectl get namespace \"${NAMESPACE:?}\" >/dev/null")
                : new Guard("on $NODE", "only_on \"${NODE:?}\"");
    }

    /** Returns the page's name for a server. "The primary" is another server after a promotion than before it. */
    private Where role(Part part, Where where) {
        if (!postgres) {
            return where;
        }
        boolean swapped = source != Where.PRIMARY && part != Part.verify;
        return switch (where) {
            case PRIMARY -> swapped ? joiner : source;
            case STANDBY -> swapped ? source : joiner;
            case MEMBER -> source == Where.PRIMARY ? source : joiner;
            case OLD_PRIMARY, LOSER -> joiner;
            case NEW_PRIMARY, WINNER -> source;
            case ANY, EACH, SURVIVOR, OTHERS -> where;
        };
    }

    private Map<String, String> names() {
        return Map.of("source", variable(source), "joiner", variable(joiner));
    }

    private static String variable(Where role) {
        return "$" + role.name();
    }

    private static String required(Where role) {
        return "\"${%s:?}\"".formatted(role.name());
    }
}
