package muster.telemetry.timeline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import muster.engine.call.Interval;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.evidence.ServerLog;
import muster.engine.json.Json;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/** Saves the servers' logs with the evidence of a run, because a lab is deleted with its logs soon afterwards. */
public final class ServerLogs {

    private static final Duration DEADLINE = Duration.ofSeconds(5);

    /** The journal of a busy K3s server has many megabytes. */
    private static final Duration LOG_DEADLINE = Duration.ofSeconds(30);

    /** An error can contain everything that the command printed. */
    private static final int ERROR_LENGTH = 300;

    /** The tolerance for servers' clocks. If a clock is further behind, the first lines of the run are missing. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final int CLOCK_READINGS = 3;

    private ServerLogs() {}

    /**
     * Reads the log of each member that has one.
     *
     * @param sites the site, once for each store with logs
     * @param since the start of the run
     * @param file the file to write if there is at least one log
     * @throws IOException if the file cannot be written
     * @throws InterruptedException if this thread is interrupted
     */
    public static void collect(List<Site> sites, Instant since, Path file) throws IOException, InterruptedException {
        List<ServerLog> logs = since(sites, since, _ -> true);
        if (!logs.isEmpty()) {
            Files.write(file, logs.stream().map(Json::write).toList());
        }
    }

    /**
     * Returns the log of each wanted member that has one.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public static List<ServerLog> since(List<Site> sites, Instant since, Predicate<Member> wanted)
            throws InterruptedException {
        List<ServerLog> logs = new ArrayList<>();
        for (Site site : sites) {
            for (Member member : site.members().stream().filter(wanted).toList()) {
                Optional<ShellCommand> log = site.serverLog(
                        member, Duration.between(since, Instant.now()).plus(MARGIN));
                if (log.isPresent()) {
                    logs.add(read(site.shell(member.node()), log.get(), member.name(), since));
                }
            }
        }
        return logs;
    }

    /**
     * Returns the saved logs; empty if the run has none.
     *
     * @throws IOException if the file cannot be read
     */
    public static List<ServerLog> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                .map(line -> Json.read(ServerLog.class, line))
                .toList();
    }

    private static ServerLog read(Shell shell, ShellCommand log, String member, Instant since)
            throws InterruptedException {
        try {
            Interval offset = clockOffset(shell);
            Shell.Result result = shell.run(log, LOG_DEADLINE);
            if (!result.ok()) {
                return new ServerLog(member, offset, List.of(), brief(result.errorText()));
            }
            Instant from = since.minus(MARGIN).plusNanos(offset == null ? 0 : offset.fromNanos());
            return new ServerLog(member, offset, LogSelection.of(result.out().lines(), from), null);
        } catch (ClusterException e) {
            return new ServerLog(member, null, List.of(), brief(String.valueOf(e.getMessage())));
        }
    }

    private static String brief(String error) {
        return error.length() > ERROR_LENGTH ? error.substring(0, ERROR_LENGTH) + " …" : error;
    }

    /**
     * Measures the offset of a node's clock several times, and returns the interval that is consistent with all measurements. The result is
     * null if there is none, because a clock was changed, or if the node's {@code date} does not support nanoseconds.
     */
    private static @Nullable Interval clockOffset(Shell shell) throws InterruptedException {
        long from = Long.MIN_VALUE;
        long to = Long.MAX_VALUE;
        for (int i = 0; i < CLOCK_READINGS; i++) {
            long before = nanos(Instant.now());
            String there =
                    shell.run(ShellCommand.of("date", "+%s%N"), DEADLINE).out().strip();
            long after = nanos(Instant.now());
            if (!there.matches("[0-9]{19}")) {
                return null;
            }
            from = Math.max(from, Long.parseLong(there) - after);
            to = Math.min(to, Long.parseLong(there) - before);
        }
        return from <= to ? new Interval(from, to) : null;
    }

    private static long nanos(Instant instant) {
        return TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();
    }
}
