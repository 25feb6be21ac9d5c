package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.SignalCancellation;
import muster.cli.flags.OutputFlags;
import muster.cli.schedule.JobArguments;
import muster.cli.schedule.JobResult;
import muster.cli.schedule.JobRunner;
import muster.cli.schedule.JobUnits;
import muster.cli.schedule.ResultReceiver;
import muster.cli.schedule.ScheduledJob;
import muster.cli.schedule.ScheduledJobs;
import muster.cli.schedule.SystemdTimers;
import muster.cli.screen.Paragraph;
import muster.cli.screen.Style;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.run.HaltFlag;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster schedule}. */
@Command(
        name = "schedule",
        description = "Run a check or a drill regularly, and post each result.",
        subcommands = {
            ScheduleCommand.Add.class,
            ScheduleCommand.Listing.class,
            ScheduleCommand.Run.class,
            ScheduleCommand.Remove.class
        },
        footer = {"", "  muster schedule add weekly --at 'Sun 03:00' -- backup verify /backup", "  muster schedule list"
        })
public final class ScheduleCommand extends MusterCommand {
    private static final String URL_VARIABLE = "MUSTER_NOTIFY_URL";
    private static final int COLUMN = 12;

    /**
     * A job without its secrets.
     *
     * @param next null if no timer of systemd runs it
     * @param halted true for a drill while {@code halt} is in force
     * @param variables the names of those that are stored with it
     */
    record JobSummary(
            String name,
            String at,
            String command,
            @Nullable Instant next,
            boolean halted,
            boolean notifies,
            List<String> variables,
            @Nullable JobResult last) {
        static JobSummary of(CliContext context, String name) throws IOException, InterruptedException {
            ScheduledJobs jobs = new ScheduledJobs(context.state());
            ScheduledJob job = jobs.find(name);
            return new JobSummary(
                    name,
                    job.at(),
                    job.command(),
                    new SystemdTimers(context.environment()).isActive(name)
                            ? SystemdTimers.next(job.at(), Instant.now()).orElse(null)
                            : null,
                    job.drill() && new HaltFlag(context.state()).why().isPresent(),
                    job.url() != null,
                    job.variables().keySet().stream().sorted().toList(),
                    jobs.last(name).orElse(null));
        }

        String show(Style style) {
            return style.strong(name) + "\n" + line("command", command)
                    + line("at", at + (next == null ? "; no timer of systemd runs it" : "; next at " + next))
                    + (halted ? line("halted", "no drill starts until muster resume") : "")
                    + line("notifies", notifies ? "yes" : "no") + line("variables", String.join(", ", variables))
                    + line(
                            "last",
                            last == null
                                    ? "has not run"
                                    : "%s, %s: %s"
                                            .formatted(
                                                    last.ended().truncatedTo(ChronoUnit.SECONDS),
                                                    last.outcome(),
                                                    last.text()))
                    + (last == null || last.undelivered() == null ? "" : line("not sent", last.undelivered()));
        }

        private static String line(String label, String text) {
            return Paragraph.labelled("  " + label, COLUMN, text) + "\n";
        }
    }

    @Override
    public Integer call() {
        spec().commandLine().usage(stdout());
        return Exit.OK;
    }

    private static ScheduledJob job(
            MusterCommand command, String name, String at, List<String> words, @Nullable String given) {
        CliContext context = command.context();
        String url = given == null ? context.environment().get(URL_VARIABLE) : given;
        if (url != null) {
            var _ = new ResultReceiver(url);
        }
        return ScheduledJob.here(
                context,
                name,
                at,
                JobArguments.require(context, command.spec().root().commandLine(), words),
                url);
    }

    /** {@code muster schedule add}. */
    @Command(
            name = "add",
            description = "Create a systemd timer for a command.",
            footer = {
                "",
                "COMMAND follows --, and is backup verify, status, doctor, impact or run DRILL.",
                "It runs as you, in this directory, with your present PG*, AWS_* and similar",
                "variables. These and the URL are stored where only you can read them.",
                "",
                "  muster schedule add weekly --at 'Sun 03:00' -- backup verify /backup",
                "  muster schedule add health --at daily --print cron -- status --site prod"
            })
    public static final class Add extends MusterCommand {
        /** What {@code --print} prints. */
        enum Form {
            units,
            cron
        }

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the job.")
        private String name = "";

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "Muster's arguments.")
        private List<String> words = List.of();

        @Option(
                names = "--at",
                required = true,
                paramLabel = "TIME",
                description = "As in systemd.time(7): 'Sun 03:00', daily.")
        private String at = "";

        @Option(
                names = "--notify",
                paramLabel = "URL",
                description = "ntfy or Healthchecks (default: MUSTER_NOTIFY_URL).")
        private @Nullable String url;

