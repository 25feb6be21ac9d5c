package muster.kubernetes.recover;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one server before a recovery.
 *
 * @param node the node's name
 * @param failure why the server could not be queried; empty if it was
 * @param unit the systemd state of its unit {@code k3s}
 * @param database true if it has etcd data
 * @param resetFlag true if a reset began, and K3s has not served since
 * @param reset true if an unfinished recovery has begun to reset it
 * @param reservedBy the id of the recovery that has reserved this server; null if there is none
 * @param databaseBytes the size of its etcd data
 * @param snapshotBytes the size of its snapshots
 * @param freeBytes the free space on its disk
 * @param serves true if it answered a linearizable read, which proves that the cluster has a quorum
 * @param voters the number of voters that it knows; 0 if unknown
 * @param revision the revision of its store; 0 if unknown
 * @param answers true if its member responded; otherwise the end of its log was read from its files
 * @param raftPosition the end of its member's raft log; null if unknown
 */
public record MemberReport(
        String node,
        @JsonProperty("closed") String failure,
        String unit,
        boolean database,
        @JsonProperty("flagged") boolean resetFlag,
        boolean reset,
        @JsonProperty("taken") @Nullable String reservedBy,
        long databaseBytes,
        long snapshotBytes,
        @JsonProperty("roomBytes") long freeBytes,
        boolean serves,
        int voters,
        long revision,
        boolean answers,
        @JsonProperty("place") @Nullable RaftPosition raftPosition) {

    /**
     * The end of a member's raft log. The log with the later last term is more up to date; if the terms are equal,
     * the longer log is (Ongaro &amp; Ousterhout 2014, 5.4.1).
     *
     * @param term the raft term of the last entry
     * @param index the index of the last entry
     * @param revision the revision of the store; 0 if unknown
     */
    public record RaftPosition(long term, long index, long revision) implements Comparable<RaftPosition> {
        @Override
        public int compareTo(RaftPosition other) {
            return Comparator.comparingLong(RaftPosition::term)
                    .thenComparingLong(RaftPosition::index)
                    .compare(this, other);
        }

        /** Returns a text such as {@code term 8, index 40 211, revision 37 771}. */
        public String describe() {
            String log = "term %d, index %d".formatted(term, index);
            return revision == 0 ? log : "%s, revision %d".formatted(log, revision);
        }
    }

    /** Returns the report for a server that could not be queried. */
    static MemberReport failed(String node, String why) {
        return new MemberReport(node, why, "unknown", false, false, false, null, 0, 0, 0, false, 0, 0, false, null);
    }

    /** Parses the output of the node's script. */
    static MemberReport of(String node, String lines) {
        Map<String, String> reported = new HashMap<>();
        lines.lines().filter(line -> line.contains(" ")).forEach(line -> {
            int space = line.indexOf(' ');
            reported.put(line.substring(0, space), line.substring(space + 1).strip());
        });
        long term = number(reported.get("term"));
        long revision = number(reported.get("revision"));
        boolean voter = term != 0 && !reported.containsKey("learner");
        return new MemberReport(
                node,
                "",
                Objects.requireNonNullElse(reported.get("unit"), "unknown"),
                reported.containsKey("wal"),
                reported.containsKey("flag"),
                reported.containsKey("reset"),
                reported.get("taken"),
                number(reported.get("database")),
                number(reported.get("snapshots")),
                number(reported.get("room")),
                reported.containsKey("serves"),
                Math.toIntExact(number(reported.get("voters"))),
                revision,
                voter,
                voter ? new RaftPosition(term, number(reported.get("index")), revision) : null);
    }

    /** Returns a copy with the end of the log as read from the member's files. */
    MemberReport withEnd(Optional<WriteAheadLog.End> end) {
        return new MemberReport(
                node,
                failure,
                unit,
                database,
                resetFlag,
                reset,
                reservedBy,
                databaseBytes,
                snapshotBytes,
                freeBytes,
                serves,
                voters,
                revision,
                answers,
                end.map(last -> new RaftPosition(last.term(), last.index(), revision))
                        .orElse(null));
    }

    /** Returns whether the server has etcd data but the end of its log is unknown. */
    boolean silent() {
        return database && raftPosition == null;
    }

    /** Describes the server's state. */
    public String describe() {
        if (!failure.isEmpty()) {
            return "cannot be asked: " + failure;
        }
        if (!database) {
            return "k3s is %s; it has no etcd data".formatted(unit);
        }
        if (raftPosition == null) {
            return "k3s is %s; term and index not known".formatted(unit);
        }
        return "k3s is %s; %s%s".formatted(unit, raftPosition.describe(), answers ? "" : " (read from its log)");
    }

    private static long number(@Nullable String text) {
        return text == null || !text.matches("\\d{1,18}") ? 0 : Long.parseLong(text);
    }
}
