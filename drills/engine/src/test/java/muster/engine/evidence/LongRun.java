package muster.engine.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.history.HistoryLog;
import muster.engine.json.Json;
import muster.engine.member.StatusSample;
import muster.engine.storage.ChecksummedLog;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files that a drill of the given length leaves behind: three members, linearizable registers, m1 without answers for a second
 * in the middle, every acknowledged write read back. The same arguments give the same files.
 *
 * @param seconds duration of the load in seconds; at least 10
 * @param rate operations per second
 */
public record LongRun(int seconds, int rate) {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final int CLIENTS = 9;
    private static final int KEYS = 16;

    /** Writes one run for a benchmark: {@code FOLDER SECONDS RATE}. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        new LongRun(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2])).write(new RunFolder(folder));
    }

    /** Writes the files. The folder must exist and be empty. */
    public void write(RunFolder folder) throws IOException {
        journal(folder);
        views(folder);
        try (HistoryLog log = HistoryLog.create(folder.history())) {
            new Writer(log, new Random(seconds)).calls((long) seconds * rate);
        }
    }

    private long killedNanos() {
        return seconds * SECOND / 2;
    }

    private void journal(RunFolder folder) throws IOException {
        long killed = killedNanos() / MILLI;
        long end = seconds * 1_000L;
        Evidence evidence = EvidenceBuilder.members(3)
                .event(0, new Event.StepStarted("1", "steady", "5 s"))
                .event(killed, new Event.StepEnded("1", "served"))
                .killed(1, "m1", killed)
                .recovered(1, killed + 2_000)
                .event(
                        killed + 3_000,
                        new Event.RedundancyReached(
                                new Interval((killed + 2_990) * MILLI, (killed + 3_000) * MILLI), "3 of 3 voters"))
                .steady("4", end - 5_000, end)
                .stalled(3)
                .event(end + 10, new Event.ReadBack(0, "read back by id, with linearizable reads"))
                .event(end + 20, new Event.WorkloadRemoved(KEYS, 0))
                .ended(end + 30)
                .build();
        try (ChecksummedLog journal = ChecksummedLog.open(folder.journal())) {
            for (JournalEntry entry : evidence.journal()) {
                journal.add(Json.write(entry));
            }
        }
    }

    private void views(RunFolder folder) throws IOException {
        try (ChecksummedLog views = ChecksummedLog.open(folder.views())) {
            for (long at = 0; at < seconds * SECOND; at += 25 * MILLI) {
                boolean later = at > killedNanos() + SECOND;
                for (String member : List.of("m1", "m2", "m3")) {
                    boolean dead = member.equals("m1") && at > killedNanos() && at < killedNanos() + 2 * SECOND;
                    @Nullable String leader = later ? "m2" : at > killedNanos() ? null : "m1";
                    StatusSample.Response response = dead
                            ? new StatusSample.ConnectionRefused("refused the connection")
                            : EvidenceBuilder.state(member, leader, later ? 5 : 4);
                    views.add(Json.write(new StatusSample(member, at, at + MILLI, response)));
                }
            }
        }
    }

    /** An operation that was sent, with its future end and outcome. */
    private record Sent(Operation op, long doneNanos, Outcome outcome) {}

    private final class Writer {
        private final HistoryLog log;
        private final Random random;
        private final Map<String, String> registers = new HashMap<>();
        private final Deque<Sent> underWay = new ArrayDeque<>();
        private long revision;

        Writer(HistoryLog log, Random random) {
            this.log = log;
            this.random = random;
        }

        void calls(long count) throws IOException {
            for (long id = 0; id < count; id++) {
                Sent sent = call(id);
                while (!underWay.isEmpty()
                        && underWay.getFirst().doneNanos() <= sent.op().sentNanos()) {
                    end();
                }
                log.sending(sent.op());
                underWay.add(sent);
            }
            while (!underWay.isEmpty()) {
                end();
            }
        }

        private void end() throws IOException {
            Sent sent = underWay.remove();
            Operation ended = sent.op().ended(sent.doneNanos(), sent.outcome());
            log.done(ended);
            if (ended.mutates() && sent.outcome() instanceof Outcome.Acked(String value, LogPosition position)) {
                log.found(new RecoveredWrite(ended.id(), value, 1, position));
            }
        }

        private Sent call(long id) {
            long due = id * SECOND / rate;
            boolean dead = due >= killedNanos() && due < killedNanos() + SECOND;
            int client = (int) (id % CLIENTS);
            String key = "k" + random.nextInt(KEYS);
            Operation.Kind kind = List.of(Operation.Kind.values()).get(random.nextInt(4));
            @Nullable String sample = registers.get(key);
            if (kind == Operation.Kind.COMPARE_AND_SET && sample == null) {
                kind = Operation.Kind.WRITE;
            }
            String argument = kind.mutates() ? "v" + id : null;
            if (argument != null && !dead) {
                registers.put(key, argument);
                revision++;
            }
            Operation op = new Operation(
                    id,
                    client,
                    id % (CLIENTS * 100),
                    kind,
                    key,
                    argument,
                    kind == Operation.Kind.COMPARE_AND_SET ? sample : null,
                    "m" + (client % 3 + 1),
                    due,
                    due + MILLI / 20,
                    Long.MAX_VALUE,
                    new Outcome.Unknown("under way"),
                    null);
            LogPosition position = new LogPosition(op.endpoint(), due > killedNanos() ? 5 : 4, revision);
            return new Sent(
                    op,
                    op.sentNanos() + Duration.ofMillis(2).toNanos(),
                    dead
                            ? new Outcome.Refused("refused the connection")
                            : new Outcome.Acked(argument == null ? sample : argument, position));
        }
    }
}
