package muster.engine.member;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.command.ForeignText;
import muster.engine.json.FormatVersion;
import org.jspecify.annotations.Nullable;

/**
 * The status that one member reported when asked directly, or the reason why there is none.
 *
 * @param member the member's name
 * @param askedNanos when the request was sent, since the run's time zero
 * @param answeredNanos when the response arrived, or the request timed out
 * @param response the response
 */
@FormatVersion(1)
public record StatusSample(
        String member,
        long askedNanos,
        long answeredNanos,
        @JsonProperty("said") Response response) {

    /** The role of a member, as it reports it. */
    public enum Role {
        /** Raft's leader; in PostgreSQL a primary, which is a server that is not in recovery. */
        LEADER,
        /** A member that follows a leader; in PostgreSQL a standby that streams from a known server. */
        FOLLOWER,
        LEARNER,
        /** A responding member that knows no leader; in PostgreSQL a standby that streams from no server. */
        NO_LEADER
    }

    /** The response of a member. */
    public sealed interface Response {}

    /** The member answered in its store's protocol. */
    public sealed interface MemberState extends Response {

        /** The member's id in hexadecimal, or the system identifier of a PostgreSQL cluster. */
        String id();

        /** The member's role. */
        Role role();

        /** The leader's name; the member's own name if it leads, null if it knows none. */
        @Nullable
        String leader();

        /** The raft term, or the timeline. */
        long term();

        /** The end of its log: the raft index, or the LSN in bytes. */
        long index();

        /** The applied part of its log. */
        long applied();

        /** The server's version. */
        String version();

        /** The size of its database in bytes. */
        long databaseBytes();

        /** The errors and alarms that it reports. */
        List<String> alarms();
    }

    /**
     * The status of an etcd member.
     *
     * @param id its id in hexadecimal
     * @param role its role
     * @param leader the leader's name, or its id in hexadecimal if no known member has that id; null if there is no leader
     * @param term its raft term
     * @param index its raft index
     * @param applied its applied raft index
     * @param version the server's version
     * @param databaseBytes the size of its database file
     * @param alarms the errors and alarms that it reports
     */
    @JsonTypeName("standing")
    public record RaftSample(
            String id,
            Role role,
            @Nullable String leader,
            long term,
            long index,
            long applied,
            String version,
            long databaseBytes,
            List<String> alarms)
            implements MemberState {

        /** Joins the lines of each text. */
        public RaftSample {
            id = ForeignText.line(id);
            leader = leader == null ? null : ForeignText.line(leader);
            version = ForeignText.line(version);
            alarms = alarms.stream().map(ForeignText::line).toList();
        }
    }

    /**
     * The status of a PostgreSQL server.
     *
     * @param id the system identifier of its cluster
     * @param role its role; a primary is a leader
     * @param leader its own name if it is a primary, else the server that it streams from; null if it streams from none
     * @param term its timeline from {@code IDENTIFY_SYSTEM}, because the control file still has the old one after a promotion
     * @param index the LSN in bytes that a primary has written, or a standby has received
     * @param applied the LSN in bytes that a primary has flushed, or a standby has replayed
     * @param version the server's version
     * @param databaseBytes the size of its databases
     * @param waiters the number of commits that wait for a synchronous standby
     * @param alarms the problems that it reports
     */
    @JsonTypeName("server")
    public record ReplicationSample(
            String id,
            Role role,
            @Nullable String leader,
            long term,
            long index,
            long applied,
            String version,
            long databaseBytes,
            int waiters,
            List<String> alarms)
            implements MemberState {

        /** Joins the lines of each text. */
        public ReplicationSample {
            id = ForeignText.line(id);
            leader = leader == null ? null : ForeignText.line(leader);
            version = ForeignText.line(version);
            alarms = alarms.stream().map(ForeignText::line).toList();
        }
    }

    /** The member's address refused the connection: no process listens there. */
    @JsonTypeName("closed")
    public record ConnectionRefused(String why) implements Response {

        /** Joins the lines of the reason. */
        public ConnectionRefused {
            why = ForeignText.line(why);
        }
    }

    /** The member did not respond before the deadline. */
    @JsonTypeName("mute")
    public record TimedOut(String why) implements Response {

        /** Joins the lines of the reason. */
        public TimedOut {
            why = ForeignText.line(why);
        }
    }

    /** The response is not a valid status of this store: an error, another protocol, a failed TLS handshake. */
    @JsonTypeName("garbled")
    public record InvalidResponse(String why) implements Response {

        /** Joins the lines of the reason. */
        public InvalidResponse {
            why = ForeignText.line(why);
        }
    }

    /** Returns the member's status, or null if it did not report one. */
    public @Nullable MemberState state() {
        return response instanceof MemberState answer ? answer : null;
    }
}
