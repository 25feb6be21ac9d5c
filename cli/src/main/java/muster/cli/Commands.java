package muster.cli;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import muster.cli.command.AdrCheckCommand;
import muster.cli.command.AdrCommand;
import muster.cli.command.AlertsCommand;
import muster.cli.command.CompareCommand;
import muster.cli.command.CompletionCommand;
import muster.cli.command.DoctorCommand;
import muster.cli.command.DrillsCommand;
import muster.cli.command.ExamArticulateCommand;
import muster.cli.command.ExamCheckCommand;
import muster.cli.command.ExamCommand;
import muster.cli.command.ExamWhiteboardCommand;
import muster.cli.command.HaltCommand;
import muster.cli.command.HealCommand;
import muster.cli.command.HistoryCommand;
import muster.cli.command.KeptCopiesCommands;
import muster.cli.command.LabCommand;
import muster.cli.command.LogCommand;
import muster.cli.command.ObserveCommand;
import muster.cli.command.PlanCommand;
import muster.cli.command.PracticeCommand;
import muster.cli.command.ProgressCommand;
import muster.cli.command.ReconcileCommand;
import muster.cli.command.RecoverCommand;
import muster.cli.command.RecoverEtcdCommand;
import muster.cli.command.RehearseCommand;
import muster.cli.command.ReportCommand;
import muster.cli.command.ResumeCommand;
import muster.cli.command.RunCommand;
import muster.cli.command.RunbookCheckCommand;
import muster.cli.command.RunbookCommand;
import muster.cli.command.RunsCommand;
import muster.cli.command.SalvageTrialCommand;
import muster.cli.command.ShareCommand;
import muster.cli.command.SiteCommand;
import muster.cli.command.SiteShellCommand;
import muster.cli.command.StatusCommand;
import muster.cli.command.TimelineCommand;
import muster.cli.command.TourCommand;
import muster.cli.context.CliContext;
import muster.cli.context.Version;
import muster.engine.error.Exit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;

/** Creates all commands. */
final class Commands {

    private static final int NAME_COLUMN = 12;

    /** The root command, with the options that all commands share. */
    @Command(
            name = "muster",
            description = "Run failure drills on etcd, PostgreSQL and K3s; measure the impact.",
            synopsisSubcommandLabel = "COMMAND",
            versionProvider = Version.class,
            footer = {
                "",
                "Exit: 0 all holds, 1 broken, 2 undecided, 3 could not start,",
                "4 faults left open, 64 usage, 70 internal error, 130 interrupted.",
                "",
                "  muster run etcd-leader-kill    kill the etcd leader, measure, recover",
                "  muster lab up                  start three real etcd servers here",
                "  muster status                  show leader, lag and fault tolerance",
                "  muster drills                  list the drills"
            })
    static final class Root {}

    /** The groups of commands in the help. */
    enum Group {
        DRILLS("Drills"),
        RESULTS("Results"),
        LEARNING("Learn and practise"),
        RECOVERY("Recover"),
        SETUP("Set up");

        private final String title;

        Group(String title) {
            this.title = title;
        }
    }

    private Commands() {}

