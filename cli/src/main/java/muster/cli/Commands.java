package muster.cli;

import java.util.List;
import java.util.Objects;
import muster.cli.command.AdrCommand;
import muster.cli.command.AlertsCommand;
import muster.cli.command.BackupCommand;
import muster.cli.command.CheckCommand;
import muster.cli.command.CompareCommand;
import muster.cli.command.CompletionCommand;
import muster.cli.command.DoctorCommand;
import muster.cli.command.DrillsCommand;
import muster.cli.command.ElectionsCommand;
import muster.cli.command.ExamCommand;
import muster.cli.command.ExportCommand;
import muster.cli.command.HaltCommand;
import muster.cli.command.HealCommand;
import muster.cli.command.HistoryCommand;
import muster.cli.command.ImpactCommand;
import muster.cli.command.InstallCommand;
import muster.cli.command.LabCommand;
import muster.cli.command.LogCommand;
import muster.cli.command.MetricsCommand;
import muster.cli.command.MusterCommand;
import muster.cli.command.NodeCommand;
import muster.cli.command.ObserveCommand;
import muster.cli.command.PackageCommand;
import muster.cli.command.PlanCommand;
import muster.cli.command.PracticeCommand;
import muster.cli.command.ProgressCommand;
import muster.cli.command.ReconcileCommand;
import muster.cli.command.RecoverCommand;
import muster.cli.command.ReportCommand;
import muster.cli.command.ResumeCommand;
import muster.cli.command.RootCommand;
import muster.cli.command.RunCommand;
import muster.cli.command.RunbookCommand;
import muster.cli.command.RunsCommand;
import muster.cli.command.ScheduleCommand;
import muster.cli.command.ShareCommand;
import muster.cli.command.SiteCommand;
import muster.cli.command.StatusCommand;
import muster.cli.command.TimelineCommand;
import muster.cli.command.TourCommand;
import muster.cli.context.CliContext;
import muster.engine.error.Exit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;

/** Creates all commands. */
public final class Commands {

    private static final int NAME_COLUMN = 12;

    /** What a newcomer sees first. */
    static final String WAYS_IN = """
            See a failure, on real servers that Muster starts here:
              muster tour                      three failures, and what each teaches
              muster run etcd-leader-kill      one drill; muster drills lists them all

            Learn about your own cluster, without breaking it:
              muster status                    is it healthy, and what may still fail?
              muster impact                    which applications would a lost node stop?
              muster backup verify             does a backup restore?

            Follow the study plan:
              muster progress                  what is done, and what to type next
            """;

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

    /** Creates every command with its options, to describe them. */
    public static CommandLine all() {
        return of(CliContext.ofProcess(List.of("completion")));
    }

    /** Creates the subcommand that these arguments name, or else a list of all. */
    static CommandLine of(CliContext context) {
        CommandLine root = new CommandLine(new RootCommand(context));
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
        List<Subcommand> all = subcommands();
        // The completion script contains every flag, and schedule checks those of its job.
        List<Subcommand> used = word.equals("completion") || word.equals("schedule")
                ? all
                : all.stream().filter(each -> each.name().equals(word)).toList();
        used.forEach(each -> root.addSubcommand(each.create()));
        if (used.isEmpty()) {
            // The help lists them without picocli, but the parser needs their names to suggest one. The usage line
            // needs one.
            (word.isEmpty() ? all.subList(0, 1) : all).forEach(each -> root.addSubcommand(each.outline()));
            root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "\n" + WAYS_IN);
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
     * @param type its class
     */
    record Subcommand(Group group, String name, Class<? extends MusterCommand> type) {

        /** Creates the command with its flags and subcommands. That takes time, because picocli reads them by reflection. */
        CommandLine create() {
            return new CommandLine(type);
        }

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
    static List<Subcommand> subcommands() {
        return List.of(
                new Subcommand(Group.DRILLS, "run", RunCommand.class),
                new Subcommand(Group.DRILLS, "plan", PlanCommand.class),
                new Subcommand(Group.DRILLS, "observe", ObserveCommand.class),
                new Subcommand(Group.DRILLS, "drills", DrillsCommand.class),
                new Subcommand(Group.DRILLS, "status", StatusCommand.class),
                new Subcommand(Group.DRILLS, "impact", ImpactCommand.class),
                new Subcommand(Group.RESULTS, "runs", RunsCommand.class),
                new Subcommand(Group.RESULTS, "report", ReportCommand.class),
                new Subcommand(Group.RESULTS, "timeline", TimelineCommand.class),
                new Subcommand(Group.RESULTS, "check", CheckCommand.class),
                new Subcommand(Group.RESULTS, "alerts", AlertsCommand.class),
                new Subcommand(Group.RESULTS, "metrics", MetricsCommand.class),
                new Subcommand(Group.RESULTS, "history", HistoryCommand.class),
                new Subcommand(Group.RESULTS, "compare", CompareCommand.class),
                new Subcommand(Group.RESULTS, "adr", AdrCommand.class),
                new Subcommand(Group.RESULTS, "share", ShareCommand.class),
                new Subcommand(Group.LEARNING, "tour", TourCommand.class),
                new Subcommand(Group.LEARNING, "runbook", RunbookCommand.class),
                new Subcommand(Group.LEARNING, "exam", ExamCommand.class),
                new Subcommand(Group.LEARNING, "practice", PracticeCommand.class),
                new Subcommand(Group.LEARNING, "node", NodeCommand.class),
                new Subcommand(Group.LEARNING, "elections", ElectionsCommand.class),
                new Subcommand(Group.LEARNING, "log", LogCommand.class),
                new Subcommand(Group.LEARNING, "progress", ProgressCommand.class),
                new Subcommand(Group.RECOVERY, "heal", HealCommand.class),
                new Subcommand(Group.RECOVERY, "halt", HaltCommand.class),
                new Subcommand(Group.RECOVERY, "resume", ResumeCommand.class),
                new Subcommand(Group.RECOVERY, "reconcile", ReconcileCommand.class),
                new Subcommand(Group.RECOVERY, "recover", RecoverCommand.class),
                new Subcommand(Group.RECOVERY, "backup", BackupCommand.class),
                new Subcommand(Group.SETUP, "lab", LabCommand.class),
                new Subcommand(Group.SETUP, "site", SiteCommand.class),
                new Subcommand(Group.SETUP, "doctor", DoctorCommand.class),
                new Subcommand(Group.SETUP, "schedule", ScheduleCommand.class),
                new Subcommand(Group.SETUP, "export", ExportCommand.class),
                new Subcommand(Group.SETUP, "install", InstallCommand.class),
                new Subcommand(Group.SETUP, "package", PackageCommand.class),
                new Subcommand(Group.SETUP, "completion", CompletionCommand.class));
    }

    private static OptionSpec.Builder flag(String description, String... names) {
        return OptionSpec.builder(names).description(description);
    }

    private static void exitCodes(CommandLine command) {
        command.getCommandSpec().exitCodeOnInvalidInput(Exit.USAGE).exitCodeOnExecutionException(Exit.DEFECT);
        command.getSubcommands().values().forEach(Commands::exitCodes);
    }
}
