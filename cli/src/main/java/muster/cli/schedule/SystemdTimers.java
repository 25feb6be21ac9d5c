package muster.cli.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.cli.context.CliError;
import muster.engine.cluster.Shell;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;

/** Installs and removes the units of jobs: root's in the system's manager, and anybody else's in their own. */
public final class SystemdTimers {
    private final boolean root;
    private final Path folder;

    public SystemdTimers(Map<String, String> environment) throws IOException {
        root = Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        folder = root
                ? Path.of("/etc/systemd/system")
                : Path.of(
                        config.isEmpty() ? environment.getOrDefault("HOME", "") + "/.config" : config, "systemd/user");
    }

    /** The prefix keeps them apart from the recovery timers on a node. */
    static String timer(String job) {
        return "muster-job-%s.timer".formatted(ScheduledJob.requireName(job));
    }

    static String service(String job) {
        return "muster-job-%s.service".formatted(job);
    }

    /** Returns the first time of a calendar event after a moment; empty if it is invalid or has none. */
    public static Optional<Instant> next(String event, Instant after) throws IOException, InterruptedException {
        if (!event.matches("[\\w*][\\w *,./:~+-]*")) {
            return Optional.empty();
        }
        // A timer knows only the machine's zone.
        Shell.Result result = run(List.of(
                "env", "-u", "TZ", "systemd-analyze", "calendar", "--base-time=@" + after.getEpochSecond(), event));
        if (result.exit() > 1) {
            throw absent();
        }
        return Pattern.compile("(?:Next elapse|\\(in UTC\\)): \\w+ (\\S+) (\\S+) (?:UTC|GMT)")
                .matcher(result.describe())
                .results()
                .findFirst()
                .map(time -> Instant.parse(time.group(1) + "T" + time.group(2) + "Z"));
    }

    private static UserException absent() {
        return new UserException(CliError.NO_SYSTEMD.with(), "add --print cron, and put that line into crontab -e");
    }

    /** The folder of the units. */
    public Path folder() {
        return folder;
    }

    /** True if the job has a timer. */
    public boolean has(String job) {
        return Files.exists(folder.resolve(timer(job)));
    }

    /** True if that timer runs. */
    public boolean isActive(String job) throws IOException, InterruptedException {
        return has(job) && systemctl("is-active", timer(job)).ok();
    }

    /** True if timers run only while this user is logged in. */
    public boolean needsLinger() {
        return !root && !Files.exists(Path.of("/var/lib/systemd/linger", System.getProperty("user.name")));
    }

    /** Writes the units and starts the timer. If that fails, no unit is left. */
    public void install(JobUnits units) throws IOException, InterruptedException {
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            throw absent();
        }
        Files.createDirectories(folder);
        try {
            for (Map.Entry<String, String> unit : units.files().entrySet()) {
                Files.setPosixFilePermissions(
                        Files.writeString(folder.resolve(unit.getKey()), unit.getValue()),
                        PosixFilePermissions.fromString("rw-r--r--"));
            }
            require("daemon-reload");
            require("enable", "--now", timer(units.job().name()));
        } catch (IOException | UserException e) {
            delete(units.job().name());
            throw e;
        }
    }

    /** Stops the timer and a run in progress, and deletes the units. */
    public void remove(String job) throws IOException, InterruptedException {
        require("stop", timer(job), service(job));
        // Each of these fails if there is nothing to forget.
        systemctl("clean", "--what=state", timer(job));
        systemctl("reset-failed", service(job));
        delete(job);
        require("daemon-reload");
    }

    private void delete(String job) throws IOException {
        for (String file : List.of("timers.target.wants/" + timer(job), timer(job), service(job))) {
            Files.deleteIfExists(folder.resolve(file));
        }
    }

    private void require(String... words) throws IOException, InterruptedException {
        Shell.Result result = systemctl(words);
        if (!result.ok()) {
            throw new UserException(
                    CliError.SYSTEMCTL_FAILED.with(words[0], ForeignText.line(result.describe())),
                    root
                            ? Suggestion.of("systemctl status")
                            : Suggestion.of(
                                    "sudo loginctl enable-linger %s; export XDG_RUNTIME_DIR=/run/user/$(id -u)",
                                    System.getProperty("user.name")));
        }
    }

    private Shell.Result systemctl(String... words) throws IOException, InterruptedException {
        return run(Stream.concat(Stream.of("env", "systemctl", root ? "--system" : "--user"), Stream.of(words))
                .toList());
    }

    private static Shell.Result run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Shell.Result(process.waitFor(), output, "");
    }
}