    /** Creates the subcommand that these arguments name, or else a list of all. */
    static CommandLine of(CliContext context) {
        CommandLine root = new CommandLine(new Root());
        root.getCommandSpec()
                .addOption(flag("Show this help.", "-h", "--help")
                        .usageHelp(true)
                        .scopeType(ScopeType.INHERIT)
                        .build())
                .addOption(flag("Print stack traces and library logs.", "--debug")
                        .scopeType(ScopeType.INHERIT)
                        .build())
                .addOption(flag("Install missing packages without asking.", "--install")
                        .scopeType(ScopeType.INHERIT)
                        .hidden(true)
                        .build())
                .addOption(flag("Never install anything.", "--no-install")
                        .scopeType(ScopeType.INHERIT)
                        .hidden(true)
                        .build())
                .addOption(flag("Show the version.", "-V", "--version")
                        .versionHelp(true)
                        .build());
        String word = context.arguments().stream()
                .filter(each -> !each.startsWith("-"))
                .findFirst()
                .orElse("");
        List<Subcommand> all = subcommands(context);
        // The completion script contains every flag.
        List<Subcommand> used = word.equals("completion")
                ? all
                : all.stream().filter(each -> each.name().equals(word)).toList();
        used.forEach(each -> root.addSubcommand(each.create().get()));
        if (used.isEmpty()) {
            // The help lists them without picocli, but the parser needs their names to suggest one. The usage line
            // needs one.
            (word.isEmpty() ? all.subList(0, 1) : all).forEach(each -> root.addSubcommand(each.outline()));
            root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
            root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> list(help, all));
        }
        root.setUsageHelpAutoWidth(false);
        root.setUsageHelpWidth(80);
        exitCodes(root);
        return root;
    }

    private static String list(Help help, List<Subcommand> all) {
        StringBuilder text = new StringBuilder();
        for (Group group : Group.values()) {
            text.append('\n').append(group.title).append(":\n");
            all.stream()
                    .filter(each -> each.group() == group)
                    .forEach(each -> text.append("  ")
                            .append(help.colorScheme().commandText(each.name()))
                            .append(" ".repeat(NAME_COLUMN - each.name().length()))
                            .append(String.join(" ", each.description()))
                            .append('\n'));
        }
        return text.toString();
    }

    /**
     * A subcommand.
     *
     * @param group its place in the help
     * @param name its name; reading the annotations of all classes for it would slow down every start
     * @param type the class with its description
     * @param create creates it with its flags and subcommands, which takes time, because picocli reads them by reflection
     */
    record Subcommand(Group group, String name, Class<?> type, Supplier<CommandLine> create) {

        /** Creates the command without its flags and subcommands, for a list of all commands. */
        private CommandLine outline() {
            CommandSpec spec = CommandSpec.create().name(name);
            spec.usageMessage().description(description());
            return new CommandLine(spec);
        }

        private String[] description() {
            return Objects.requireNonNull(type.getAnnotation(Command.class)).description();
        }
    }

    /** The subcommands in the order of the help. */
    static List<Subcommand> subcommands(CliContext context) {
        return List.of(
                subcommand(context, Group.DRILLS, "run", RunCommand.class, RunCommand::new),
                subcommand(context, Group.DRILLS, "plan", PlanCommand.class, PlanCommand::new),
                subcommand(context, Group.DRILLS, "observe", ObserveCommand.class, ObserveCommand::new),
                subcommand(
                        context,
                        Group.DRILLS,
                        "drills",
                        DrillsCommand.class,
                        DrillsCommand::new,
                        DrillsCommand.Show::new),
                subcommand(context, Group.DRILLS, "status", StatusCommand.class, StatusCommand::new),
                subcommand(
                        context,
                        Group.RESULTS,
                        "runs",
                        RunsCommand.class,
                        RunsCommand::new,
                        RunsCommand.Listing::new,
                        RunsCommand.Show::new),
                subcommand(context, Group.RESULTS, "report", ReportCommand.class, ReportCommand::new),
                subcommand(context, Group.RESULTS, "timeline", TimelineCommand.class, TimelineCommand::new),
                subcommand(context, Group.RESULTS, "alerts", AlertsCommand.class, AlertsCommand::new),
                subcommand(context, Group.RESULTS, "history", HistoryCommand.class, HistoryCommand::new),
                subcommand(context, Group.RESULTS, "compare", CompareCommand.class, CompareCommand::new),
                subcommand(context, Group.RESULTS, "adr", AdrCommand.class, AdrCommand::new, AdrCheckCommand::new),
                subcommand(context, Group.RESULTS, "share", ShareCommand.class, ShareCommand::new),
                subcommand(context, Group.LEARNING, "tour", TourCommand.class, TourCommand::new),
                subcommand(
                        context,
                        Group.LEARNING,
                        "runbook",
                        RunbookCommand.class,
                        RunbookCommand::new,
                        RunbookCheckCommand::new,
                        RehearseCommand::new),
                subcommand(
                        context,
                        Group.LEARNING,
                        "exam",
                        ExamCommand.class,
                        ExamCommand::new,
                        ExamArticulateCommand::new,
                        ExamWhiteboardCommand::new,
                        ExamCheckCommand::new),
                subcommand(context, Group.LEARNING, "practice", PracticeCommand.class, PracticeCommand::new),
                subcommand(context, Group.LEARNING, "log", LogCommand.class, LogCommand::new),
                subcommand(context, Group.LEARNING, "progress", ProgressCommand.class, ProgressCommand::new),
                subcommand(context, Group.RECOVERY, "heal", HealCommand.class, HealCommand::new),
                subcommand(context, Group.RECOVERY, "halt", HaltCommand.class, HaltCommand::new),
                subcommand(context, Group.RECOVERY, "resume", ResumeCommand.class, ResumeCommand::new),
                new Subcommand(Group.RECOVERY, "reconcile", ReconcileCommand.class, () -> {
                    ReconcileCommand reconcile = new ReconcileCommand(context);
                    return new CommandLine(reconcile)
                            .addSubcommand(new SalvageTrialCommand(context, reconcile))
                            .addSubcommand(new KeptCopiesCommands.Listing(context, reconcile))
                            .addSubcommand(new KeptCopiesCommands.Open(context, reconcile))
                            .addSubcommand(new KeptCopiesCommands.Delete(context, reconcile));
                }),
                subcommand(
                        context,
                        Group.RECOVERY,
                        "recover",
                        RecoverCommand.class,
                        _ -> new RecoverCommand(),
                        RecoverEtcdCommand::new),
                subcommand(
                        context,
                        Group.SETUP,
                        "lab",
                        LabCommand.class,
                        LabCommand::new,
                        LabCommand.Up::new,
                        LabCommand.Status::new,
                        LabCommand.Env::new,
                        LabCommand.Logs::new,
                        LabCommand.OpenShell::new,
                        LabCommand.Down::new),
                subcommand(
                        context,
                        Group.SETUP,
                        "site",
                        SiteCommand.class,
                        SiteCommand::new,
                        SiteCommand.Add::new,
                        SiteCommand.Listing::new,
                        SiteCommand.Show::new,
                        SiteShellCommand::new,
                        SiteCommand.Allow::new,
                        SiteCommand.Deny::new,
                        SiteCommand.Remove::new),
                subcommand(context, Group.SETUP, "doctor", DoctorCommand.class, DoctorCommand::new),
                subcommand(context, Group.SETUP, "completion", CompletionCommand.class, CompletionCommand::new));
    }

    @SafeVarargs
    private static Subcommand subcommand(
            CliContext context,
            Group group,
            String name,
            Class<?> type,
            Function<CliContext, Object> create,
            Function<CliContext, Object>... subcommands) {
        return new Subcommand(group, name, type, () -> {
            CommandLine command = new CommandLine(create.apply(context));
            for (Function<CliContext, Object> each : subcommands) {
                command.addSubcommand(each.apply(context));
            }
            return command;
        });
    }

    private static OptionSpec.Builder flag(String description, String... names) {
        return OptionSpec.builder(names).description(description);
    }

    private static void exitCodes(CommandLine command) {
        command.getCommandSpec().exitCodeOnInvalidInput(Exit.USAGE).exitCodeOnExecutionException(Exit.DEFECT);
        command.getSubcommands().values().forEach(Commands::exitCodes);
    }
}
