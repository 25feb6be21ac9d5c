package muster.cli.schedule;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.flags.BackupFlags;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.sites.SiteDrills;
import muster.sites.error.SiteError;
import picocli.CommandLine;

/** Refuses, when a job is added, what would otherwise fail or wait for ever at its first run. */
public final class JobArguments {
    private static final Set<String> COMMANDS = Set.of("backup verify", "status", "doctor", "impact", "run");
    private static final List<String> ATTENDED = List.of("--watch", "--keep", "--help");

    private JobArguments() {}

    /**
     * Returns the words of a valid job, without a leading {@code muster}.
     *
     * @param root the root command with all others
     */
    public static List<String> require(CliContext context, CommandLine root, List<String> typed) {
        List<String> words =
                typed.stream().dropWhile(word -> word.matches("(.*/)?muster")).toList();
        String command =
                words.stream().limit(words.indexOf("backup") == 0 ? 2 : 1).collect(Collectors.joining(" "));
        if (!COMMANDS.contains(command)) {
            throw refusal(command);
        }
        CliContext own =
                new CliContext(context.state(), context.home(), context.terminal(), context.environment(), words);
        CommandLine.ParseResult parsed = root.getSubcommands()
                .getOrDefault(words.getFirst(), root)
                .parseArgs(words.stream().skip(1).toArray(String[]::new));
        CommandLine.ParseResult last = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        ATTENDED.stream().filter(last::hasMatchedOption).findFirst().ifPresent(option -> {
            throw refusal(command + " " + option);
        });
        for (CommandLine.Model.CommandSpec mixin : last.commandSpec().mixins().values()) {
            if (mixin.userObject() instanceof BackupFlags flags) {
                flags.request(own);
            }
        }
        List<String> sites =
                last.hasMatchedOption("--site") ? last.matchedOption("--site").stringValues() : List.of();
        sites.stream()
                .filter(site -> !site.equals("lab"))
                .forEach(context.sites().registry()::requireKnown);
        if (command.equals("run")) {
            requireAllowed(
                    context,
                    context.drills().find(last.matchedPositionalValue(0, "")).drill(),
                    sites);
        }
        return words;
    }

    /** Nodes and hours are checked by the run itself. */
    private static void requireAllowed(CliContext context, Drill drill, List<String> sites) {
        if (sites.isEmpty()) {
            SiteDrills.requireLab("run", drill);
        }
        for (String site : sites) {
            if (context.sites().registry().find(site).allowance() == null
                    || !SiteDrills.of(context.sites(), site).test(drill)) {
                throw new UserException(
                        SiteError.DRILLS_NOT_ALLOWED.with("%s does not allow %s".formatted(site, drill.name())),
                        Suggestion.of("muster site allow %1$s; muster drills --site %1$s", site));
            }
        }
    }

    private static UserException refusal(String command) {
        return UserException.usage(
                CliError.NOT_FOR_A_SCHEDULE.with(command),
                "after --, name one of: backup verify, status, doctor, impact, run DRILL");
    }
}
