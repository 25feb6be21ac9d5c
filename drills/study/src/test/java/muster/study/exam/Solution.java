package muster.study.exam;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.ServerLog;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * The evidence of one candidate's solution, for tests. Times are milliseconds. Both clusters have members m1, m2, …; the exam ends after one
 * minute.
 */
final class Solution {

    static final long END = 60_000;
    private static final long MILLI = 1_000_000;

    private final EvidenceBuilder etcd = EvidenceBuilder.members(3);
    private final EvidenceBuilder postgres = EvidenceBuilder.members(2);
    private final List<ServerLog> logs = new ArrayList<>();
    private final List<Long> kept = new ArrayList<>();
    private int writes;

    /** The members of etcd report this leader; null means none. */
    Solution etcd(@Nullable String leader, long term, long from, long to, String... members) {
        for (String member : members) {
            etcd.says(member, leader, term, from, to, 100);
        }
        return this;
    }

    Solution etcdDead(String member, long from, long to) {
        etcd.dead(member, from, to, 100);
        return this;
    }

    Solution etcdSilent(String member, long from, long to) {
        for (long at = from; at < to; at += 1_000) {
            etcd.statusSample(new StatusSample(
                    member, at * MILLI, (at + 1_000) * MILLI, new StatusSample.TimedOut("no answer within 1 s")));
        }
        return this;
    }

    Solution etcdWrites(String member, long from, long to) {
        for (long at = from; at < to; at += 1_000) {
            etcd.acked(member, at, at + 2);
        }
        return this;
    }

    Solution log(String member, long at, String text) {
        logs.add(new ServerLog(
                member,
                new Interval(0, 0),
                List.of(new ServerLog.Line(Instant.parse("2026-11-21T02:03:04Z").plusMillis(at), text, 1)),
                null));
        return this;
    }

    /** A PostgreSQL server streams from this one, or is it. */
    Solution server(String server, String primary, long timeline, long from, long to) {
        for (long at = from; at < to; at += 100) {
            StatusSample.Role role = server.equals(primary) ? StatusSample.Role.LEADER : StatusSample.Role.FOLLOWER;
            postgres.statusSample(new StatusSample(
                    server,
                    at * MILLI,
                    (at + 100) * MILLI,
                    new StatusSample.ReplicationSample("7", role, primary, timeline, 1, 1, "15.20", 1, 0, List.of())));
        }
        return this;
    }

    /**
     * A PostgreSQL server acknowledges one write per second.
     *
     * @param kept true if the writes exist at the end
     */
    Solution writes(String server, long timeline, long from, long to, boolean kept) {
        for (long at = from; at < to; at += 1_000) {
            long id = writes++;
            postgres.op(new Operation(
                    id,
                    0,
                    id,
                    Operation.Kind.WRITE,
                    "k0",
                    "v" + id,
                    null,
                    server,
                    at * MILLI,
                    at * MILLI,
                    (at + 2) * MILLI,
                    new Outcome.Acked("v" + id, new LogPosition(server, timeline, id)),
                    null));
            if (kept) {
                this.kept.add(id);
            }
        }
        return this;
    }

    /** The copy of a server's data has these writes. */
    Solution copied(String server, long... writes) {
        postgres.salvaged(END + 100, server, writes);
        return this;
    }

    List<Grade> grades() {
        return grades(CandidateInput.NOBODY);
    }

    List<Grade> grades(CandidateInput input) {
        return grades((evidence, read) -> Grader.grade(evidence, read, input));
    }

    List<Grade> grades(BiFunction<Evidence, List<ServerLog>, List<Grade>> grader) {
        Event ended = new Event.StepEnded("1", "handed in");
        etcd.event(END, ended);
        long[] all = LongStream.range(0, etcd.build().ops().size()).toArray();
        Evidence members = etcd.readBack(END + 200, all).build();
        postgres.event(END, ended);
        Evidence servers = postgres.readBack(
                        END + 200, kept.stream().mapToLong(Long::longValue).toArray())
                .build();
        for (String member : List.of("m1", "m2", "m3")) {
            if (logs.stream().noneMatch(log -> Objects.equals(log.member(), member))) {
                logs.add(new ServerLog(member, new Interval(0, 0), List.of(), null));
            }
        }
        return grader.apply(
                new Evidence(
                        servers.facts(),
                        servers.journal(),
                        servers.ops(),
                        servers.found(),
                        servers.statusSamples(),
                        servers.doubts(),
                        List.of(members),
                        List.of()),
                logs);
    }

    /** A member is killed for ten seconds, and the others elect m2. */
    static Solution killed() {
        return quiet(0, 10_000)
                .etcdDead("m1", 10_000, 20_000)
                .etcd("m2", 5, 11_500, 20_000, "m2", "m3")
                .etcdWrites("m2", 12_000, 20_000)
                .etcd("m2", 5, 20_000, END, "m1", "m2", "m3");
    }

    /** Nothing happens to etcd. */
    static Solution quiet(long from, long to) {
        return new Solution().etcd("m1", 4, from, to, "m1", "m2", "m3");
    }

    /** The standby is promoted at 30 s, and the old primary becomes its standby at 40 s. */
    Solution split() {
        return server("m1", "m1", 1, 0, 40_000).server("m2", "m1", 1, 0, 30_000).server("m2", "m2", 2, 30_000, END);
    }

    Solution rejoined() {
        return server("m1", "m2", 2, 45_000, END);
    }
}