        @Option(
                names = "--print",
                arity = "0..1",
                fallbackValue = "units",
                paramLabel = "units|cron",
                description = "Print what starts the job; install no timer.")
        private @Nullable Form print;

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws IOException, InterruptedException {
            JobUnits units = new JobUnits(context(), job(this, name, at.strip(), words, url));
            SystemdTimers timers = new SystemdTimers(context().environment());
            if (timers.has(name)) {
                throw UserException.usage(
                        CliError.SCHEDULE_EXISTS.with(name), Suggestion.of("muster schedule remove %s", name));
            }
            if (print != Form.cron
                    && SystemdTimers.next(at.strip(), Instant.now()).isEmpty()) {
                throw UserException.usage(
                        CliError.INVALID_SCHEDULE_TIME.with(at), "use --at 'Sun 03:00', daily or '*-*-01 03:00'");
            }
            if (print == null) {
                install(timers, units);
            } else {
                Map<String, String> texts =
                        print == Form.cron ? Map.of("crontab", units.cronLine() + "\n") : units.files();
                Path file = new ScheduledJobs(state()).put(units.job());
                format.print(
                        terminal(),
                        texts,
                        _ -> texts.entrySet().stream()
                                .map(each -> (print == Form.cron
                                                ? ""
                                                : "# %s\n"
                                                        .formatted(
                                                                timers.folder().resolve(each.getKey())))
                                        + each.getValue())
                                .collect(Collectors.joining("\n")));
                notice("No timer was installed. The job is stored in\n"
                        + context().shorten(file));
            }
            notice("To try it now: muster schedule run " + name);
            return Exit.OK;
        }

        private void install(SystemdTimers timers, JobUnits units) throws IOException, InterruptedException {
            timers.install(units);
            new ScheduledJobs(state()).put(units.job());
            JobSummary summary = JobSummary.of(context(), name);
            format.print(terminal(), summary, summary::show);
            if (timers.needsLinger()) {
                notice("It runs only while you are logged in, until: sudo loginctl enable-linger $USER");
            }
        }
    }

    /** {@code muster schedule list}. */
    @Command(name = "list", description = "List the jobs with their next time and last result.")
    public static final class Listing extends MusterCommand {
        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws IOException, InterruptedException {
            List<JobSummary> all = new ArrayList<>();
            for (String name : new ScheduledJobs(state()).names()) {
                all.add(JobSummary.of(context(), name));
            }
            format.print(
                    terminal(),
                    all,
                    style -> all.stream().map(job -> job.show(style)).collect(Collectors.joining("\n")));
            if (all.isEmpty() && !format.json()) {
                notice("No jobs yet. Next: muster schedule add --help");
            }
            return Exit.OK;
        }
    }

    /** {@code muster schedule run}. */
    @Command(
            name = "run",
            description = "Run a job now, and post its result.",
            footer = {
                "",
                "With a COMMAND, it needs no stored job, and posts to MUSTER_NOTIFY_URL.",
                "",
                "Exit: that of the command; 3 in place of 0 if the POST failed.",
                "",
                "  muster schedule run weekly"
            })
    public static final class Run extends MusterCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the job.")
        private String name = "";

        @Parameters(index = "1..*", paramLabel = "COMMAND", description = "Muster's arguments, after --.")
        private List<String> words = List.of();

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws IOException, InterruptedException {
            ScheduledJob job =
                    words.isEmpty() ? new ScheduledJobs(state()).find(name) : job(this, name, "", words, null);
            try (SignalCancellation signals = SignalCancellation.thisThread()) {
                try {
                    return print(new JobRunner(context(), job).run());
                } catch (InterruptedException e) {
                    throw signals.refusal(
                            "the result was not posted", context().typed().suggestion(), e);
                }
            }
        }

        private int print(JobResult result) {
            format.print(
                    terminal(),
                    result,
                    _ -> result.text()
                            .lines()
                            .flatMap(line -> Paragraph.wrap(line, Paragraph.COLUMNS).stream())
                            .collect(Collectors.joining("\n", "", "\n")));
            if (result.undelivered() == null) {
                return result.exit();
            }
            notice("NOT SENT: " + result.undelivered());
            return result.exit() == Exit.OK ? Exit.COULD_NOT_START : result.exit();
        }
    }

    /** {@code muster schedule remove}. */
    @Command(name = "remove", description = "Stop a job, and delete its timer and its secrets.")
    public static final class Remove extends MusterCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the job.")
        private String name = "";

        @Override
        public Integer call() throws IOException, InterruptedException {
            ScheduledJobs jobs = new ScheduledJobs(state());
            SystemdTimers timers = new SystemdTimers(context().environment());
            boolean timed = timers.has(name);
            if (timed) {
                timers.remove(name);
            } else {
                jobs.require(name);
            }
            jobs.remove(name);
            notice("Removed %s.%s".formatted(name, timed ? "" : " If cron starts it, delete that line: crontab -e"));
            return Exit.OK;
        }
    }
}
