package muster.lab;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a running lab, for {@code muster lab status}.
 *
 * @param shape a description of the lab's specification
 * @param etcdVersion such as {@code 3.4.23}; null without etcd
 * @param postgresVersion such as {@code 15.18}; null without PostgreSQL
 * @param since when the lab was started, by the wall clock
 * @param ephemeral true if the lab is ephemeral: it ends with the run that started it
 * @param endpoints the endpoints for etcdctl: {@code unix:///…/lab/relays/m1,…}; empty without etcd
 * @param connections the URL of each PostgreSQL server for psql:
 *     {@code postgresql://muster@127.0.0.1:25431/muster}; psql also needs the password file that {@code muster lab env}
 *     names
 * @param members the state of each member
 */
public record LabStatus(
        String shape,
        @Nullable String etcdVersion,
        @Nullable String postgresVersion,
        Instant since,
        @JsonProperty("passing") boolean ephemeral,
        String endpoints,
        List<String> connections,
        List<MemberState> members) {

    public LabStatus {
        connections = List.copyOf(connections);
        members = List.copyOf(members);
    }

    /** Returns whether every member is running. */
    public boolean complete() {
        return members.stream().allMatch(MemberState::running);
    }

    /**
     * The state of an etcd member or a PostgreSQL server.
     *
     * @param name {@code m1} or {@code p1}
     * @param address the URL for clients inside the lab
     * @param relay the address for tools on this machine
     * @param running true if its process exists
     * @param pid its process id in the machine's PID namespace; null if it is not running
     * @param lastLine the last line of its log if it is not running; null otherwise
     */
    public record MemberState(
            String name,
            String address,
            String relay,
            boolean running,
            @Nullable Long pid,
            @Nullable String lastLine) {

        /** Describes the state. */
        public String describe() {
            return running
                    ? "runs, process " + pid
                    : "not running; its last message: %s".formatted(lastLine == null ? "none" : lastLine);
        }
    }
}
