package muster.cli.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import muster.cli.context.CliContext;
import muster.cli.context.TypedArguments;
import muster.engine.command.ForeignText;
import muster.engine.error.Exit;
import muster.study.history.HistoryFiles;

/** Runs a job once, as a command of its own, so that its crash is a result too. Stores and posts that result. */
public record JobRunner(CliContext context, ScheduledJob job) {
    /** A timer that was due while the machine slept fires when it wakes, whatever {@code Persistent=} says. */
    private static final Duration LATEST_START = Duration.ofMinutes(10);

    /** Returns the result. An interrupt stops the command, which then recovers. */
    public JobResult run() throws IOException, InterruptedException {
        ScheduledJobs jobs = new ScheduledJobs(context.state());
        Instant began = Instant.now();
        JobResult result = missed(began) ? notStarted("The drill was missed, and is not caught up.") : execute();
        result = result.with(job.drill() ? regressions(began) : List.of(), null);
        result = jobs.last(job.name()).map(result::after).orElse(result);
        if (job.url() != null) {
            result = result.with(
                    List.of(),
                    new ResultReceiver(job.url()).post(job.name(), result).orElse(null));
        }
        jobs.record(job.name(), result);
        return result;
    }

    private boolean missed(Instant now) throws IOException, InterruptedException {
        return job.drill()
                && SystemdTimers.timer(job.name()).equals(context.environment().get("TRIGGER_UNIT"))
                && SystemdTimers.next(job.at(), now.minus(LATEST_START))
                        .filter(due -> !due.isAfter(now))
                        .isEmpty();
    }

    private static JobResult notStarted(String why) {
        return new JobResult(Instant.now(), Exit.COULD_NOT_START, why, List.of(), null, null);
    }

    private JobResult execute() {
        List<String> command =
                new ArrayList<>(List.of(context.home().resolve("muster").toString(), "--no-install"));
        command.addAll(new TypedArguments(job.arguments())
                .without("-o", "--output")
                .with("-o", "json")
                .words());
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Path.of(job.directory()).toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().remove("MUSTER_NOTIFY_URL");
        builder.environment().putAll(job.variables());
        builder.environment().put("MUSTER_STATE_HOME", context.state().path().toString());
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            CompletableFuture<String> printed = CompletableFuture.supplyAsync(
                    () -> process.inputReader(UTF_8).lines().collect(Collectors.joining("\n")));
            return JobResult.of(await(process), printed.join());
        } catch (IOException e) {
            return notStarted(ForeignText.line(String.valueOf(e.getMessage())));
        }
    }

    private static int await(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException _) {
            // Process.destroy would close the pipe with the result.
            process.toHandle().destroy();
            return process.onExit().join().exitValue();
        }
    }

    private List<String> regressions(Instant since) {
        return HistoryFiles.read(context.state(), Instant.now()).drills().stream()
                .filter(drill -> drill.newest().started().isAfter(since))
                .flatMap(drill -> drill.regressions().stream())
                .map(trend -> "%s. %s".formatted(trend.indicator().title(), trend.sentence()))
                .toList();
    }
}
