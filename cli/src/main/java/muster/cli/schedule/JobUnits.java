package muster.cli.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;

/** The texts that start a job: two units of systemd, or a line for cron. Everybody may read them. */
public record JobUnits(CliContext context, ScheduledJob job) {
    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final String DAY = "(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?";
    private static final Map<String, String> SHORTHANDS =
            Map.of("hourly", "*:00", "daily", "00:00", "weekly", "mon 00:00", "monthly", "*-*-01 00:00");

    /** Weekdays or days of the month, not both: cron runs if either matches, and systemd if both do. */
    private static final Pattern EVENT = Pattern.compile("(?:(%s) (?:\\*-\\*-\\* )?|\\*-\\*-(%s) )?(%s):(%s)(?::00)?"
            .formatted(list(DAY), list("0?[1-9]|[12]\\d|3[01]"), list("[01]?\\d|2[0-3]"), list("[0-5]?\\d")));

    private static String list(String value) {
        return "\\*|(?:%1$s)(?:(?:,|\\.\\.)(?:%1$s)){0,30}".formatted(value);
    }

    /** Returns the content of each unit by its name. */
    public Map<String, String> files() {
        String service = """
            [Unit]
            Description=Muster's job %s
            After=network-online.target remote-fs.target

            [Service]
            Type=oneshot
            # muster schedule list shows the job's command.
            ExecStart=/usr/bin/env %s
            TimeoutStartSec=12h
            # Only Muster gets SIGTERM, and has time to recover.
            KillMode=mixed
            TimeoutStopSec=10min
            """.formatted(
                        job.name(), words().stream().map(JobUnits::quoted).collect(Collectors.joining(" \\\n    ")));
        String timer = """
            [Unit]
            Description=Muster's job %s

            [Timer]
            OnCalendar=%s
            AccuracySec=1s
            Persistent=%s

            [Install]
            WantedBy=timers.target
            """.formatted(job.name(), job.at(), !job.drill());
        return new TreeMap<>(
                Map.of(SystemdTimers.service(job.name()), service, SystemdTimers.timer(job.name()), timer));
    }

    /** Returns the line for the user's crontab, or throws a {@link UserException} if cron cannot express the time. */
    public String cronLine() {
        String at = job.at().toLowerCase(Locale.ROOT);
        Matcher event = EVENT.matcher(SHORTHANDS.getOrDefault(at, at));
        if (!event.matches()) {
            throw UserException.usage(
                    CliError.TIME_NOT_FOR_CRON.with(job.at()),
                    "use --at 'Sun 03:00', 'Mon..Fri 03:00' or '*-*-01 03:00'");
        }
        String weekdays = Pattern.compile(DAY)
                .matcher(Objects.toString(event.group(1), "*"))
                .replaceAll(day -> Integer.toString(DAYS.indexOf(day.group().substring(0, 3)) + 1));
        String times = String.join(
                        " ", event.group(4), event.group(3), Objects.toString(event.group(2), "*"), "*", weekdays)
                .replace("..", "-")
                .replaceAll("\\b0(?=\\d)", "");
        return times + " "
                + ForeignText.line(ShellCommand.of("env").with(words()).text()).replace("%", "\\%");
    }

    private List<String> words() {
        List<String> words = new ArrayList<>(List.of(
                "LC_ALL=C.UTF-8",
                "HOME=" + context.environment().getOrDefault("HOME", "/"),
                "MUSTER_STATE_HOME=" + context.state().path()));
        if (!context.installed()) {
            words.add("JAVA_HOME=" + System.getProperty("java.home"));
        }
        words.addAll(List.of("sh", context.home().resolve("muster").toString(), "schedule", "run", job.name()));
        return words;
    }

    /** Quotes a word as systemd.service(5) describes under "Command lines". */
    private static String quoted(String word) {
        return word.matches("[\\w/=.-]+")
                ? word
                : '"'
                        + Pattern.compile("[\\p{Cntrl}\"\\\\]")
                                .matcher(word)
                                .replaceAll(found -> "\\\\x%02x"
                                        .formatted((int) found.group().charAt(0)))
                                .replace("%", "%%")
                                .replace("$", "$$")
                        + '"';
    }
}
